import { notifyFields, notifyProblem, type WebhookFormat } from "../model/notify";
import { schemaOf } from "./from-definition";
import type { StandingProblem } from "./standing-problem";

/** `PUT /v1/notify`. */
export const notifySchema = schemaOf(notifyFields).superRefine((settings, context) => {
  const message = notifyProblem(settings);
  if (message !== undefined) context.addIssue({ code: "custom", message });
});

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
