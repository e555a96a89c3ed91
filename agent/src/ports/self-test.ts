import type { CallBackView, SelfTestView } from "../model/node/self-test";

/** A node's self-test, as its API uses it. */
export interface SelfTestControl {
  /** Tests if the machine has changed since the last test, or if `always`. Waits for a moment only. */
  ask(options: { readonly always: boolean }): Promise<SelfTestView>;
  /** undefined: there is no such node. */
  callBack(order: CallBackOrder): Promise<CallBackView | undefined>;
}

/** Asks an agent to try ports of another node. */
export interface CallBackOrder {
  readonly node: string;
  readonly ports: readonly number[];
  /** The ports are those of the node's test container on the cluster network. */
  readonly onNetwork?: boolean | undefined;
}

export interface TcpTarget {
  readonly address: string;
  readonly port: number;
}

/** The checks for the program in the test container. It leaves out what is undefined or empty. */
export interface ProbeOrder {
  /** It listens here, and greets each client. */
  readonly port: number;
  readonly file: string;
  readonly name: string | undefined;
  /** The host name of a link that leads back to `port`. */
  readonly link: string | undefined;
  /** Ports of other machines, of which one must answer. */
  readonly outbound: readonly TcpTarget[];
}

/** Why each attempt failed, such as `ETIMEDOUT`. undefined: it worked, or was not ordered. */
export type ProbeFaults = Partial<
  Record<"mount" | "dns" | "link" | "outbound", string | undefined>
>;

export type ContainerOutcome =
  /** Docker did not create or start it. */
  | { readonly kind: "refused"; readonly said: string }
  /** Its program ended before it had reported. */
  | { readonly kind: "crashed"; readonly said: string }
  | { readonly kind: "ran"; readonly faults: ProbeFaults };

export interface ContainerOrder extends Pick<ProbeOrder, "name" | "outbound"> {
  /** The container is published on Docker's bridge, or has an address on the cluster network. */
  readonly at: { readonly hostPort: number } | { readonly address: string };
  readonly hasLink: boolean;
  /** Called when the program listens. The container stays until this has resolved. */
  readonly meanwhile: (patienceMs: number) => Promise<void>;
}

/** Settings that are known to break containers. They explain a failure. */
export interface MachineSettings {
  /** The interface of the tasks' Docker network. undefined: Docker has no such network. */
  readonly bridge: string | undefined;
  readonly masquerades: boolean;
  readonly forwards: boolean;
  readonly userlandProxy: boolean;
  readonly defaultRuntime: string;
  readonly confinement: "userns" | "selinux" | "snap" | undefined;
  /** The packet rules, without Covey's own. '': there are none, or they cannot be read. */
  readonly rules: string;
}

/** The network as the agent itself sees it. An attempt resolves to its fault, or to undefined. */
export interface TestedNetwork {
  connect(target: TcpTarget): Promise<string | undefined>;
  /** Rejects if the peer does not answer. */
  askCallBack(api: TcpTarget, ports: readonly number[]): Promise<CallBackView>;
}

export interface TestedMachine extends TestedNetwork {
  /** As `askCallBack`, for the test container on the cluster network. */
  askNetworkCall(api: TcpTarget): Promise<CallBackView>;
  /** Runs the test container and removes it. Rejects if Docker is down, or too slow for a verdict. */
  runContainer(order: ContainerOrder): Promise<ContainerOutcome>;
  /** Leads the container's link to this port of the node. Rejects if packet rules cannot be set. */
  setLink(hostPort: number): Promise<void>;
  removeLink(): Promise<void>;
  /** The first of these ports on which nobody listens, or else any such port. */
  freePort(candidates: readonly number[]): Promise<number>;
  /** Expects the greeting of the container's program. */
  hearGreeting(target: TcpTarget, patienceMs: number): Promise<string | undefined>;
  resolve(name: string, server: string): Promise<string | undefined>;
  /** Returns a test for the addresses that the machine has at this moment. */
  ownAddresses(): (address: string) => boolean;
  settings(): Promise<MachineSettings>;
}

/** The master's `SelfTestControl.ask` of a node. undefined: its agent is unavailable or too old. */
export type AskSelfTest = (node: string) => Promise<SelfTestView | undefined>;
