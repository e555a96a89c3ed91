import { runProgram, type Words } from "../system/run-program";

const deadlineMs = 5000;

/**
 * Lists TCP connections with `ss` (iproute2), one per line: state, received, sent, own end, other
 * end, and what the option adds.
 * @param option `--kill` ends them, and lists only those that it has ended. That takes root and a
 * kernel with CONFIG_INET_DIAG_DESTROY.
 * @param filter in the syntax of `ss`: `["dst", "10.0.0.1"]`
 * @param namespace the file of a network namespace. Default: the agent's own.
 * @throws Error if it cannot
 */
export async function ss(
  option: "--kill" | "--options" | "--processes",
  filter: readonly string[],
  namespace?: string,
): Promise<readonly string[]> {
  const listing: Words = ["ss", "--no-header", "--tcp", "--numeric", option, ...filter];
  const words: Words =
    namespace === undefined ? listing : ["nsenter", `--net=${namespace}`, ...listing];
  const [program] = words;
  const { code, signal, output, errors, isMissing } = await runProgram(words, { deadlineMs });
  if (isMissing) throw new Error(`the machine has no program '${program}'`);
  const [said = ""] = errors.split("\n");
  if (said !== "") throw new Error(`${program} says '${said}'`);
  if (code !== 0) throw new Error(`${program} ended with ${signal ?? code}`);
  return output.split("\n").filter((line) => line !== "");
}
