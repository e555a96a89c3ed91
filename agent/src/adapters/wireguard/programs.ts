import type { RunProgram } from "../../model/node/host-firewall";
import { runProgram } from "../system/run-program";

export const deadlineMs = 30_000;
const packages: Readonly<Record<string, string>> = { ip: "iproute2", wg: "wireguard-tools" };

export const run: RunProgram = (program, ...words) => feed("", program, ...words);

/** As `run`, with text on the program's input. */
export async function feed(
  input: string,
  program: string,
  ...words: readonly string[]
): Promise<string> {
  // A batch of `ip` that ends half-way may have deleted a routing rule without adding its successor.
  const end = await runProgram([program, ...words], { deadlineMs, input, outlivesAgent: true });
  if (end.code === 0) return end.output;
  if (end.isMissing)
    throw new Error(
      `the machine has no program '${program}'; install ${packages[program] ?? "it"}`,
    );
  const [said = ""] = (end.errors || "no answer").split("\n");
  throw new Error(`'${[program, ...words].join(" ")}' says '${said}'`);
}

/** Runs commands of `ip` in one process. One that fails does not stop the others. */
export async function ipBatch(commands: readonly string[]): Promise<void> {
  if (commands.length > 0)
    await feed(`${commands.join("\n")}\n`, "ip", "-4", "-force", "-batch", "-");
}
