import { UsageError } from "../../../../cli/usage-error";
import type { Place, Text } from "./model";

const MAX_SHOWN_CHARS = 80;

export function refusal(at: Place, why: string): UsageError {
  return new UsageError(`${at.file}:${at.line}: ${why}`);
}

/** A value for a message. Variables appear by name, because their values may be secret. */
export function shown({ parts }: Text): string {
  return quoted(
    parts.map(({ text, variable }) => (variable ? `\${${variable.name}}` : text)).join(""),
  );
}

export function quoted(name: string): string {
  return JSON.stringify(
    name.length > MAX_SHOWN_CHARS ? `${name.slice(0, MAX_SHOWN_CHARS)}...` : name,
  );
}
