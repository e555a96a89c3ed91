/**
 * A neighbour uses a node as its next hop, and tries each address that the node forwards or rewrites.
 * h1 and h2 are nodes, and h3 is the neighbour. docs/operations/firewall.md has the same list.
 */
import { linkAddress } from "../../agent/src/model/link-address";
import { describeWith, dockerProbe } from "../../agent/test/needs";
import { missingForLab } from "../../scripts/lab/lab-programs";
import { waitFor, waitToPass } from "../../scripts/wait";
import { LabCluster, type LabClusterOptions, type Program } from "./lab-cluster";
import { buildProbeImage, probeImage } from "./links/probe-image";
import { expectDone } from "./terraform-project";

jest.setTimeout(600_000);

const cluster = new LabCluster({ voters: 1 });
const host = (name: string) => cluster.lab.host(name);
const patience = { deadlineMs: 120_000, everyMs: 500 };
const hostPorts = { tcp: 31_080, udp: 31_053 };
const ownPorts = { tcp: 80, udp: 53 };

const program: Program = (on, { Constraint, Health, Size }) => {
  const server = (name: string, node: string) => ({
    image: cluster.image(probeImage),
    memory: Size.mebibytes(64),
    killGraceMs: 0,
    env: { NAME: name },
    health: Health.http("/"),
    constraints: [Constraint.cluster("node", node)],
  });
  const tcp = { name: "main", port: ownPorts.tcp };
  const udp = { name: "udp", port: ownPorts.udp, protocol: "udp" } as const;
  const ports = [
    { ...tcp, hostPort: hostPorts.tcp },
    { ...udp, hostPort: hostPorts.udp },
  ];
  const near = on.addService("near", { ...server("near", "h1"), ports });
  const far = on.addService("far", { ...server("far", "h2"), ports });
  // Its public port has the number of the others' container port, which must open none of them.
  on.addService("shop", {
    ...server("shop", "h1"),
    ports: [
      { ...tcp, hostPort: ownPorts.tcp, public: true },
      { ...udp, hostPort: ownPorts.udp },
    ],
    links: { near, far },
    container: { aliases: ["itself"], capAdd: ["NET_RAW"] },
  });
};

const containerOf = (service: string): string => `$(docker ps -q --filter name=^covey-${service})`;

async function addressOfContainer(service: string): Promise<string> {
  const format = "{{range .NetworkSettings.Networks}}{{.IPAddress}}{{end}}";
  return (await host("h1").shell(`docker inspect -f '${format}' ${containerOf(service)}`)).trim();
}

interface Way {
  readonly what: string;
  readonly address: string;
  readonly ports: { readonly tcp?: number; readonly udp: number };
  /** The neighbour sends from this address, and so gets no answer. */
  readonly forged?: string;
}

async function ways(): Promise<Way[]> {
  const [h1, h2] = [host("h1").address, host("h2").address];
  const link = (target: string) => ({ address: linkAddress("lab", "h1", target), ports: ownPorts });
  const [near, shop] = [await addressOfContainer("near"), await addressOfContainer("shop")];
  const forging = (container: string, address: string, udp: number) => ({
    address,
    ports: { udp },
    forged: container.replace(/\d+$/, "200"),
  });
  return [
    { what: "link to this node", ...link("near") },
    { what: "link to another node", ...link("far") },
    { what: "published port", address: h1, ports: hostPorts },
    { what: "port 53", address: h1, ports: { udp: ownPorts.udp } },
    { what: "container", address: near, ports: ownPorts },
    { what: "container with aliases", address: shop, ports: ownPorts },
    { what: "another node", address: h2, ports: hostPorts },
    { what: "another node as a container", ...forging(near, h2, hostPorts.udp) },
    { what: "another node as a container with aliases", ...forging(shop, h2, hostPorts.udp) },
    { what: "link as a container", ...forging(near, link("far").address, ownPorts.udp) },
  ];
}

const asNeighbour = (command: string) => host("h3").shell(`docker exec neighbour ${command}`);

/** The datagrams that have arrived at any server. */
async function told(): Promise<string[]> {
  const logs = Object.entries({ near: "h1", shop: "h1", far: "h2" }).map(([service, node]) =>
    host(node).shell(`docker logs ${containerOf(service)}`),
  );
  return (await Promise.all(logs)).join("").match(/(?<=^told: ).*/gm) ?? [];
}

let rounds = 0;

/** Tries each way once. Returns those that have led to a server, such as "container by tcp". */
async function reached(all: readonly Way[]): Promise<string[]> {
  const round = `round ${++rounds}`;
  const found: string[] = [];
  for (const { what, address, ports, forged } of all) {
    const source = forged ?? host("h3").address;
    if (forged) await host("h3").shell(`ip address add ${forged}/32 dev eth0`);
    await host("h3").shell(`ip route replace ${address} via ${host("h1").address} src ${source}`);
    await asNeighbour(`probe tell udp ${address} ${ports.udp} '${round}: ${what} by udp'`);
    if (ports.tcp && (await connects(address, ports.tcp))) found.push(`${what} by tcp`);
    await host("h3").shell(`ip route delete ${address}`);
    if (forged) await host("h3").shell(`ip address delete ${forged}/32 dev eth0`);
  }
  // A task's own datagrams take the same paths. When they have arrived, so have the earlier ones.
  const arrived = await waitFor("a task to reach its links", patience, async () => {
    for (const name of ["near", "far"])
      await host("h1").shell(
        `docker exec ${containerOf("shop")} probe tell udp ${name} 53 '${name} ends ${round}'`,
      );
    const lines = await told();
    return ["near", "far"].every((name) => lines.includes(`${name} ends ${round}`)) && lines;
  });
  const ofRound = arrived.filter((line) => line.startsWith(`${round}: `));
  return [...found, ...ofRound.map((line) => line.slice(`${round}: `.length))].sort();
}

async function connects(address: string, port: number): Promise<boolean> {
  const connect = ["timeout", "2", "bash", "-c", `</dev/tcp/${address}/${port}`];
  return (await host("h3").exec(connect)).code === 0;
}

async function forwardPolicy(policy: string): Promise<void> {
  for (const name of ["h1", "h2"]) await host(name).shell(`iptables -P FORWARD ${policy}`);
}

async function deploy(options: LabClusterOptions): Promise<void> {
  cluster.options = { voters: 1, ...options };
  expectDone(await cluster.deploy(program, ["h3"]));
}

describeWith("Docker", dockerProbe, "a neighbour that routes through a node", () => {
  describeWith("a lab", missingForLab, "on three hosts", () => {
    let all: Way[] = [];

    beforeAll(async () => {
      await buildProbeImage();
      await cluster.up(3, [probeImage]);
      await host("h3").shell(
        `docker run -d --name neighbour --network host ${cluster.image(probeImage)} sleep 9999`,
      );
      // systemd's default accepts a source for which any interface has a route. Without
      // redirects, the neighbour's packets stay on the route that it has chosen.
      await host("h1").shell(
        "sysctl -w net.ipv4.conf.all.rp_filter=2 net.ipv4.conf.all.send_redirects=0 net.ipv4.conf.eth0.send_redirects=0",
      );
      await deploy({ firewall: false });
      all = await ways();
    }, 900_000);
    afterAll(() => cluster.down());

    it("reaches a server by each way while the cluster has no firewall", async () => {
      await forwardPolicy("ACCEPT");
      const expected = all.flatMap(({ what, ports }) =>
        Object.keys(ports).map((protocol) => `${what} by ${protocol}`),
      );
      await waitToPass("each way to be open", patience, async () => {
        expect(await reached(all)).toEqual(expected.sort());
      });
    });

    describe.each([
      { what: "a firewall", options: { firewall: { closeAnyway: true }, encryption: false } },
      { what: "encryption", options: { isStranger: true, encryption: true, network: false } },
    ])("with $what", ({ options }) => {
      beforeAll(async () => {
        await deploy(options);
        for (const name of ["h1", "h2"])
          await waitFor(`the rules of ${name}`, patience, () =>
            host(name).shell(`nft list table inet covey_lab_${name}`),
          );
        if (options.encryption)
          await waitFor("the tunnel", patience, async () => {
            return (await cluster.covey.json("status")).encryption?.state === "encrypted";
          });
      });

      it.each(["ACCEPT", "DROP"])("reaches none under the FORWARD policy %s", async (policy) => {
        await forwardPolicy(policy);
        expect(await reached(all)).toEqual([]);
        expect(await asNeighbour(`probe ask tcp ${host("h1").address} 80`)).toBe("shop h1\n");
      });

      it("gets no answer to a ping of a link, which a task gets", async () => {
        const address = linkAddress("lab", "h1", "far");
        const ping = `busybox ping -c 1 -W 2 ${address}`;
        await host("h3").shell(`ip route replace ${address} via ${host("h1").address}`);
        await host("h1").shell(`docker exec ${containerOf("shop")} ${ping}`);
        await expect(asNeighbour(ping)).rejects.toThrow("100% packet loss");
      });
    });
  });
});
