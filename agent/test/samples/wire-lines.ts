import type { Messages } from "../../src/api/grpc/message-declaration";
import type { Descriptor } from "../../src/lib/protobuf/method";

interface WireField {
  readonly type: string;
  readonly id: number;
  readonly rule?: string;
  readonly options?: object;
}

/**
 * Lists the fields that a message may hold, as two agents must agree on them: the numbers that lead
 * to a field, and its type. The names of fields are not sent.
 */
export function wireLines(descriptor: Descriptor): string[] {
  const messages = ["covey", "link", "v1"].reduce<unknown>(
    (found, name) => (found as { nested: Record<string, unknown> }).nested[name],
    descriptor,
  ) as { readonly nested: Messages };
  const lines = ["AgentMessage", "MasterMessage", "KeysRequest"].flatMap((name) => [
    ...linesOf(messages.nested, name, name),
  ]);
  return lines.sort();
}

function* linesOf(messages: Messages, type: string, path: string): Iterable<string> {
  const { fields = {} } = (messages[type] ?? {}) as {
    readonly fields?: Readonly<Record<string, WireField>>;
  };
  for (const { type: inner, id, rule, options } of Object.values(fields)) {
    const isMessage = inner in messages;
    const presence = rule ?? (options && "optional");
    yield [`${path}.${id}`, isMessage ? "message" : inner, presence].filter(Boolean).join(" ");
    if (isMessage) yield* linesOf(messages, inner, `${path}.${id}`);
  }
}
