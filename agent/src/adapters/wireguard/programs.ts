import { execFile } from "node:child_process";
import { firewall } from "../../model/node/firewall";
import type { RunProgram } from "../../model/node/host-firewall";

export const programOptions = { env: { PATH: firewall.path, LC_ALL: "C" }, timeout: 30_000 };
const packages: Readonly<Record<string, string>> = { ip: "iproute2", wg: "wireguard-tools" };

export const run: RunProgram = (program, ...words) => feed("", program, ...words);

/** As `run`, with text on the program's input. */
export function feed(input: string, program: string, ...words: readonly string[]): Promise<string> {
  return new Promise((resolve, reject) => {
    const child = execFile(program, words, programOptions, (error, stdout, stderr) => {
      const [said = ""] = (stderr.trim() || "no answer").split("\n");
      if (error === null) resolve(stdout);
      else if (error.code === "ENOENT")
        reject(
          new Error(
            `the machine has no program '${program}'; install ${packages[program] ?? "it"}`,
          ),
        );
      else reject(new Error(`'${[program, ...words].join(" ")}' says '${said}'`));
    });
    // The exit code tells why a program did not read its input.
    child.stdin?.on("error", () => undefined).end(input);
  });
}

/** Runs commands of `ip` in one process. One that fails does not stop the others. */
export async function ipBatch(commands: readonly string[]): Promise<void> {
  if (commands.length > 0)
    await feed(`${commands.join("\n")}\n`, "ip", "-4", "-force", "-batch", "-");
}
