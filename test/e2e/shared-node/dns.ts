/**
 * Services found by their bare name in each kind of container network, and a service that uses UDP.
 */
import { createSocket } from "node:dgram";
import { once } from "node:events";
import { Resolver } from "node:dns/promises";
import { attempt, run } from "../../../scripts/command";
import { waitFor } from "../../../scripts/wait";
import { expectDone } from "../terraform-project";
import { place, project, setResources } from "./node";

const { address } = place;
const ownNetwork = "covey-dns-own";

/** Waits until the name resolves by resolv.conf's search domain. */
const sayAddress = "until busybox ping -c 1 -W 1 web; do sleep 0.2; done; sleep 3600";

function asking(name: string, where: Record<string, unknown>): Record<string, unknown> {
  const command = ["sh", "-c", sayAddress];
  const container = { cap_add: ["NET_RAW"], ...(where["container"] as object | undefined) };
  return place.service({ name, command, ports: null, health: null, ...where, container });
}

/** A program that answers datagrams and accepts connections on the same port. */
const answerDatagrams = `
  $udp = IO::Socket::INET->new(Proto => "udp", LocalPort => 53) or die;
  $tcp = IO::Socket::INET->new(LocalPort => 53, Listen => 9) or die;
  for (;;) {
    for (IO::Select->new($udp, $tcp)->can_read) {
      if ($_ == $tcp) { push @held, $tcp->accept; shift @held if @held > 9 }
      else { $udp->recv($said, 512); $udp->send("heard $said") }
    }
  }`;

/** Uses the machine's Perl, because the image has none. */
const echo = place.service({
  name: "echo",
  command: ["/usr/bin/perl", "-MIO::Socket::INET", "-MIO::Select", "-e", answerDatagrams],
  container: {
    volumes: ["/usr", "/lib", "/lib64"].map((path) => ({
      source: path,
      target: path,
      read_only: true,
    })),
  },
  ports: [
    { name: "dns", container_port: 53, host_port: 31053, protocol: "udp" },
    { name: "dns-tcp", container_port: 53, host_port: 31053 },
  ],
  health: { tcp: true, port: "dns-tcp" },
  tags: ["udp"],
});

/** Sends the word until an answer comes, because datagrams may be lost. */
async function answerTo(word: string, port: number): Promise<string> {
  const socket = createSocket("udp4");
  try {
    return await waitFor({ what: "an answer by UDP", deadlineMs: 30_000 }, async () => {
      socket.send(word, port, address);
      const signal = AbortSignal.timeout(1000);
      const [message] = (await once(socket, "message", { signal })) as [Buffer];
      return message.toString();
    });
  } finally {
    socket.close();
  }
}

// This runs after the cluster is destroyed, when no container is in the network.
afterAll(() => attempt("docker", ["network", "rm", ownNetwork]));

describe("DNS", () => {
  beforeAll(async () => {
    await run("docker", ["network", "create", ownNetwork]);
    setResources("dns", {
      covey_service: {
        web: place.service(),
        usual: asking("usual", {}),
        host: asking("host", { network: "host" }),
        own: asking("own", { container: { network: ownNetwork } }),
        named: asking("named", {
          command: ["sleep", "1d"],
          links: { site: "web" },
          container: { aliases: ["me"] },
        }),
        echo,
      },
    });
    expectDone(await project.apply());
  });
  afterAll(() => setResources("dns", {}));

  it("finds a service by its name from containers in the node's network, in the host's network and in their own network", async () => {
    for (const name of ["usual", "host", "own"]) {
      const filters = [
        "--filter",
        `label=covey.cluster=${place.name}`,
        "--filter",
        `name=covey-${name}.`,
      ];
      const id = await run("docker", ["ps", "-q", ...filters]);
      const found = await run("docker", ["exec", id.trim(), "busybox", "ping", "-c", "1", "web"]);
      expect(`${name}: ${found}`).toContain(`${name}: PING web (${address})`);
      // The node's own resolvers decide whether this name exists, but they must not refuse the
      // question.
      const outside = ["busybox", "nslookup", "outside.example", address];
      const said = await attempt("docker", ["exec", id.trim(), ...outside]);
      expect(`${name}: ${said.stdout}${said.stderr}`).toMatch(/outside\.example/);
      expect(`${name}: ${said.stdout}${said.stderr}`).not.toContain("REFUSED");
    }
  }, 60_000);

  it("answers the links and aliases of a container", async () => {
    const filters = ["-f", `label=covey.cluster=${place.name}`, "-f", "name=covey-named."];
    const id = (await run("docker", ["ps", "-q", ...filters])).trim();
    const ask = (name: string) => run("docker", ["exec", id, "busybox", "nslookup", name]);
    expect(await ask("site")).toMatch(/Address: 2[45]\d\./);
    expect(await ask("me")).toContain(`Address: ${address.slice(0, -1)}`);
  }, 60_000);

  it("has the port of a service that speaks UDP, which answers there beside TCP on the same port", async () => {
    const resolver = new Resolver();
    resolver.setServers([address]);
    for (const name of ["echo.service.consul", "_echo._udp.service.consul"])
      expect(await resolver.resolveSrv(name)).toMatchObject([{ port: 31053 }]);
    expect(await answerTo("word", 31053)).toBe("heard word");
  }, 60_000);
});
