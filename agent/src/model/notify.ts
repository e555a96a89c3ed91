import { choice, list, object, type StoredOf, text, whole } from "./definition/field";

const webhookFormats = ["slack", "discord", "teams", "ntfy", "json"] as const;
export type WebhookFormat = (typeof webhookFormats)[number];

const url = {
  max: 4096,
  sensitive: true,
  // A URL that is read from a file ends with a line break.
  pattern: { regex: /^\s*https?:\/\/[^\s/]\S*\s*$/, rule: "a URL of http or https" },
} as const;

/** Whom the cluster tells about its standing problems. */
export const notifyFields = {
  receivers: list({
    since: "0.3.0",
    max: 8,
    says: "Each gets a POST request when a standing problem begins, and when it ends.",
    of: object({
      fields: {
        url: text({ ...url, says: "A webhook, or a topic of ntfy." }),
        format: choice({
          optional: true,
          words: webhookFormats,
          says: "The form of the request. Without it, the URL decides.",
        }),
      },
    }),
  }),
  heartbeat: object({
    optional: true,
    says: "An outside monitor, which raises the alarm when the cluster falls silent.",
    fields: {
      url: text({ ...url, says: "The master sends a GET request there." }),
      everyMs: whole({
        min: 5000,
        max: 86_400_000,
        default: 60_000,
        says: "The time between two requests.",
      }),
    },
  }),
} as const;

export type NotifySettings = StoredOf<typeof notifyFields>;
