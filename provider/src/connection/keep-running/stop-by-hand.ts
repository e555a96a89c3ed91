import type { NodePaths } from "../install/node-paths";
import type { NodeName } from "../network/node-network";
import { shutdownUnitName, unitName } from "./systemd-unit";

/** Advice for a person who must stop a node's agent. Only a node without systemd has the pid file. */
export function stopByHand(node: NodeName, paths: NodePaths): string {
  const units = `${unitName(node)} ${shutdownUnitName(node)}`;
  return `with systemd: 'systemctl disable --now ${units}'; without it: kill the process in ${paths.supervisorPid}`;
}
