/** Makes one word for a POSIX shell out of any text. */
export function quoted(text: string): string {
  return `'${text.replaceAll("'", String.raw`'\''`)}'`;
}

/**
 * Sets shell variables at the start of a script, below its `#!` line. Pass no secrets, because a
 * script may become part of a command line.
 */
export function withVariables(script: string, values: Record<string, string | number>): string {
  const lines = Object.entries(values).map(([name, value]) => `${name}=${quoted(String(value))}\n`);
  return script.replace(/^(#!.*\n)?/, (first) => first + lines.join(""));
}
