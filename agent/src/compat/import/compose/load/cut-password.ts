import { isSecret, passwordsIn } from "../../secrets";
import type { Part, Text } from "./model";

/**
 * Compose reads the password `abc$def` as `abc` and the variable `def`. That name is a part of the
 * password, so no message may show it.
 * @param key of which the text is the value
 */
export function isCutPassword(key: string, { parts }: Text): boolean {
  const isDoubtful = ({ variable }: Part): boolean => {
    if (variable?.state !== "unset") return false;
    const { name } = variable;
    return /[a-z]/.test(name) || (parts.length > 1 && !isSecret(name, "any value"));
  };
  if (!parts.some(isDoubtful)) return false;
  if (isSecret(key, "any value")) return true;
  const written = parts.map((part) => (isDoubtful(part) ? "$\0" : part.text)).join("");
  return passwordsIn(written).some(({ start, end }) => written.slice(start, end).includes("\0"));
}
