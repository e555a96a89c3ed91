import { VirtualClock } from "../../../test/fakes/virtual-clock";
import { taskSpec } from "../../../test/samples/specs";
import type { MemberRecord } from "../../model/mesh/member";
import { type CheckResult, isFailure } from "../../model/node/self-test";
import type { ContainerOutcome, MachineSettings, TestedMachine } from "../../ports/self-test";
import { ContainerTest } from "./container-test";
import { PeerChecks, peersOf, witnesses } from "./peer-checks";

const address = "10.0.0.1";
const peer = (number: number): MemberRecord => ({
  name: `n${number}`,
  mesh: { address: `10.0.0.${number}`, port: 7442 },
  apiPort: 7440,
  grpcPort: 7441,
  voter: false,
  version: "0.4.0",
});
const gives =
  <T>(value: T) =>
  (): Promise<T> =>
    Promise.resolve(value);
const rejects = (why: string) => (): Promise<never> => Promise.reject(new Error(why));
const failures = (results: readonly CheckResult[]): string =>
  results
    .filter(isFailure)
    .map(({ status, check, message }) => `${status} ${check}: ${message}`)
    .join("\n");

let clock: VirtualClock;
let peers: MemberRecord[];
let machine: TestedMachine;
let outcome: ContainerOutcome;
let settings: MachineSettings;

beforeEach(() => {
  clock = new VirtualClock();
  peers = [peer(2), peer(3)];
  outcome = { kind: "ran", faults: {} };
  settings = {
    bridge: "docker0",
    masquerades: true,
    forwards: true,
    userlandProxy: true,
    defaultRuntime: "runc",
    confinement: undefined,
    rules: "",
  };
  const works = gives(undefined);
  machine = {
    connect: works,
    hearGreeting: works,
    resolve: works,
    setLink: works,
    removeLink: works,
    askCallBack: () => Promise.resolve({ closed: [], wallMs: clock.wallMs() }),
    askNetworkCall: () => Promise.resolve({ closed: [], wallMs: clock.wallMs() }),
    freePort: ([first = 40_000]) => Promise.resolve(first),
    ownAddresses: () => (one) => one === address,
    settings: () => Promise.resolve(settings),
    runContainer: ({ meanwhile }) => meanwhile(1).then(() => outcome),
  };
});

describe("the container", () => {
  const containerTest = (isConsulUp = true): ContainerTest =>
    new ContainerTest(
      { machine, peers: () => peers, tasks: () => [], isConsulUp: () => isConsulUp },
      { address, dns: address, ranges: [{ begin: 31_000, end: 32_000 }] },
    );
  const run = async (isConsulUp?: boolean) => failures(await containerTest(isConsulUp).run());

  it("skips the link on a machine without nft", async () => {
    machine.setLink = rejects("the machine has no program 'nft'");
    const results = await containerTest().run();
    expect(results.filter(({ status }) => status !== "ok")).toMatchObject([
      { check: "link", status: "skipped" },
    ]);
  });

  it("blames the machine for DNS only if Consul is up and gives the name out", async () => {
    outcome = { kind: "ran", faults: { dns: "ENOTFOUND" } };
    expect([await run(), await run(false)]).toEqual([expect.stringMatching(/^error dns/), ""]);
    machine.resolve = gives("ENOTFOUND");
    expect(await run()).toBe("");
  });

  it("need not reach a peer that dies during the test", async () => {
    machine.runContainer = () => {
      machine.connect = gives("ETIMEDOUT");
      return Promise.resolve({ kind: "ran", faults: { outbound: "ETIMEDOUT" } });
    };
    expect(await run()).toBe("");
  });

  it("judges the way out of a single machine by its settings", async () => {
    peers = [];
    settings = { ...settings, masquerades: false };
    expect(await run()).toMatch(/^error outbound.*ip-masq/);
    settings = { ...settings, rules: "-A POSTROUTING -j MASQUERADE" };
    expect(await run()).toBe("");
  });

  it.each([
    ["snap", "refused", "bind source path does not exist: /var/lib/covey", /^error mount.*snap/],
    ["selinux", "crashed", "exec /covey/node failed: Permission denied", /^error mount.*SELinux/],
    [undefined, "refused", "an unheard-of fault", /^error start.*journalctl.*unheard-of/],
    [undefined, "crashed", "Exec format error", /^warning start: it cannot test itself/],
  ] as const)("explains, under %s, being %s with '%s'", async (confinement, kind, said, words) => {
    settings = { ...settings, confinement };
    outcome = { kind, said };
    expect(await run()).toMatch(words);
  });

  it("makes only the task wait that gets its port", async () => {
    machine.runContainer = () => new Promise((end) => clock.after(1000, () => end(outcome)));
    const one = containerTest();
    void one.run();
    const started: number[] = [];
    for (const hostPort of [32_000, 31_000]) {
      const ports = [{ name: "a", protocol: "tcp", containerPort: 80, hostPort } as const];
      void one.beforeStart(taskSpec("a", { ports })).then(() => started.push(hostPort));
    }
    await clock.advanceSettled(500);
    expect(started).toEqual([31_000]);
    await clock.advanceSettled(2000);
    expect(started).toEqual([31_000, 32_000]);
  });
});

describe("the peers", () => {
  async function check(): Promise<string> {
    const checks = new PeerChecks(
      { clock, network: machine, peers: () => peers },
      { address, ports: [7441, 8300] },
    );
    await Promise.all([checks.check({ always: false }), clock.advanceSettled(200_000)]);
    return failures(checks.results);
  }

  it("share the work of witnesses evenly", () => {
    const all = Array.from({ length: 100 }, (_, at) => ({ ...peers[0]!, name: `n${100 + at}` }));
    const asked = all.flatMap(({ name }) => peersOf(name, all).slice(0, witnesses));
    for (const one of all) expect(asked.filter((peer) => peer === one)).toHaveLength(witnesses);
  });

  it("name a closed port, but none on which nobody listens", async () => {
    machine.askCallBack = (_, closed) => Promise.resolve({ closed, wallMs: clock.wallMs() });
    machine.connect = ({ port }) => Promise.resolve(port === 8300 ? "ECONNREFUSED" : undefined);
    expect(await check()).toMatch(/^error peers: n2, n3 cannot connect to its TCP port 7441:/);
  });

  it("are unreachable only if they are neither busy nor dead", async () => {
    machine.askCallBack = rejects("no answer");
    expect(await check()).toBe("");
    machine.connect = gives("ETIMEDOUT");
    expect(await check()).toMatch(/cannot connect to TCP port 7440 of n2/);
    clock.after(5000, () => (peers = []));
    expect(await check()).toBe("");
  });

  it.each([
    [["10.0.0.2"], /^$/],
    [["10.0.0.2", "10.0.0.3"], /^error clock: its clock is 2 min behind that of n2, n3/],
  ])("decide by majority if the clocks of %j are ahead", async (ahead, words) => {
    machine.askCallBack = (api) =>
      Promise.resolve({
        closed: [],
        wallMs: clock.wallMs() + (ahead.includes(api.address) ? 120_000 : 0),
      });
    expect(await check()).toMatch(words);
  });

  it("do not have a wrong clock because they answer late", async () => {
    machine.askCallBack = () =>
      new Promise((answer) =>
        clock.after(50_000, () => answer({ closed: [], wallMs: clock.wallMs() })),
      );
    expect(await check()).toBe("");
  });
});
