import { execFile } from "node:child_process";
import { firewall } from "../../model/node/firewall";
import type { PacketTable } from "../../ports/firewall";

/** A failure makes the node refuse tasks, so a machine that is merely busy must not cause one. */
const deadlineMs = 30_000;
const maxListingBytes = 4 * 1024 * 1024;

/** The table of this name, for IPv4 and IPv6, through the program `nft`. */
export function nftTable(name: string): PacketTable {
  const table = `table inet ${name}`;
  // `delete` fails without a table, so the same transaction creates it first.
  const removal = `add ${table}\ndelete ${table}\n`;
  const run = async (script: string): Promise<void> => {
    await nft(["-f", "-"], script);
  };
  return {
    replace: (rules) => run(`${removal}${table} {\n${rules}}\n`),
    list: () => nft(["--stateless", "--numeric", "list", "table", "inet", name]),
    remove: () => run(removal),
  };
}

function nft(args: readonly string[], input = ""): Promise<string> {
  const options = { env: { PATH: firewall.path }, timeout: deadlineMs, maxBuffer: maxListingBytes };
  return new Promise((resolve, reject) => {
    const child = execFile("nft", args, options, (error, stdout, stderr) => {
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
  if (error.code === "ENOENT") return "the machine has no program 'nft'; install nftables";
  const [line = ""] = (said.trim() || error.message).split("\n");
  const wayOut = line.includes("not permitted") ? "; run the agent as root" : "";
  return `nft says '${line}'${wayOut}`;
}
