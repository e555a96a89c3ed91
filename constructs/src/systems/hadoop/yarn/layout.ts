/** The checked props of one YARN, and the names, ports and sizes that follow from them. */
import { Fn, Op, Token } from "../../../engine";
import { atLeast, firstNameOf, type Image, isLate, isRange, type Range, Size } from "../../../kit";
import type { ZooKeeper } from "../../zookeeper/zookeeper";
import { checkedMemory } from "../installation";
import { checkedSettings, type Settings } from "../site-files";
import type { ContainerSizes, YarnProps } from "./props";

/** The usual ports of a ResourceManager and of its history server. */
export const ports = {
  web: 8088,
  scheduler: 8030,
  tracker: 8031,
  client: 8032,
  admin: 8033,
  history: 10020,
  historyWeb: 19888,
  historyAdmin: 10033,
};

/** A NodeManager's own process takes this much of its memory, and half of that is its heap. */
export const nodeManagerMib = 512;

/** The programs rest on these keys, or props set them. */
const reserved =
  /^(fs\.default(FS|\.name)|hadoop\.zk\.address|mapreduce\.(framework\.name|job\.tags|shuffle\.port)|yarn\.app\.mapreduce\.am\.(.*port-range|staging-dir|resource\.mb)|(yarn\.(resource|node)manager|mapreduce\.jobhistory)\.((.*[.-])?(address|hostname|bind-host)(\..*)?|ha\.(enabled|id|rm-ids)|cluster-id|store\.class|resource\.(memory-mb|cpu-vcores)))$/;

/** The memory of a job's containers. */
export interface Containers {
  readonly taskMib: number;
  readonly masterMib: number;
}

export class Layout {
  /** In messages: `YARN 'batch'`. */
  readonly title: string;
  readonly image: string | Image;
  readonly zookeeper: ZooKeeper | undefined;
  /** The lasting names of the ResourceManagers' nodes, as `MemberSet.addressOf` gives them. */
  readonly resourceManagers: readonly string[];
  /** The name in DNS, before `.service.consul`, of the active ResourceManager. */
  readonly active: string;
  /** The folder in HDFS for history and logs. */
  readonly folder: string;
  readonly nodeManagers: number | "everywhere" | Range;
  readonly nodeManagerSize: { readonly cpus: number; readonly memory: Size };
  /** The cores and memory that each NodeManager has for containers. */
  readonly offer: { readonly cores: number; readonly mib: number };
  readonly ownSettings: Settings;

  /** @throws Error if the props cannot work */
  constructor(
    readonly name: string,
    readonly props: YarnProps,
  ) {
    const title = `YARN '${name}'`;
    this.title = title;
    const { storage, cpus = 2, memory = Size.gibibytes(4) } = withStorage(title, props);
    this.image = props.image ?? storage.image;
    this.zookeeper = props.zookeeper ?? storage.zookeeper;
    const members = this.zookeeper ? [0, 1] : [0];
    this.resourceManagers = members.map((member) => `${name}--at-${member}.service.consul`);
    this.active = `${name}--active`;
    this.folder = `/yarn/${firstNameOf(name, props)}`;
    this.nodeManagers = nodeManagersOf(title, props.nodeManagers ?? storage.dataNodes.members);
    this.nodeManagerSize = { cpus, memory };
    this.offer = {
      // An application master takes a core, though it hardly computes.
      cores: sum(isLate(cpus) ? Fn.ceil(cpus) : Math.ceil(cpus), 1),
      mib: sum(checkedMemory(title, "memory", memory, 2 * nodeManagerMib), -nodeManagerMib),
    };
    this.ownSettings = ownSettingsOf(title, props.settings);
    this.containersOf(title, {});
  }

  /** @throws RangeError that begins with `where` if the NodeManagers could never run such a job */
  containersOf(where: string, own: ContainerSizes): Containers {
    const { taskMemory, applicationMasterMemory } = { ...this.props, ...own };
    const taskMib = this.#fitted(where, "taskMemory", taskMemory, 256);
    const masterMib = this.#fitted(where, "applicationMasterMemory", applicationMasterMemory, 512);
    const neededMib = masterMib + Math.max(masterMib, taskMib);
    const isKnown = ![taskMib, masterMib, this.offer.mib].some(isLate);
    const most = isRange(this.nodeManagers) ? this.nodeManagers.max : this.nodeManagers;
    if (isKnown && most === 1 && neededMib > this.offer.mib)
      throw new RangeError(
        `${where}: the only NodeManager offers ${this.offer.mib} MiB, but a job needs ${neededMib} MiB: its application master may take half, and a task must fit beside it; raise memory or nodeManagers of addYarn, or lower taskMemory and applicationMasterMemory`,
      );
    return { taskMib, masterMib };
  }

  #fitted(where: string, prop: string, size: Size | undefined, leastMib: number): number {
    const mib = atLeast(where, `${prop} in MiB`, size?.toMebibytes() ?? 1024, leastMib);
    if (isLate(mib) || isLate(this.offer.mib) || mib <= this.offer.mib) return mib;
    throw new RangeError(
      `${where}: ${prop} is ${mib} MiB, but a NodeManager offers ${this.offer.mib} MiB; ask for less, or raise memory of addYarn`,
    );
  }
}

/** @throws Error if a key is one that Covey sets, or Hadoop's files cannot hold an entry */
export function ownSettingsOf(where: string, settings: Settings = {}): Settings {
  return checkedSettings(where, settings, reserved);
}

/** Programs without a type checker may leave it out. */
function withStorage(title: string, props: Partial<YarnProps> | undefined): YarnProps {
  const { storage } = props ?? {};
  if (storage?.dataNodes) return { ...props, storage };
  throw new Error(
    `${title}: storage is missing, where YARN keeps jobs and logs; set it to the result of addHdfs`,
  );
}

function nodeManagersOf(title: string, wanted: unknown): number | "everywhere" | Range {
  if (wanted === "everywhere" || isRange(wanted)) return wanted;
  if (typeof wanted === "number") return atLeast(title, "nodeManagers", wanted, 0);
  throw new Error(
    `${title}: nodeManagers is '${String(wanted)}', must be a number, { min, max } or "everywhere"`,
  );
}

function sum(amount: number, more: number): number {
  return isLate(amount) ? Token.asNumber(Op.add(amount, more)) : amount + more;
}
