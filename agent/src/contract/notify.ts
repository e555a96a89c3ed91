import { notifyFields, type NotifySettings, type WebhookFormat } from "../model/notify";
import { schemaOf } from "./from-definition";
import { digestedText } from "./secret-digest";
import type { StandingProblem } from "./standing-problem";

/** `PUT /v1/notify`. */
export const notifySchema = schemaOf(notifyFields).superRefine((settings, context) => {
  const message = notifyProblem(settings);
  if (message !== undefined) context.addIssue({ code: "custom", message });
});

function notifyProblem({ receivers, heartbeat }: NotifySettings): string | undefined {
  const urls = receivers.map(({ url }) => url.trim());
  if (urls.length === 0 && !heartbeat) return "it tells nobody: give a receiver or a heartbeat";
  const bad = urls.findIndex((url) => !URL.canParse(url));
  if (bad >= 0) return `the URL of receiver ${bad + 1} has no valid host or port`;
  if (heartbeat && !URL.canParse(heartbeat.url.trim()))
    return "the URL of the heartbeat has no valid host or port";
  const again = urls.findIndex((url, index) => urls.indexOf(url) < index);
  return again < 0 ? undefined : `receiver ${again + 1} has the URL of an earlier one: remove it`;
}

/** The text of which a URL's digest is made. */
export function digestedUrl(url: string): string {
  return digestedText("cluster notify", "url", url);
}

/** A URL is a secret, so only its host and its digest are shown. */
export interface ReceiverView {
  /** The host, with a number if an earlier receiver has the same. */
  readonly name: string;
  readonly digest: string;
  /** Why the last request failed. undefined: it did not. */
  readonly refusal: string | undefined;
}

/** `GET /v1/notify`. Without receivers and heartbeat, the cluster tells nobody. */
export interface NotifyView {
  readonly receivers: readonly (ReceiverView & {
    readonly format: WebhookFormat | undefined;
    /** The number of alerts that it has not taken yet. */
    readonly waiting: number;
  })[];
  readonly heartbeat: (ReceiverView & { readonly everyMs: number }) | undefined;
}

/** An element of `alerts` in a request to a receiver. */
export interface AlertNotice extends Omit<StandingProblem, "brief" | "role"> {
  /** The same for a problem's beginning and its end. */
  readonly id: string;
  readonly event: "began" | "ended";
  /** ISO 8601. */
  readonly since: string;
  readonly until: string | undefined;
  /** It has come back soon after its last end. */
  readonly flapping: boolean;
  /** The problems that a lost node has caused, such as `volume orders (unreachable)`. */
  readonly effects: readonly string[];
}
