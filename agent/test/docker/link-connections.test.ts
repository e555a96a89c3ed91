/** The real kernel carries a link's connection, in network namespaces that lead nowhere else. */
import { type ChildProcess, execFileSync, spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { waitFor } from "../../../scripts/wait";
import { linkAddress } from "../../src/model/link-address";
import { wireguard } from "../../src/model/node/wireguard";
import { noFacts } from "../../src/node/links/facts";
import { rulesOf } from "../../src/node/links/rules";
import { describeWith, namespacesProbe } from "../needs";

const spaces = ["task", "node", "target"].map((one) => `covey-link-${one}-${process.pid}`);
const [task = "", node = "", target = ""] = spaces;
const [own, other] = ["10.9.0.1", "10.9.0.2"];
const programs: ChildProcess[] = [];

const ip = (line: string) => execFileSync("ip", line.split(" "), { encoding: "utf8" });

function connect(device: string, ends: Record<string, string>): void {
  const [one, another] = Object.keys(ends);
  ip(`-n ${one} link add ${device} type veth peer name ${device} netns ${another}`);
  for (const [space, address] of Object.entries(ends)) {
    ip(`-n ${space} address add ${address} dev ${device}`);
    ip(`-n ${space} link set ${device} up`);
  }
}

/** Connection tracking sees only the device, so a veth pair stands in for WireGuard. */
function addTunnel(): void {
  connect(wireguard.device, { [node]: own, [target]: other });
  ip(`-n ${node} route add ${other} dev ${wireguard.device}`);
  ip(`-n ${target} route add ${own} dev ${wireguard.device}`);
}

function setRules(): void {
  const backends = [
    { address: other, protocol: "tcp", containerPort: 5432, hostPort: 31_000 },
  ] as const;
  const place = { cluster: "c", node: "n", address: own, consulPort: 8500, metadata: [] };
  const rules = rulesOf(place, { ...noFacts, targets: [{ name: "db", backends, addresses: [] }] });
  const ofDocker = "type nat hook postrouting priority 100; ip saddr 172.17.0.0/16 masquerade;";
  const input = `table inet links {\n${rules}}\ntable ip docker { chain out { ${ofDocker} }; }\n`;
  execFileSync("ip", ["netns", "exec", node, "nft", "-f", "-"], { input });
}

function netcat(space: string, words: string) {
  const program = spawn("ip", `netns exec ${space} busybox nc ${words}`.split(" "));
  programs.push(program);
  return program;
}

type Netcat = ReturnType<typeof netcat>;

async function expectToCarry(from: Netcat, to: Netcat): Promise<void> {
  from.stdin.write("text\n");
  const received = await once(to.stdout, "data", { signal: AbortSignal.timeout(20_000) });
  expect(String(received)).toBe("text\n");
}

describeWith("namespaces", namespacesProbe, "a client that waits for an answer", () => {
  beforeEach(() => {
    for (const space of spaces) ip(`netns add ${space}`);
    connect("docker0", { [node]: "172.17.0.1/16", [task]: "172.17.0.2/16" });
    connect("eth0", { [node]: `${own}/24`, [target]: `${other}/24` });
    ip(`-n ${task} route add default via 172.17.0.1`);
    ip(`netns exec ${node} sysctl -q net.ipv4.ip_forward=1`);
    addTunnel();
    setRules();
  });
  afterEach(() => {
    for (const program of programs.splice(0)) program.kill();
    for (const space of spaces) spawnSync("ip", ["netns", "delete", space]);
  });

  it.each([
    ["encryption is switched off", () => undefined],
    ["the agent repairs the tunnel", addTunnel],
  ])("gets it after the tunnel's device has gone, and %s", async (_, next) => {
    const server = netcat(target, "-l -p 31000");
    await waitFor("the server", { deadlineMs: 60_000, everyMs: 50 }, () =>
      ip(`netns exec ${target} ss -Hltn`).includes(":31000"),
    );
    const client = netcat(task, `${linkAddress("c", "n", "db")} 5432`);
    await expectToCarry(client, server);
    await expectToCarry(server, client);
    ip(`-n ${node} link delete ${wireguard.device}`);
    next();
    await expectToCarry(server, client);
    await expectToCarry(client, server);
  });
});
