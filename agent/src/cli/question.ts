import type { ApiClient, CallOptions } from "../contract/index";
import type { Audience } from "./connection";

/** A command that asks the cluster something and shows the answer. */
export interface Question<T> {
  /** @default "cluster" */
  readonly audience?: Audience;
  ask(client: ApiClient, call: CallOptions): Promise<T>;
  /** An answer that arrives in parts is shown as it arrives. */
  show(answer: T): string | AsyncIterable<string>;
  /** Additional help for people, shown after the answer; programs get only the API's answer. */
  add?(answer: T, client: ApiClient, call: CallOptions): Promise<string>;
  /** The exit code after the answer was shown. @default 0 */
  exitCode?(client: ApiClient, call: CallOptions): Promise<number>;
}
