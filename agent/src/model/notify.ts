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

/** The rule between the URLs that these settings break. It names no URL, because each is a secret. */
export function notifyProblem({
  receivers,
  heartbeat,
}: {
  readonly receivers: readonly { readonly url: string }[];
  readonly heartbeat?: { readonly url: string } | null | undefined;
}): string | undefined {
  const urls = receivers.map(({ url }) => url.trim());
  if (urls.length === 0 && !heartbeat)
    return "it has no receiver or heartbeat: give it at least one";
  const bad = urls.findIndex((url) => !URL.canParse(url));
  if (bad >= 0) return `the URL of receiver ${bad + 1} has no valid host or port`;
  if (heartbeat && !URL.canParse(heartbeat.url.trim()))
    return "the URL of the heartbeat has no valid host or port";
  const again = urls.findIndex((url, index) => urls.indexOf(url) < index);
  return again < 0 ? undefined : `receiver ${again + 1} has the URL of an earlier one: remove it`;
}
