/** Among the reasons of all nodes, the one that a reader must hear first. */
import type { Refusal } from "../../model/sharing/scheduler";

/** The only node that can run a task, because a volume lies there. */
export interface Home {
  readonly node: string;
  readonly volume: string;
  /** undefined: the volume has only one. */
  readonly member?: number | undefined;
  /** `volume 'data' is on node n2` */
  readonly bond: string;
}

/** The rules by which a node comes nearest to taking the task are first. Other rules rank at `""`. */
const nearestFirst = [
  ...["port", "resources", "reserved", "quota-limit", "quota-guarantee", "platform", "constraint"],
  ...["", "declined", "suppressed", "offered", "unreachable", "left", "detached", "volume"],
];

function distanceOf({ rule }: Refusal): number {
  return nearestFirst.indexOf(nearestFirst.includes(rule) ? rule : "");
}

/** The same refusals, with that of the task's only node first, or else that of the nearest node. */
export function leadingFirst(refusals: readonly Refusal[], home?: Home): Refusal[] {
  const leading =
    bindingOf(refusals, home)?.refusal ??
    refusals.toSorted((a, b) => distanceOf(a) - distanceOf(b))[0];
  return leading ? [leading, ...refusals.filter((one) => one !== leading)] : [];
}

interface Cause {
  /** `volume 'data' is on node n2, which is being drained` */
  readonly cause: string;
  readonly wayOut: string;
}

/** Why the only node that may take the task does not. undefined: the task is bound to no node. */
export function causeOnOnlyNode(refusals: readonly Refusal[], home?: Home): Cause | undefined {
  const { refusal, bond, volume } = bindingOf(refusals, home) ?? {};
  if (!refusal) return undefined;
  const which = home?.member === undefined ? "" : ` --member ${home.member}`;
  const elsewhere =
    volume === undefined
      ? "loosen 'constraints'"
      : isAway(refusal)
        ? `follow 'covey volumes why ${volume}'`
        : `move the volume by 'covey volumes move ${volume}${which}'`;
  return {
    cause: `${bond}, which ${faultOf(refusal)}`,
    wayOut: `${mendOf(refusal)}, or ${elsewhere}`,
  };
}

function bindingOf(refusals: readonly Refusal[], home: Home | undefined) {
  const named = refusals.find(
    ({ constraint }) => constraint?.attribute === "node" && constraint.operator === "CLUSTER",
  )?.constraint?.value;
  const node = home?.node ?? named;
  const refusal = refusals.find((one) => one.node === node);
  // By this rule the node is not to blame: the volume is busy, or another volume lies elsewhere.
  if (!refusal || refusal.rule === "volume") return undefined;
  return { refusal, bond: `its constraints allow only node ${node}`, volume: undefined, ...home };
}

function isAway({ rule }: Refusal): boolean {
  return ["unreachable", "left", "detached"].includes(rule);
}

const scarce: Readonly<Record<string, string>> = {
  cpus: "processors",
  memMiB: "memory",
  diskMiB: "disk",
  gpus: "GPUs",
};

function faultOf({ rule, message, lacks }: Refusal): string {
  if (rule === "unreachable") return "is dead or cut off";
  if (rule === "resources") return `lacks ${scarce[lacks ?? ""] ?? "room"} (${message})`;
  return /^it (is|was|has) /.test(message)
    ? message.slice("it ".length)
    : `refuses it (${message})`;
}

function mendOf(refusal: Refusal): string {
  const { node, rule } = refusal;
  if (isAway(refusal)) return `Bring ${node} back`;
  if (rule === "draining")
    return `Let ${node} take tasks again ('covey undrain ${node}' ends a drain)`;
  return rule === "resources" ? `Ask for less, free ${node}` : `Remove that obstacle on ${node}`;
}
