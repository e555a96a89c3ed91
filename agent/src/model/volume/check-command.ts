/**
 * In a service's environment: a command, as a JSON list, that checks a restored copy of its volume.
 * It travels with the service, so it always fits the service's image and files.
 */
export const checkCopyVariable = "COVEY_CHECK_COPY";

/** As above: a command that tells the program that a backup of its volume is stored. */
export const afterBackupVariable = "COVEY_AFTER_BACKUP";

/** For that command and a backup's `check`: names the backup's attempt. */
export const backupVariable = "COVEY_BACKUP";

interface User {
  readonly name: string;
  readonly env: Readonly<Record<string, string>>;
}

/** undefined: the service brings no such command. Throws Error if its variable is no list of words. */
export function commandIn(variable: string, { name, env }: User): string[] | undefined {
  const text = env[variable];
  if (text === undefined) return undefined;
  const words = parsed(text);
  if (Array.isArray(words) && words.every((word) => typeof word === "string")) return words;
  throw new Error(
    `${variable} of '${name}' is no JSON list of words: write it as ["sh", "/check.sh"]`,
  );
}

function parsed(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}
