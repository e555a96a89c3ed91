import type { CommandResult, Connection } from "../connection";
import { InstallError } from "../install-error";
import { optOut } from "../opt-out";

/** The node's table, and where to find `nft`. */
export interface FirewallPlace {
  readonly table: string;
  readonly path: string;
}

const noProgram = 127;

export const orWithoutFirewall = `To leave the nodes' ports open and their traffic unencrypted, set ${optOut("firewall")}`;

/** Uses each part of the kernel that the agent's rules need. */
const trial = [
  "add table inet covey_trial",
  "add chain inet covey_trial ports { type filter hook prerouting priority -110; }",
  "add rule inet covey_trial ports ct direction reply th dport 1 fib daddr type local counter",
].join("; ");

/**
 * Lets the kernel check some rules, and sets none. `load` is the command by which the agent feeds `nft`.
 * @throws InstallError if the machine cannot have the node's rules
 */
export async function checkFirewall(
  connection: Connection,
  { path, load }: { readonly path: string; readonly load: string },
): Promise<void> {
  const command = ["sh", "-c", `echo "$1" | ${load} --check`, "sh", trial];
  const result = await connection.run("env", [`PATH=${path}`, ...command]);
  if (result.code === 0) return;
  throw new InstallError(
    "prepare the firewall",
    `${obstacleOf(result, connection.description)}. ${orWithoutFirewall}`,
    "firewall",
  );
}

/** Removes the node's table if it is there. A machine that cannot list tables has none. */
export async function removeFirewall(connection: Connection, place: FirewallPlace): Promise<void> {
  const table = ["table", "inet", place.table];
  if ((await nft(connection, place, "list", ...table)).code !== 0) return;
  const result = await nft(connection, place, "delete", ...table);
  if (result.code !== 0)
    throw new InstallError(
      "remove the node's packet rules",
      `nft says '${firstLine(result)}' on ${connection.description}: run 'nft delete ${table.join(" ")}' there`,
    );
}

function obstacleOf(result: CommandResult, machine: string): string {
  if (result.code === noProgram)
    return `${machine} has no program 'nft': install the package nftables there`;
  const wayOut = result.stderr.includes("not permitted")
    ? "packet rules need root with the capability NET_ADMIN, so log in as root or set 'sudo: true'"
    : "the firewall needs nft 0.9.3 or newer, and a kernel with nftables";
  return `nft says '${firstLine(result)}' on ${machine}: ${wayOut}`;
}

function firstLine({ stderr }: CommandResult): string {
  return stderr.trim().split("\n")[0] ?? "";
}

function nft(
  connection: Connection,
  { path }: Pick<FirewallPlace, "path">,
  ...words: readonly string[]
): Promise<CommandResult> {
  return connection.run("env", [`PATH=${path}`, "nft", ...words]);
}
