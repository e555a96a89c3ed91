/** The provider's part in a machine's own firewall. The agent opens it. */
import {
  aliasBridgePrefix,
  clearStoppedFirewalld,
  defaultPorts,
  firewallTable,
  richRules,
  setFirewalldRules,
  setUfwRules,
  ufwRules,
} from "@covey/agent/contract";
import type { Connection, NodeName } from "../../connection";
import { attempt, noProgram, programsOn } from "./system-programs";

/** Removes the rules that carry the node's mark, also from a firewall that is switched off. */
export async function closeHostFirewall(connection: Connection, name: NodeName): Promise<void> {
  const run = programsOn(connection, "close the machine's firewall", "destroy");
  const owner = firewallTable(name.cluster, name.node);
  await setUfwRules(run, owner);
  const { code } = await attempt(connection, "firewall-cmd", "--state");
  if (code === 0) await setFirewalldRules(run, owner);
  else if (code !== noProgram) await clearStoppedFirewalld(run, owner);
}

/** The commands by which root opens the firewall as the agent would. */
export function openingCommands(kind: "ufw" | "firewalld", address: string): string[] {
  const openings = {
    address,
    apiPort: defaultPorts.api,
    nodes: ["EACH_OTHER_NODE"],
    bridges: ["docker0", `${aliasBridgePrefix}+`],
    ports: [],
  };
  if (kind === "ufw")
    return [...ufwRules(openings), "EACH_LISTENER/tcp"].map((rule) => `ufw allow ${rule}`);
  return [
    ...richRules(openings).map((rule) => `--permanent --add-rich-rule='rule ${rule}'`),
    "--permanent --add-port=EACH_LISTENER/tcp",
    "--reload",
  ].map((options) => `firewall-cmd ${options}`);
}
