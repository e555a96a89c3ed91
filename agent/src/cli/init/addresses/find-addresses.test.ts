import * as fc from "fast-check";
import { ProjectFolder } from "../../../../test/benches/project-folder";
import { someOf } from "../../../../test/share";
import { parseDescription } from "./answers";

/** `DEVICE CIDR [NETWORK]`. Other machines reach an address if they are in its network too. */
type Server = readonly string[];

const publicOf = (index: number): string => `203.0.113.${index + 1}`;
const three = (of: (n: number) => Server): Server[] => [1, 2, 3].map(of);
const aws = three((n) => [`ens5 172.31.${n * 16}.9/20 vpc`, "docker0 172.17.0.1/16"]);

function cloud(servers: readonly Server[], folder = new ProjectFolder()): ProjectFolder {
  const all = servers.flatMap((server, owner) =>
    server.map((line) => {
      const [device, address, prefix, network = `own${owner}`] = line.split(/[ /]/);
      return { owner, device, address, prefix, network };
    }),
  );
  folder.login = (words) => {
    const [host, , , ...targets] = words.slice(words.indexOf("sh") - 1);
    const own = all.filter(({ owner }) => publicOf(owner) === host);
    const near = all.filter(({ network }) => own.some((one) => one.network === network));
    const lines =
      targets.length === 0
        ? own.map((one) => `2: ${one.device}    inet ${one.address}/${one.prefix} scope global`)
        : near
            .filter(({ address }) => targets.includes(`${address}:22`))
            .map(({ address, owner }) => `${address} ssh-ed25519 key${owner}`);
    return Promise.resolve({ stdout: ["Welcome!", ...lines].join("\n"), stderr: "" });
  };
  return folder;
}

function addressesIn(folder: ProjectFolder): string {
  const hosts = folder.text("main.ts").match(/Host\.ssh.*/g) ?? [];
  return hosts.map((line) => line.match(/\d+\.[\d.]+/g)?.at(-1)).join(" ");
}

const hosts = [0, 1, 2].map(publicOf);
const shared = /reach each other in a private network/;

test.each<[string, Server[], string, RegExp]>([
  ["AWS, with a subnet for each zone", aws, "172.31.16.9 172.31.32.9 172.31.48.9", shared],
  [
    "Hetzner, with /32",
    three((n) => [`eth0 203.0.113.${n}/32`, `enp7s0 10.0.0.${n}/32 net`]),
    "10.0.0.1 10.0.0.2 10.0.0.3",
    shared,
  ],
  [
    "DigitalOcean, even if its anchor addresses answer",
    three((n) => [`eth0 203.0.113.${n}/20`, `eth0 10.19.0.${n}/16 a`, `eth1 10.114.0.${n}/20 b`]),
    "10.114.0.1 10.114.0.2 10.114.0.3",
    shared,
  ],
  [
    "VirtualBox, where all have one address",
    three((n) => ["eth0 10.0.2.15/24", `eth1 192.168.56.${n}/24 net`]),
    "192.168.56.1 192.168.56.2 192.168.56.3",
    shared,
  ],
  [
    "two networks in different order",
    [
      ["eth0 10.1.0.1/24 a", "eth1 10.2.0.1/24 b"],
      ["eth0 10.2.0.2/24 b", "eth1 10.1.0.2/24 a"],
    ],
    "10.1.0.1 10.1.0.2",
    shared,
  ],
  [
    "homes that only a VPN joins",
    three((n) => [`eth0 192.168.1.${n}/24`, `tailscale0 100.64.0.${n}/32 vpn`]),
    "100.64.0.1 100.64.0.2 100.64.0.3",
    shared,
  ],
  [
    "public servers with a VPN and routed bridges",
    three((n) => [`eth0 203.0.113.${n}/24`, `wg0 10.8.0.${n}/24 a`, `docker0 172.17.${n}.1/24 b`]),
    hosts.join(" "),
    /Next/,
  ],
  [
    "unconnected networks with the same numbers",
    three((n) => [`eth0 203.0.113.${n}/24`, `eth1 10.0.0.${n}/24 ${n === 3 ? "b" : "a"}`]),
    hosts.join(" "),
    /use their public addresses, because .* at 10\.0\.0\.1, /,
  ],
  [
    "NAT with a firewall between the machines",
    three((n) => [`docker0 172.17.${n}.1/24`, `ens5 172.31.0.${n}/20`]),
    "172.31.0.1 172.31.0.2 172.31.0.3",
    /warning: .* allow all traffic between them/,
  ],
  ["one machine behind NAT", aws.slice(0, 1), "172.31.16.9", /is behind NAT/],
])("%s", async (_, servers, addresses, remark) => {
  const folder = cloud(servers);
  const { out } = await folder.init(...hosts.slice(0, servers.length));
  expect(addressesIn(folder)).toBe(addresses);
  expect(out).toMatch(remark);
  expect(out).not.toContain("The console will be at");
});

test("a stranger that answers at a machine's private address proves nothing", async () => {
  const folder = cloud([
    ["eth0 203.0.113.1/24", "eth1 10.0.0.1/24 a"],
    ["eth0 203.0.113.2/24", "eth1 10.0.0.2/24 b"],
    ["eth0 10.0.0.2/24 a", "eth1 10.0.0.1/24 b"],
  ]);
  await folder.init(...hosts.slice(0, 2));
  expect(addressesIn(folder)).toBe("203.0.113.1 203.0.113.2");
});

test("the network that all share is found among networks that only some share", async () => {
  const server = fc.tuple(fc.shuffledSubarray([1, 2, 3]), fc.nat(3));
  const servers = fc.array(server, { minLength: 2, maxLength: 10 });
  await fc.assert(
    fc.property(servers, async (all) => {
      const networks = all.map(([some, at]) => some.toSpliced(at, 0, 9));
      const folder = cloud(
        networks.map((own, n) => own.map((net) => `eth${net} 10.${net}.0.${n + 1}/32 ${net}`)),
      );
      await folder.init(...all.map((_, index) => publicOf(index)));
      expect(new Set(addressesIn(folder).match(/\b10\.\d\./g)).size).toBe(1);
    }),
    { seed: 71, numRuns: someOf(500) },
  );
});

test("only addresses and numbers of an answer can reach the next machine's shell", async () => {
  await fc.assert(
    fc.property(fc.string(), (text) => {
      const said = `connection a 1 b 22${text}\n2: eth0 inet 10.0.0.1${text}\n3: eth1 inet 10.0.1.1/8`;
      const { addresses, sshPort } = parseDescription(said);
      const targets = addresses.map(({ address }) => `${address}:${sshPort}`);
      expect(targets.join("")).toMatch(/^[\d.:]+$/);
    }),
    { seed: 71, numRuns: someOf(500) },
  );
});

describe("a machine that does not answer", () => {
  const unknown = "Host key verification failed.\r\n";
  const changed = `REMOTE HOST IDENTIFICATION HAS CHANGED!\r\n${unknown}`;

  function failing(stderr: string): ProjectFolder {
    const folder = cloud(aws);
    const { login } = folder;
    folder.login = (words, options) =>
      options.asks ? login(words, options) : Promise.resolve({ stdout: "", stderr });
    return folder;
  }

  test.each([
    [unknown, /host key is unknown\. Run 'ssh 203\.0\.113\.1' .*--accept-new-host-keys/],
    [changed, /host key has changed/],
  ])("with %j stops the command before it writes or installs", async (stderr, why) => {
    const folder = failing(stderr);
    const { code, out, error } = await folder.init(...hosts);
    expect([code, error]).toEqual([2, expect.stringMatching(why)]);
    expect(out).not.toMatch(/Next|install/);
    expect(folder.text("main.ts")).toBeFalsy();
  });

  test.each([
    ["root@x: Permission denied (publickey).", /refused the login.*ssh-add/],
    ["no answer within 20 s", /addresses: no answer within 20 s\. Try 'ssh/],
  ])("with %j is written as it was named, with what is open", async (stderr, why) => {
    const folder = failing(stderr);
    expect((await folder.init(...hosts)).out).toMatch(why);
    expect(folder.text("main.ts")).toContain('Host.ssh("root@203.0.113.1"), // Not checked');
  });

  test("gets its address from a second run, and is not added twice", async () => {
    const folder = failing("no answer within 20 s");
    await folder.init(...hosts);
    const { out } = await cloud(aws, folder).init(...hosts);
    expect(out).toContain(
      'addresses:\n\n  Host.ssh("root@203.0.113.1", { address: "172.31.16.9" })',
    );
    expect(out).not.toContain("add them");
  });

  test("is confirmed on a terminal only if its key is new", async () => {
    const [fresh, known] = [failing(unknown), failing(changed)];
    fresh.isInteractive = known.isInteractive = true;
    await fresh.init("203.0.113.1");
    expect(addressesIn(fresh)).toBe("172.31.16.9");
    expect((await known.init("203.0.113.1")).error).toContain("host key has changed");
  });
});
