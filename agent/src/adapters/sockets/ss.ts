import { execFile } from "node:child_process";

const deadlineMs = 5000;
const maxListingBytes = 64 * 1024 * 1024;

/** `ss` may lie in an sbin folder, which the agent's PATH may lack. */
export function withSystemPath(): NodeJS.ProcessEnv {
  return { ...process.env, PATH: `${process.env["PATH"] ?? ""}:/usr/sbin:/sbin:/usr/bin:/bin` };
}

/**
 * Lists TCP connections with `ss` (iproute2), one per line: state, received, sent, own end, other
 * end, and what the option adds.
 * @param option `--kill` ends them, and lists only those that it has ended. That takes root and a
 * kernel with CONFIG_INET_DIAG_DESTROY.
 * @param filter in the syntax of `ss`: `["dst", "10.0.0.1"]`
 * @param namespace the file of a network namespace. Default: the agent's own.
 * @throws Error if it cannot
 */
export function ss(
  option: "--kill" | "--options" | "--processes",
  filter: readonly string[],
  namespace?: string,
): Promise<readonly string[]> {
  const words = ["--no-header", "--tcp", "--numeric", option, ...filter];
  const [program, args] =
    namespace === undefined ? ["ss", words] : ["nsenter", [`--net=${namespace}`, "ss", ...words]];
  const options = { env: withSystemPath(), timeout: deadlineMs, maxBuffer: maxListingBytes };
  return new Promise((resolve, reject) => {
    execFile(program, args, options, (error, stdout, stderr) => {
      const [said = ""] = stderr.trim().split("\n");
      if (error?.code === "ENOENT") reject(new Error(`the machine has no program '${program}'`));
      else if (said !== "") reject(new Error(`${program} says '${said}'`));
      else if (error) reject(new Error(`${program} ended with ${error.signal ?? error.code}`));
      else resolve(stdout.split("\n").filter((line) => line !== ""));
    });
  });
}
