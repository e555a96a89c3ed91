/** Says how a node's encryption is doing, for `covey status`, `covey doctor` and standing problems. */
import type { EncryptionView, Stage } from "../../model/node/encryption";
import type { NodeCheckResult } from "../../model/node/self-test";
import { wireguard } from "../../model/node/wireguard";
import type { Peer } from "./known-peers";
import type { PathFault } from "./probes";
import { type PeerProgress, waitsFor } from "./stages";

/** A deploy restarts the voters one at a time. */
const switchWithinMs = 120_000;
const namedAtMost = 5;

export interface Situation {
  readonly node: string;
  readonly stage: Stage;
  readonly atStageForMs: number;
  /** `peers` are all nodes, as the master or the node's own file has said. */
  readonly knowsPeers: boolean;
  readonly mtu: number;
  /** Why the machine cannot be set. */
  readonly fault: string | undefined;
  /** Why the node's file cannot be written. */
  readonly diskFault: string | undefined;
  readonly peers: readonly (Peer & PeerProgress & { readonly fault: PathFault | undefined })[];
}

export function viewOf({ node, stage, knowsPeers, fault, peers }: Situation): EncryptionView {
  const open = peers.filter(({ said }) => said.stage !== "sealed" || said.isBroken);
  const others = stage === "sealed" ? open.map(({ name }) => name) : waitsFor(stage, peers);
  if (stage === "unsealed")
    others.push(...peers.flatMap(({ name, said }) => (said.network ? [name] : [])));
  const late = [...(fault === undefined ? [] : [node]), ...new Set(others)].sort();
  if (stage === "unsealed" || stage === "unrouted")
    return { state: "switching-off", waitsFor: late };
  const isEncrypted = stage === "sealed" && knowsPeers && late.length === 0;
  return { state: isEncrypted ? "encrypted" : "incomplete", waitsFor: late };
}

export function checkOf(situation: Situation): NodeCheckResult {
  const { stage, fault, diskFault, peers, mtu, atStageForMs } = situation;
  const check = "encryption";
  const faults = fault ?? pathFaults(situation).join("; ");
  if (faults !== "") return { check, status: "error", message: faults };
  if (diskFault !== undefined) {
    const message = `its encryption cannot store its state (${diskFault}): free or repair the disk of the agent's state folder`;
    return { check, status: "error", message };
  }
  if (stage !== "sealed") {
    const status = atStageForMs < switchWithinMs ? "skipped" : "warning";
    return { check, status, message: delayOf(viewOf(situation)) };
  }
  const reached = peers.filter(({ isReached }) => isReached).map(({ name }) => name);
  return reached.length === 0
    ? { check, status: "skipped", message: "no other node answers" }
    : {
        check,
        status: "ok",
        message: `packets of ${mtu} bytes reach ${named(reached)} through WireGuard`,
      };
}

function delayOf({ state, waitsFor: late }: EncryptionView): string {
  const what =
    state === "switching-off"
      ? "its encryption is not switched off yet"
      : "its traffic is not encrypted yet";
  return `${what}: it waits for ${named(late) || "the master"}. Finish the deploy, and repair or remove a node that is dead or has a problem`;
}

function pathFaults({ node, stage, peers, mtu }: Situation): string[] {
  const up = peers.filter(({ isUp }) => isUp);
  const failed = up.filter(({ fault, said }) => fault && !said.isBroken);
  const narrow = failed.filter(({ fault }) => fault?.fitting !== undefined);
  const fitting = Math.min(...narrow.map(({ fault }) => fault?.fitting ?? mtu));
  const sentence = (some: readonly Peer[], text: (pair: string) => string): string[] =>
    some.length === 0 ? [] : [text(`between ${node} and ${named(some.map(({ name }) => name))}`)];
  return [
    ...sentence(
      failed.filter((one) => !narrow.includes(one)),
      (pair) =>
        `no encrypted packet passes ${pair}: open UDP port ${wireguard.port} in both directions, in the machines' firewalls and in your provider's. If it is open, let the machines' firewalls accept the interface ${wireguard.device}`,
    ),
    ...sentence(
      narrow,
      (pair) =>
        `encrypted packets of ${mtu} bytes are lost ${pair}: correct the MTU of the machines' interfaces, or set 'encryption: { mtu: ${fitting} }' on the cluster`,
    ),
    ...sentence(
      up.filter(({ fault, said }) => fault && said.isBroken),
      (pair) =>
        `no encrypted packet passes ${pair}: the other node cannot set up its WireGuard device, and its own problem has the remedy`,
    ),
    ...sentence(
      up.filter((one) => stage === "sealed" && one.stage === "off"),
      (pair) =>
        `all traffic of tasks is blocked ${pair}: the other node has no encryption, so deploy the same 'encryption' to all nodes`,
    ),
  ];
}

function named(names: readonly string[]): string {
  const first = [...names].sort().slice(0, namedAtMost).join(", ");
  return names.length > namedAtMost ? `${first} and ${names.length - namedAtMost} more` : first;
}
