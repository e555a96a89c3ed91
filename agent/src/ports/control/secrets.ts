import type { SecretsStep, SecretsView } from "../../contract/index";

/** The cluster's secrets on one agent, which change while it runs. */
export interface SecretsControl {
  /** The token that this agent sends to others. */
  token(): string;
  /** A token that is accepted beside the configured one; undefined: none. */
  nextToken(): string | undefined;
  /** The key of the digests of secrets that a caller with this token stores. */
  digestKeyOf(token: string): string;
  view(): Omit<SecretsView, "apis">;
  /** Throws ControlError: `conflict` for a step out of order, `store-unavailable` if Consul fails. */
  take(step: SecretsStep): Promise<void>;
}
