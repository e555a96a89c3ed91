/** The passwords that Covey generates, and the props that would show them. */
import { Fn } from "./engine";
import { isLate } from "./late";

/** The engine's codes for them. A code is unique in its process, and stays whole within a longer text. */
const codes = new Set<string>();

/** A password that is the same for the same purpose and seed, and tells nothing about the seed. */
export function generatedSecret(purpose: string, seed: string): string {
  return keptFromEnv(Fn.sha256(`${purpose}:${seed}`));
}

/** Returns the code of a password that the provider generates. */
export function keptFromEnv(code: string): string {
  codes.add(code);
  return code;
}

/** @throws Error that begins with `title` if a variable has a generated password */
export function refuseSecretsIn(title: string, env: Readonly<Record<string, string>> = {}): void {
  // A program in JavaScript may give a number.
  const entries: [string, unknown][] = isLate(env) ? [] : Object.entries(env);
  const late = entries.filter(([, value]) => isLate(value));
  const [name] =
    late.find(([, value]) => [...codes].some((code) => String(value).includes(code))) ?? [];
  if (name === undefined) return;
  throw new Error(
    `${title}: env.${name} has a generated password, and the API and the console show env to every reader; move ${name} from env to secretEnv, or give a database or a queue by uses: { ${name}: database }`,
  );
}
