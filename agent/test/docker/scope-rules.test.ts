/** The real kernel judges the rules of isolation, in network namespaces that lead nowhere else. */
import { type ChildProcess, execFileSync, spawn, spawnSync } from "node:child_process";
import { waitToPass } from "../../../scripts/wait";
import { scopeTablesOf } from "../../src/frameworks/network/scope-tables";
import { clusterNetwork, type Isolation } from "../../src/model/node/cluster-network";
import type { TaskSpec } from "../../src/model/task/task";
import { readListing } from "../../src/node/links/attempts";
import { noFacts, placedTaskOf } from "../../src/node/links/facts";
import { rulesOf } from "../../src/node/links/rules";
import { describeWith, namespacesProbe } from "../needs";
import { taskSpec, taskStatus } from "../samples/specs";

const [tasks, node, rest] = ["tasks", "node", "rest"].map((one) => `covey-${one}-${process.pid}`);
const [own, other, outside, metadata] = ["10.9.0.1", "10.9.0.2", "10.9.0.80", "10.9.0.254"];
const servers: ChildProcess[] = [];

const task = (name: string, changes: Partial<TaskSpec>): TaskSpec =>
  taskSpec(name, { network: "cluster", labels: { "covey.service": name }, ports: [], ...changes });
const at = (hostPort: number, more = {}) => ({
  ports: [{ name: "main", protocol: "tcp", containerPort: 80, hostPort, ...more } as const],
});
const system = (port: number, chosen = ""): Partial<TaskSpec> => ({
  network: "host",
  env: { COVEY_CHOSEN_PORTS: chosen },
  ...at(port, { outside: true }),
});

const clients = [
  task("prod-client", { address: "10.216.0.3" }),
  task("staging-client", { address: "10.216.0.4" }),
  task("prod-trusted", { address: "10.216.0.5", consulToken: true, cloudMetadata: true }),
  task("prod-local", system(5400)),
];
const targets = [
  task("prod-web", { address: "10.216.4.3", ...at(31_001) }),
  task("prod-open", { address: "10.216.4.5", ...at(31_003, { public: true }) }),
  task("prod-cache", system(6379, "6800-6810")),
  task("staging-web", { address: "10.216.4.4", ...at(31_002) }),
  task("staging-queue", system(5672, "6000-6500")),
];

const ways = {
  "prod by address": "10.216.4.3:80",
  "prod by host port": `${other}:31001`,
  "prod's system within staging's range": `${other}:6379`,
  "prod's chosen port": `${other}:6805`,
  "prod's system at the bridge's address": "10.216.0.1:5400",
  "staging by address": "10.216.4.4:80",
  "staging by host port": `${other}:31002`,
  "staging's system": `${other}:5672`,
  "staging's chosen port": `${other}:6100`,
  "a task that the table lacks": `${other}:31009`,
  "a public port": `${other}:31003`,
  "a load balancer": `${other}:80`,
  "a program of the machine": `${other}:2525`,
  "the outside": `${outside}:80`,
  "a name server beside the metadata": `${metadata}:53`,
  "the metadata": `${metadata}:80`,
  "Consul on another node": `${other}:8500`,
  "Consul on its own node": `${own}:8500`,
};
const all = Object.keys(ways);
const having = (...words: string[]) => all.filter((way) => words.some((one) => way.includes(one)));
const onRequest = ["the metadata", ...having("Consul")];

const ip = (line: string) => execFileSync("ip", line.split(" "), { encoding: "utf8" });

function setRules(isolation: Isolation, scopeOf: (name: string) => string): void {
  const nodes = [[own, clients] as const, [other, targets] as const].map(([address, specs]) => ({
    name: address,
    address,
    offered: [{ begin: 31_000, end: 32_000 }],
    tasks: specs.map((spec) => ({
      spec,
      status: { ...taskStatus(spec.id, address, "TASK_RUNNING"), address: spec.address },
    })),
  }));
  const declared = [...clients, ...targets].map(
    ({ id }) => [`services/${id}`, scopeOf(id)] as const,
  );
  const network = {
    subnet: "10.216.0.0/22",
    ranges: ["10.216.0.0/14"],
    nodes: [own, other],
    isolation,
    tasks: clients.flatMap(placedTaskOf),
    scopes: scopeTablesOf(new Map(declared), new Map(), nodes).of(own).table,
  };
  const place = { cluster: "c", node: "n", address: own, consulPort: 8500, metadata: [metadata] };
  const input = `flush ruleset\ntable inet links {\n${rulesOf(place, { ...noFacts, network })}}\n`;
  execFileSync("ip", ["netns", "exec", node!, "nft", "-f", "-"], { input });
}

/** A way that hangs or fails otherwise fails the test. */
function refusedFor(client: string): string[] {
  const from = clients.find(({ id }) => id === client)!.address!;
  return Object.entries(ways).flatMap(([name, way]) => {
    const curl = `netns exec ${tasks} curl -s --noproxy * -m 20 --interface ${from} http://${way}/`;
    const { status } = spawnSync("ip", curl.split(" "));
    expect([name, status === 7 ? 0 : status]).toEqual([name, 0]);
    return status === 7 ? [name] : [];
  });
}

const byPrefix = (name: string): string => name.replace(/-.*/, "");

describeWith("namespaces", namespacesProbe, "the rules of isolation", () => {
  beforeAll(async () => {
    const { bridge } = clusterNetwork;
    for (const name of [tasks, node, rest]) ip(`netns add ${name}`);
    ip(`-n ${node} link add ${bridge} type veth peer name eth0 netns ${tasks}`);
    ip(`-n ${node} link add eth0 type veth peer name eth0 netns ${rest}`);
    const addresses = [
      [node, bridge, "10.216.0.1/22"],
      [node, "eth0", `${own}/24`],
      ...[3, 4, 5].map((last) => [tasks, "eth0", `10.216.0.${last}/22`]),
      ...[other, outside, metadata, "10.216.4.3", "10.216.4.4"].map((one) => [
        rest,
        "eth0",
        `${one}/24`,
      ]),
    ];
    for (const [name, device, address] of addresses) {
      ip(`-n ${name} address add ${address} dev ${device}`);
      ip(`-n ${name} link set ${device} up`);
    }
    for (const [name, via] of [
      [tasks, "10.216.0.1"],
      [node, other],
      [rest, own],
    ])
      ip(`-n ${name} route add 10.0.0.0/8 via ${via}`);
    ip(`netns exec ${node} sysctl -q net.ipv4.ip_forward=1`);
    const ports = new Set(Object.values(ways).map((way) => way.replace(/.*:/, "")));
    for (const name of [node, rest])
      for (const port of ports)
        servers.push(spawn("ip", `netns exec ${name} busybox httpd -f -p ${port}`.split(" ")));
    await waitToPass("the servers", { deadlineMs: 60_000, everyMs: 200 }, () =>
      expect(refusedFor("staging-client")).toEqual([]),
    );
  });
  afterAll(() => {
    for (const server of servers) server.kill();
    for (const name of [tasks, node, rest]) spawnSync("ip", ["netns", "delete", name!]);
  });

  it("refuse with one scope only what a task must ask for", () => {
    setRules("scopes", () => "one");
    expect(refusedFor("staging-client")).toEqual(onRequest);
    expect(refusedFor("prod-trusted")).toEqual([]);
  });

  it("refuse with two scopes every way into the other", () => {
    setRules("scopes", byPrefix);
    const ofStaging = having("staging by", "staging's system", "staging's chosen", "lacks");
    expect(refusedFor("staging-client")).toEqual([...having("prod", "lacks"), ...onRequest]);
    expect(refusedFor("prod-client")).toEqual([...ofStaging, ...onRequest]);
    expect(refusedFor("prod-trusted")).toEqual(ofStaging);
  });

  it("refuse with `enforce` the own scope and the machine too", () => {
    setRules("enforce", byPrefix);
    const open = having("load balancer", "outside", "name server");
    expect(refusedFor("prod-client")).toEqual(all.filter((way) => !open.includes(way)));
  });

  it("only note with `report`, and refuse nothing with `off`", () => {
    setRules("report", byPrefix);
    expect(refusedFor("staging-client")).toEqual([]);
    const { attempts } = readListing(ip(`netns exec ${node} nft list table inet links`));
    expect(attempts.map(({ to, port }) => `${to}:${port}`)).toEqual(
      expect.arrayContaining([ways["the metadata"], ways["prod by host port"]]),
    );
    setRules("off", byPrefix);
    expect(refusedFor("staging-client")).toEqual([]);
  });
});
