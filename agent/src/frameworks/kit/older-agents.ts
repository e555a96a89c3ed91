import { type NewerPart, olderAgents } from "../../contract/index";
import type { FrameworkHost } from "../../ports/framework";

/** Why the part must wait for an upgrade. undefined: the agents of all nodes that are not gone know it. */
export function explainOlderAgents(
  host: Pick<FrameworkHost, "agents" | "desired">,
  part: NewerPart,
): string | undefined {
  const { gone = {} } = host.desired();
  const agents = Array.from(host.agents?.() ?? [], ([name, version]) => ({ name, version }));
  return olderAgents(
    part,
    agents.filter(({ name }) => !gone[name]),
  );
}
