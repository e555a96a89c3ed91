import { firewall } from "../../model/node/firewall";
import type { PacketTable } from "../../ports/firewall";
import { type ProgramEnd, runProgram, type Words } from "../system/run-program";

/** A failure makes the node refuse tasks, so a machine that is merely busy must not cause one. */
const deadlineMs = 35_000;
/** Exit codes of the program `timeout`. */
const timedOut = 124;
const noProgram = 127;

/** The table of this name, for IPv4 and IPv6, through the program `nft`. */
export function nftTable(name: string): PacketTable {
  const table = `table inet ${name}`;
  // `delete` fails without a table, so the same transaction creates it first.
  const removal = `add ${table}\ndelete ${table}\n`;
  const load = async (script: string): Promise<void> => {
    await run(["sh", "-c", firewall.load], script);
  };
  return {
    replace: (rules) => load(`${removal}${table} {\n${rules}}\n`),
    list: () => run(["nft", "--stateless", "--numeric", "list", "table", "inet", name]),
    remove: () => load(removal),
  };
}

/** For a table without counters whose rules fill sets. A stateless listing omits their elements. */
export function nftTableWithState(name: string): PacketTable {
  const list = () => run(["nft", "--numeric", "list", "table", "inet", name]);
  return { ...nftTable(name), list };
}

/** `nft` sets a table in one transaction, so the agent's end leaves no half of it. */
async function run(words: Words, input = ""): Promise<string> {
  const end = await runProgram(words, { deadlineMs, input });
  if (end.code === 0) return end.output;
  throw new Error(explain(words, end));
}

function explain(words: Words, { code, errors, isMissing }: ProgramEnd): string {
  if (code === timedOut) return "nft timed out; the machine may be overloaded";
  if (isMissing || code === noProgram) return "the machine has no program 'nft'; install nftables";
  const [line = ""] = (errors || `Command failed: ${words.join(" ")}`).split("\n");
  const wayOut = line.includes("not permitted") ? "; run the agent as root" : "";
  return `nft says '${line}'${wayOut}`;
}
