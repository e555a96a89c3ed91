import type { CommandResult, Connection } from "../connection";
import { InstallError } from "../install-error";
import scripts from "./generated.json";
import { isProgramName, programsPattern } from "./node-paths";
import type { NodePaths } from "./node-paths";

/** `semanage` rewrites the machine's whole policy. */
const labelDeadlineMs = 60_000;

/** Calls a function of selinux.sh, or a program with that script's PATH. */
function call(connection: Connection, ...words: readonly string[]): Promise<CommandResult> {
  return connection.run("/bin/sh", ["-c", scripts.selinux, "sh", ...words], labelDeadlineMs);
}

/** Lets systemd start the node's programs. Does nothing if SELinux is not enforced. */
export async function allowPrograms(connection: Connection, paths: NodePaths): Promise<void> {
  const names = (await connection.list(paths.directory)) ?? [];
  const programs = names.filter(isProgramName).map((name) => `${paths.directory}/${name}`);
  if (programs.length === 0) return;
  const { code, stderr } = await call(connection, "label", programsPattern(paths), ...programs);
  if (code === 0) return;
  const step = "let systemd start the node's programs";
  throw new InstallError(
    step,
    `${step} on ${connection.description}, where SELinux is enforced: ${stderr.trim() || `it ended with code ${code}`}. Give the node a data_dir on a file system that supports labels`,
    "data_dir",
  );
}

/** Removes the rules for the node's programs from the machine's policy. */
export async function forgetPrograms(connection: Connection, paths: NodePaths): Promise<void> {
  await call(connection, "forget", programsPattern(paths));
}

/** Explains why systemd could not execute the agent, if SELinux may be the cause. */
export async function whyNotExecuted(
  connection: Connection,
  { directory }: NodePaths,
  journal: string,
): Promise<string | undefined> {
  if (!journal.includes("status=203/EXEC")) return undefined;
  const { stdout } = await call(connection, "getenforce");
  return stdout.trim() === "Enforcing"
    ? `SELinux is enforced on ${connection.description}, and systemd could not execute the agent's program (status=203/EXEC). 'ausearch -m AVC -ts recent' there shows what SELinux refused; systemd may only start programs that 'ls -Z ${directory}' shows as bin_t`
    : undefined;
}
