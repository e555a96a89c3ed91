import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { literal } from "../../literal";

const folder = join(__dirname, "program");

/** The members' program, by file name. It travels as secrets, so that a plan does not print it. */
export function programFiles(): Record<string, string> {
  const names = readdirSync(folder).filter((name) => /(?<!_test)\.py$/.test(name));
  return Object.fromEntries(
    names.sort().map((name) => [name, literal(readFileSync(join(folder, name), "utf8"))]),
  );
}

/** The command that runs one of these files in a member. */
export function python(file: string): string[] {
  return ["python3", "-B", `/run/secrets/${file}`];
}
