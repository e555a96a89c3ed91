import { execFile } from "node:child_process";
import { firewall } from "../../model/node/firewall";
import type { PacketTable } from "../../ports/firewall";

/** A failure makes the node refuse tasks, so a machine that is merely busy must not cause one. */
const deadlineMs = 35_000;
const maxListingBytes = 4 * 1024 * 1024;
/** Exit codes of the program `timeout`. */
const timedOut = 124;
const noProgram = 127;

/** The table of this name, for IPv4 and IPv6, through the program `nft`. */
export function nftTable(name: string, path: string = firewall.path): PacketTable {
  const table = `table inet ${name}`;
  // `delete` fails without a table, so the same transaction creates it first.
  const removal = `add ${table}\ndelete ${table}\n`;
  const load = async (script: string): Promise<void> => {
    await run(path, "sh", ["-c", firewall.load], script);
  };
  return {
    replace: (rules) => load(`${removal}${table} {\n${rules}}\n`),
    list: () => run(path, "nft", ["--stateless", "--numeric", "list", "table", "inet", name]),
    remove: () => load(removal),
  };
}

/** For a table without counters whose rules fill sets. A stateless listing omits their elements. */
export function nftTableWithState(name: string): PacketTable {
  const list = () => run(firewall.path, "nft", ["--numeric", "list", "table", "inet", name]);
  return { ...nftTable(name), list };
}

function run(path: string, program: string, args: readonly string[], input = ""): Promise<string> {
  const options = { env: { PATH: path }, timeout: deadlineMs, maxBuffer: maxListingBytes };
  return new Promise((resolve, reject) => {
    const child = execFile(program, args, options, (error, stdout, stderr) => {
      if (error === null) resolve(stdout);
      else reject(new Error(explain(error, stderr), { cause: error }));
    });
    // The exit code tells why a program did not read its input.
    child.stdin?.on("error", () => undefined).end(input);
  });
}

function explain(
  error: { readonly code?: unknown; readonly message: string },
  said: string,
): string {
  if (error.code === timedOut) return "nft timed out; the machine may be overloaded";
  if (error.code === "ENOENT" || error.code === noProgram)
    return "the machine has no program 'nft'; install nftables";
  const [line = ""] = (said.trim() || error.message).split("\n");
  const wayOut = line.includes("not permitted") ? "; run the agent as root" : "";
  return `nft says '${line}'${wayOut}`;
}
