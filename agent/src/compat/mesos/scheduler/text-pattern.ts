import { RE2JS } from "re2js";

/**
 * Mesos' own limits are 4 KiB of memory and this one (`--offer_constraints_re2_max_program_size`).
 */
const mostSteps = 100;
const longestPattern = 1000;

/**
 * Compiles a regular expression in Mesos' dialect (RE2), which must match the whole text. Matching
 * takes time proportional to the text's length, so that no expression can block the master. Throws
 * Error that says what is wrong with the expression.
 */
export function textPattern(regex: string): (text: string) => boolean {
  if (regex.length > longestPattern)
    throw new Error(`it has ${regex.length} characters, but at most ${longestPattern} are allowed`);
  const pattern = RE2JS.compile(regex);
  const steps = pattern.programSize();
  if (steps > mostSteps)
    throw new Error(`it takes ${steps} steps, but at most ${mostSteps} are allowed`);
  return (text) => pattern.testExact(text);
}
