/**
 * In a service's environment: a command, as a JSON list, that checks a restored copy of its volume.
 * It travels with the service, so it always fits the service's image and files.
 */
export const checkCopyVariable = "COVEY_CHECK_COPY";

interface User {
  readonly name: string;
  readonly env: Readonly<Record<string, string>>;
}

/** undefined: the service brings no check. Throws Error if its variable is no list of words. */
export function checkCommandOf({ name, env }: User): string[] | undefined {
  const text = env[checkCopyVariable];
  if (text === undefined) return undefined;
  const words = parsed(text);
  if (Array.isArray(words) && words.every((word) => typeof word === "string")) return words;
  throw new Error(
    `${checkCopyVariable} of '${name}' is no JSON list of words: write it as ["sh", "/check.sh"]`,
  );
}

function parsed(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}
