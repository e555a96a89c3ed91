/**
 * The parts of Terraform's JSON output that Covey reads. OpenTofu has the same:
 * https://developer.hashicorp.com/terraform/internals/machine-readable-ui and
 * https://developer.hashicorp.com/terraform/internals/json-format
 */
import { parseObject } from "../look";

export type Values = Readonly<Record<string, unknown>>;

export interface Diagnostic {
  readonly severity: "warning" | "error";
  readonly summary: string;
  readonly detail: string;
  /** The resource that it is about. */
  readonly address?: string;
  readonly range?: { readonly filename: string; readonly start: { readonly line: number } };
}

export type Outputs = Readonly<
  Record<string, { readonly sensitive: boolean; readonly value?: unknown }>
>;

/** One line of `-json`. */
export interface Message {
  readonly type: string;
  readonly "@message": string;
  readonly diagnostic?: Diagnostic;
  readonly outputs?: Outputs;
  readonly hook?: {
    readonly resource: { readonly addr: string; readonly resource_type: string };
    readonly action?: string;
    readonly id_value?: string;
    readonly elapsed_seconds?: number;
  };
}

/** The last three have the form of the values, with `true` at each marked place. */
export interface ValueChange {
  readonly actions: readonly string[];
  readonly before: unknown;
  readonly after: unknown;
  readonly importing?: object;
  readonly replace_paths?: readonly (readonly (string | number)[])[];
  readonly after_unknown?: unknown;
  readonly before_sensitive?: unknown;
  readonly after_sensitive?: unknown;
}

export interface ResourceChange {
  readonly address: string;
  readonly previous_address?: string;
  /** It is the old object of a replacement that has failed half-way. */
  readonly deposed?: string;
  readonly mode: string;
  readonly type: string;
  readonly action_reason?: string;
  readonly change: ValueChange & Readonly<Record<"before" | "after", Values | null>>;
}

/** The output of `show -json`. It has all secrets. */
export interface Plan {
  readonly resource_changes?: readonly ResourceChange[];
  /** The changes that the refresh has found. */
  readonly resource_drift?: readonly ResourceChange[];
  readonly output_changes?: Readonly<Record<string, ValueChange>>;
  readonly configuration?: {
    readonly root_module?: {
      readonly resources?: readonly { readonly address: string; readonly expressions?: Values }[];
    };
  };
}

/** undefined: the line is plain text. */
export function messageOf(line: string): Message | undefined {
  return parseObject(line) as Message | undefined;
}

export function messagesIn(output: string): Message[] {
  return output.split("\n").flatMap((line) => (line.startsWith("{") && messageOf(line)) || []);
}

/** The distinct warnings or errors, for people. */
export function diagnosticsOf(
  messages: readonly Message[],
  severity: Diagnostic["severity"],
): string[] {
  const all = messages.flatMap(({ diagnostic: one }) => (one?.severity === severity ? one : []));
  return [...Map.groupBy(all, ({ summary, detail }) => `${summary}\n${detail}`.trim())].map(
    ([text, [first]]) => (severity === "error" && first ? `${text}${placeOf(first)}` : text),
  );
}

/** A line of the generated configuration would help nobody. */
function placeOf({ address, range }: Diagnostic): string {
  if (address !== undefined) return `\nwith ${address}`;
  const isWritten = range && !range.filename.endsWith("cdk.tf.json");
  return isWritten ? `\nin ${range.filename}, line ${range.start.line}` : "";
}

/** cdktf makes such outputs to pass values between stacks. */
export function isBetweenStacks(output: string): boolean {
  return output.startsWith("cross-stack-output-");
}
