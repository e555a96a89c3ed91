/** A Debian 13 with ufw exchanges its tasks' traffic with a lab's host by its kernel's WireGuard, and isolates them. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Cluster, Constraint, Host } from "@covey/constructs";
import { App, TerraformStack, Testing } from "cdktf";
import { wireguard } from "../../agent/src/model/node/wireguard";
import { coveyCli } from "../../scripts/covey";
import { atGuestSpeed, Guest } from "../../scripts/guest/guest";
import { ensureGuestImage } from "../../scripts/guest/guest-image";
import { Lab } from "../../scripts/lab/lab";
import { receivedInTunnel } from "../../scripts/lab/tunnel-bytes";
import { demoImage } from "../../scripts/paths";
import { waitToPass } from "../../scripts/wait";
import { expectDone, TerraformProject } from "./terraform-project";

jest.setTimeout(3_600_000);

const fileBytes = 1_000_000;
const undeclaredPort = 81;
const serve = `busybox head -c ${fileBytes} /dev/zero >/www/file && httpd -p ${undeclaredPort} -h /www && exec httpd -f -p 80 -h /www`;
const folder = mkdtempSync(join(tmpdir(), "covey-guest-"));
const lab = new Lab(join(folder, "lab"));
/** libfaketime's first process removes its files. Terraform loads no library, so `timeout` is that one. */
const project = new TerraformProject([...atGuestSpeed, "timeout", "--foreground", "0"]);
const covey = coveyCli({ cwd: project.dir });
const patiently = { deadlineMs: 600_000, everyMs: 5000, explain };
let guest: Guest;

async function explain(): Promise<string> {
  const logs = [
    guest.shell("journalctl -u 'covey*' -n 40 -o cat; ufw status; ip rule; wg show || true"),
    lab.host("h1").shell("tail -n 40 /var/lib/covey/*/*/agent.log"),
  ];
  return (await Promise.all(logs.map((log) => log.catch(String)))).join("\n");
}

function describeCluster(stack: TerraformStack): void {
  // The guest answers late and its clock is slow, so it does not vote, and counts as far away.
  const cluster = new Cluster(stack, "lab", {
    voters: 1,
    mesh: "wan",
    network: { isolation: "enforce" },
  });
  const { hosts, keyFile: privateKeyFile, registry } = lab.state;
  const resources = { cpus: 4 };
  for (const { name, address, hostKey } of hosts)
    cluster.addNode(name, Host.ssh(`root@${address}`, { privateKeyFile, hostKey }), { resources });
  const login = { privateKeyFile: guest.keyFile, knownHostsFile: guest.knownHostsFile, sudo: true };
  cluster.addNode("guest", Host.ssh(guest.login, login), { resources });
  for (const [node, other, image] of [
    ["h1", "guest", `${registry}/${demoImage}`],
    ["guest", "h1", demoImage],
  ] as const) {
    const placed = { image, cpus: 1, constraints: [Constraint.cluster("node", node)] };
    cluster.addService(`on-${node}`, {
      ...placed,
      port: 80,
      command: ["sh", "-c", serve],
      links: { other: `on-${other}` },
    });
    cluster.addService(`unlinked-${node}`, { ...placed, command: ["sleep", "1d"] });
  }
}

const machineOf = (node: string) => (node === "guest" ? guest : lab.host(node));

/** Runs a command in the node's instance of `on-NODE` or `unlinked-NODE`. */
function inTask(kind: "on" | "unlinked", node: string, command: string): Promise<string> {
  const container = `$(docker ps -q --filter name=^covey-${kind}-${node})`;
  return machineOf(node).shell(`docker exec ${container} ${command}`);
}

/** Resolves to the complaint of a client without a link. */
async function fetchUnlinked(from: string, to: string): Promise<string> {
  const address = (await inTask("on", to, "hostname -i")).trim();
  const fetch = `busybox timeout 50 wget -qO /dev/null http://${address}/file 2>&1 || true`;
  return inTask("unlinked", from, fetch);
}

beforeAll(async () => {
  // This may install packages, and a host's programs must not change below it.
  await ensureGuestImage();
  await lab.up({ hosts: 1, diskMib: 4096 });
  await lab.push(`library/${demoImage}`);
  guest = await Guest.start(lab);
  const stack = new TerraformStack(new App({ outdir: join(folder, "out") }), "lab");
  describeCluster(stack);
  const { resource } = JSON.parse(Testing.synth(stack)) as { resource: Record<string, unknown> };
  project.write(resource);
  project.deadlineMs = 2_400_000;
  expectDone(await project.init());
  process.stderr.write("guest: it has booted, and the deploy begins\n");
  const deployed = await project.apply();
  if (deployed.code !== 0) throw new Error(`${deployed.text}\n${await explain()}`);
});

afterAll(async () => {
  await lab.down();
  project.remove();
  rmSync(folder, { recursive: true, force: true });
});

it("the cluster becomes encrypted", async () => {
  await waitToPass("the state 'encrypted'", patiently, async () => {
    expect(await covey.json("status")).toMatchObject({
      members: { alive: 2 },
      encryption: { state: "encrypted" },
    });
  });
});

it("the guest uses its kernel's WireGuard", async () => {
  const link = await guest.shell(`ip -json -details link show ${wireguard.device}`);
  expect(JSON.parse(link)).toMatchObject([{ linkinfo: { info_kind: "wireguard" } }]);
  expect(await guest.shell("pgrep -ax wireguard-go || true")).toBe("");
});

it.each([
  ["guest", 80],
  ["h1", 80],
  ["guest", undeclaredPort],
  ["h1", undeclaredPort],
])("a task on %s fetches the other's file from port %i through the tunnel", async (node, port) => {
  const fetch = `busybox timeout 50 wget -qO- http://other:${port}/file | wc -c`;
  await waitToPass("the file", patiently, async () => {
    const before = await receivedInTunnel(machineOf(node));
    expect(Number(await inTask("on", node, fetch))).toBe(fileBytes);
    expect((await receivedInTunnel(machineOf(node))) - before).toBeGreaterThan(fileBytes);
  });
});

it.each([
  ["guest", "h1"],
  ["h1", "guest"],
  ["guest", "guest"],
])("a task without a link on %s is refused by the one on %s", async (from, to) => {
  expect(await fetchUnlinked(from, to)).toContain("Connection refused");
});

// The guest's Docker loads the module at its start, which Docker 27.3 and later do not.
it("the agent loads br_netfilter, and filters only its own bridge with it", async () => {
  await guest.shell("modprobe -r br_netfilter");
  await waitToPass("the module", patiently, async () => {
    expect(await guest.shell("cat /proc/sys/net/bridge/bridge-nf-call-iptables")).toMatch(/^0/);
    expect(await fetchUnlinked("guest", "guest")).toContain("Connection refused");
  });
});
