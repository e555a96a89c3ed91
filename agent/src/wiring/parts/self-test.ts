/** Joins the self-test's core with Docker, `nft` and the APIs of other agents. */
import { createHash } from "node:crypto";
import { uptime } from "node:os";
import { resolve as absolute } from "node:path";
import { consulPeerPorts } from "../../adapters/consul/process/managed-consul";
import type { DockerOptions } from "../../adapters/docker/docker";
import { nftTable } from "../../adapters/firewall/nftables";
import { connect, hearGreeting, resolve } from "../../adapters/self-test/attempts";
import { DockerSettings, type Networks } from "../../adapters/self-test/docker-settings";
import * as host from "../../adapters/self-test/machine";
import { pendingReboot } from "../../adapters/self-test/pending-reboot";
import { RuleLister } from "../../adapters/self-test/rule-lister";
import { TestContainer, testLink } from "../../adapters/self-test/test-container";
import { systemClock as clock } from "../../adapters/system/clock";
import { taskPorts } from "../../adapters/system/machine";
import type { ApiOptions } from "../../api/http/api";
import { AgentAsker } from "../../api/http/ask-agent";
import { askRoute } from "../../api/http/self-test-routes";
import type { Route } from "../../contract/route";
import { api } from "../../contract/routes";
import type { MemberRecord } from "../../model/mesh/member";
import { selfTestAddressOf } from "../../model/node/cluster-network";
import type { CallBackView, NodeCheckResult, SelfTestView } from "../../model/node/self-test";
import { selfTestName, selfTestTarget } from "../../model/node/self-test";
import type { TaskRecord, TaskSpec } from "../../model/task/task";
import type { Encryption } from "../../node/encryption/encryption";
import { noFacts } from "../../node/links/facts";
import { rulesOf } from "../../node/links/rules";
import type { ClusterNetwork } from "../../node/network/network";
import { ContainerTest } from "../../node/self-test/container-test";
import { lastingRules } from "../../node/self-test/lasting-rules";
import { andNetwork, NetworkTest } from "../../node/self-test/network-test";
import { apiOf, PeerChecks, peersOf } from "../../node/self-test/peer-checks";
import { SelfTest } from "../../node/self-test/self-test";
import { withinMs } from "../../ports/clock";
import type {
  CallBackOrder,
  SelfTestControl,
  TcpTarget,
  TestedMachine,
} from "../../ports/self-test";
import type { CoveyNode } from "../../runtime/node";
import type { NodePart, PartContext } from "../part";
import type { PlacedConfig } from "../settings";
import { consulTrialOf } from "./consul-trial";

/** A supervisor kills an agent that takes 10 s to stop. */
const cleansUpWithinMs = 4000;

interface NetworkToTest {
  readonly network: ClusterNetwork;
  /** Resolves when the packet rules are set as for such a task. */
  readonly setRules: (spec: TaskSpec) => Promise<void>;
}

/** The self-test as one part of the agent. */
export class NodeSelfTest implements NodePart, SelfTestControl {
  readonly api: Partial<ApiOptions> = { selfTest: this };
  private readonly config: PlacedConfig;
  private readonly node: () => CoveyNode;
  private readonly over = new AbortController();
  private readonly rules = new RuleLister();
  private readonly asker: AgentAsker;
  private readonly settings: DockerSettings;
  private readonly container: ContainerTest;
  private readonly core: SelfTest;
  /** Docker is asked for its networks only after a change. */
  private seen: { raw: string; lasting: string; networks: Networks } | undefined;

  constructor(
    context: PartContext,
    managed: { readonly mismatch: string | undefined } | undefined,
    private readonly encryption: Encryption | undefined,
    { network, setRules }: NetworkToTest,
  ) {
    const { config, docker, node } = context;
    const { address, resources, consul } = config;
    this.config = config;
    this.node = node;
    this.asker = new AgentAsker(config.tls);
    this.settings = new DockerSettings(docker);
    const machine = this.machineOf(docker, setRules);
    const peers = (): MemberRecord[] => this.peers();
    this.container = new ContainerTest(
      {
        machine,
        peers,
        tasks: () => node().tasks() ?? [],
        isConsulUp: () => node().control().agent.status().consul === undefined,
      },
      { address, dns: docker.dns, ranges: resources.ports ?? [taskPorts] },
    );
    const networkTest = new NetworkTest(
      { clock, machine, peers, network },
      { address, apiPort: config.ports.api },
    );
    const ports = [
      ...Object.values(config.ports),
      ...(consul.mode === "managed" ? consulPeerPorts.tcp : []),
    ];
    this.core = new SelfTest({
      clock,
      log: docker.log,
      fingerprint: () => this.fingerprint().catch(() => undefined),
      otherNetworks: () => this.seen?.networks.otherBridges.toSorted().join() ?? "",
      nodesHere: () => this.seen?.networks.nodes ?? 0,
      container: andNetwork(this.container, networkTest),
      peers: new PeerChecks({ clock, network: machine, peers }, { address, ports }),
      logDriver: docker.logDriver,
      consul: consulTrialOf(context),
      others: () => [
        ...(encryption?.checks() ?? []),
        ...networkTest.obstacles(),
        ...rebootChecks(config),
        ...(managed?.mismatch
          ? [{ check: "consul", status: "warning", message: managed.mismatch } as const]
          : []),
      ],
      testOthers: () => encryption?.test(),
      changed: () => node().selfTested(this.core.failures),
    });
  }

  start(): void {
    this.settings.watch(this.over.signal);
    this.core.start();
  }

  stop(): Promise<void> {
    this.over.abort();
    this.rules.stop();
    return withinMs(clock, cleansUpWithinMs, this.core.stop());
  }

  taskChanged({ status }: TaskRecord): void {
    this.core.heard(status);
  }

  beforeTaskStarts(spec: TaskSpec): Promise<void> {
    return this.container.beforeStart(spec);
  }

  async ask({ always }: { readonly always: boolean }): Promise<SelfTestView> {
    return { node: this.config.node, ...(await this.core.ask(always)) };
  }

  /** As `AskSelfTest`. */
  async askNode(name: string): Promise<SelfTestView | undefined> {
    if (name === this.config.node) return this.ask({ always: false });
    const peer = this.peers().find((one) => one.name === name);
    return peer && this.askPeer(apiOf(peer), api.selfTest);
  }

  async callBack({ node, ports, onNetwork }: CallBackOrder): Promise<CallBackView | undefined> {
    const wallMs = clock.wallMs();
    const address = onNetwork ? this.testAddressOf(node) : this.addressOf(node);
    if (address === undefined) return undefined;
    const faults = await Promise.all(ports.map((port) => connect({ address, port })));
    return { wallMs, closed: ports.filter((_, index) => faults[index] !== undefined) };
  }

  private addressOf(name: string): string | undefined {
    const members = this.node().members();
    return members.find(({ record }) => record.name === name)?.record.mesh.address;
  }

  private testAddressOf(name: string): string | undefined {
    const subnet = this.encryption?.tunnel().peers[name]?.network?.subnet;
    return subnet === undefined ? undefined : selfTestAddressOf(subnet);
  }

  private peers(): MemberRecord[] {
    const able = this.node()
      .members()
      .filter(({ status, record }) => status === "alive" && !record.pausing)
      .map(({ record }) => record);
    return peersOf(this.config.node, able);
  }

  private askPeer<T>({ address, port }: TcpTarget, route: Route<T>, body?: unknown): Promise<T> {
    const token = this.config.secrets.token();
    return askRoute(this.asker, route, { origin: `https://${address}:${port}`, token, body });
  }

  private async fingerprint(): Promise<string | undefined> {
    const { reloads } = this.settings;
    const digest = (text: string): string =>
      createHash("sha256").update(`${reloads} ${text}`).digest("hex");
    const listing = await this.rules.list();
    if (listing === undefined) return undefined;
    const raw = digest(listing);
    if (raw !== this.seen?.raw) {
      const networks = await this.settings.networks();
      this.seen = { raw, networks, lasting: digest(lastingRules(listing, networks.otherBridges)) };
    }
    return `${this.seen.lasting} ${host.kernelSwitches(this.seen.networks.bridge)}`;
  }

  private machineOf(docker: DockerOptions, setRules: NetworkToTest["setRules"]): TestedMachine {
    const { cluster, node, address, dataDir } = this.config;
    const folder = absolute(dataDir, "self-test");
    const container = new TestContainer(docker, folder, this.over.signal, setRules);
    const table = nftTable(selfTestName(cluster, node));
    return {
      connect,
      hearGreeting,
      resolve,
      ownAddresses: host.ownAddresses,
      freePort: (candidates) => host.freePort(address, candidates),
      askCallBack: (peer, ports) => this.askPeer(peer, api.callBack, { node, ports }),
      askNetworkCall: (peer) =>
        this.askPeer(peer, api.callBack, { node, ports: [testLink.port], onNetwork: true }),
      runContainer: (order) => container.run(order),
      setLink: (hostPort) => {
        const backend = {
          address,
          protocol: "tcp",
          containerPort: testLink.port,
          hostPort,
        } as const;
        const targets = [{ name: selfTestTarget.onBridge, backends: [backend] }];
        return table.replace(rulesOf({ ...this.config, metadata: [] }, { ...noFacts, targets }));
      },
      removeLink: () => table.remove().catch(() => undefined),
      settings: async () => {
        const networks = await this.settings.networks();
        return {
          ...networks,
          ...(await this.settings.daemon()),
          forwards: host.forwards(networks.bridge),
          userlandProxy: host.hasUserlandProxy(),
          rules: lastingRules((await this.rules.list()) ?? "", networks.otherBridges),
        };
      },
    };
  }
}

/** The reboots of a laptop are its owner's business. */
function rebootChecks({ isServer, node }: PlacedConfig): NodeCheckResult[] {
  const reason = isServer ? pendingReboot(clock.wallMs() - uptime() * 1000) : undefined;
  if (reason === undefined) return [];
  const message = `the machine needs a reboot (${reason}): run 'covey reboot ${node}'`;
  return [{ check: "reboot", status: "warning", message }];
}
