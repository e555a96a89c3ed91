import type { JobSpec } from "../../model/job";

/**
 * Runs a command as `/bin/sh -c` does. Words that a request adds become part of the command's text,
 * as the `arguments` of Chronos do.
 */
export const shellEntrypoint = ["/bin/sh", "-c", 'exec /bin/sh -c "$*"', "sh"];

export function isShell(entrypoint: readonly string[] = []): boolean {
  return entrypoint.join("\0") === shellEntrypoint.join("\0");
}

/** The command of a job, followed by its arguments. */
export function callOf({
  container,
  command = [],
}: Pick<JobSpec, "container" | "command">): string[] {
  const { entrypoint = [] } = container ?? {};
  if (isShell(entrypoint)) return [command.join(" ")];
  const [program = "", ...words] = [...entrypoint, ...command];
  return [program, ...words];
}
