import { App, TerraformStack, TerraformVariable, Testing } from "cdktf";
import { Cluster, type ClusterProps, type Ground, Host } from "./index";

type Props = Partial<ClusterProps>;
type Resources = Record<string, Record<string, unknown>>;

const server = Host.ssh("10.0.0.1");
const allow = ["10.1.0.0/16"];

function clusterWith(props: Props, stack = new TerraformStack(new App(), "stack")): Cluster {
  return new Cluster(stack, "prod", { voters: 1, ...props });
}

function first(cluster: Cluster, type: string): Record<string, unknown> {
  const text = Testing.synth(TerraformStack.of(cluster), true);
  const { resource } = JSON.parse(text) as { resource: Record<string, Resources> };
  return Object.values(resource[`covey_${type}`] ?? {})[0] ?? {};
}

function protectionOn(props: Props, host: Host): object {
  const cluster = clusterWith(props);
  cluster.addNode("a", host);
  const { firewall, encryption, network, without, prepare } = first(cluster, "node");
  return { firewall, encryption, network, without, prepare };
}

it.each<[Props, object]>([
  [{}, {}],
  [{ firewall: false }, { without: ["firewall"] }],
  [{ trustedNetwork: true }, { without: ["firewall"] }],
  [{ encryption: false }, { without: ["encryption"] }],
  [{ network: false }, { without: ["network"] }],
  [{ prepare: false }, { prepare: false }],
  [{ firewall: { allow: [], closeAnyway: true } }, { firewall: { close_anyway: true } }],
  [{ network: { isolation: "report" } }, { network: { isolation: "report" } }],
  [
    { trustedNetwork: true, firewall: { allow } },
    { firewall: { allow }, without: ["encryption"] },
  ],
  [
    { trustedNetwork: true, firewall: true, encryption: { mtu: 1300 } },
    { firewall: {}, encryption: { mtu: 1300 } },
  ],
])("with %j tells a server only %j, and leaves the rest to the provider", (props, expected) => {
  expect(protectionOn(props, server)).toEqual(expected);
});

it.each<Props>([{}, { firewall: false }, { trustedNetwork: true }, { prepare: true }])(
  "with %j tells other hosts nothing",
  (props) => {
    for (const host of [Host.local(), Host.docker()]) expect(protectionOn(props, host)).toEqual({});
  },
);

it.each<[Props, string, Props]>([
  [{ firewall: false, encryption: true }, "remove 'firewall: false'", { encryption: true }],
  [{ firewall: false, network: true }, "remove 'firewall: false'", { network: true }],
  [{ encryption: false, network: true }, "remove 'encryption: false'", { network: true }],
  [
    { trustedNetwork: true, encryption: true },
    "remove 'trustedNetwork'",
    { firewall: { allow }, encryption: true },
  ],
  [
    { trustedNetwork: true, firewall: true, network: true },
    "set 'encryption: true'",
    { trustedNetwork: true, firewall: true, network: true, encryption: true },
  ],
])("refuses %j, and its advice helps", (props, advice, mended) => {
  expect(() => protectionOn(props, server)).toThrow(advice);
  expect(protectionOn(mended, server)).not.toHaveProperty("without", expect.anything());
});

it.each(["firewall", "encryption"])("refuses a late %s", (part) => {
  const stack = new TerraformStack(new App(), "stack");
  const late = new TerraformVariable(stack, "on", { type: "bool" }).booleanValue;
  expect(() => clusterWith({ [part]: late }, stack)).toThrow(`${part} is known only at the deploy`);
});

describe.each(["before", "after"])("with nodes that are added %s the rest", (when) => {
  function program(props: Props, hosts: Host[], rest: (cluster: Cluster) => unknown): Cluster {
    const cluster = clusterWith(props);
    if (when === "before") cluster.addNodes("node", hosts);
    rest(cluster);
    if (when === "after") cluster.addNodes("node", hosts);
    return cluster;
  }
  const web = (cluster: Cluster) => cluster.addService("web", { image: "web" });
  const hdfs = (cluster: Cluster) => cluster.requireFirewall("HDFS 'data'");

  it.each<[Props, Host, string]>([
    [{}, server, "cluster"],
    [{ firewall: { allow } }, server, "cluster"],
    [{ network: false }, server, "bridge"],
    [{ encryption: false }, server, "bridge"],
    [{ trustedNetwork: true }, server, "bridge"],
    [{}, Host.local(), "bridge"],
    [{}, Host.docker(), "bridge"],
  ])("puts a service on the network that its nodes have (%j, case %#)", (props, host, network) => {
    expect(first(program(props, [host], web), "service")["network"]).toBe(network);
  });

  it("links to a service without ports only on the network", () => {
    const linked = (host: Host) => () =>
      first(
        program({}, [host], (cluster) => web(cluster).link),
        "service",
      );
    expect(linked(server)).not.toThrow();
    expect(linked(Host.local())).toThrow("this one has none");
  });

  it("runs a system without passwords behind a firewall, or in a trusted network", () => {
    expect(() => program({}, [server], hdfs)).not.toThrow();
    expect(() => program({ trustedNetwork: true }, [Host.local()], hdfs)).not.toThrow();
    expect(() => program({}, [Host.local()], hdfs)).toThrow(
      /HDFS 'data' has no passwords.*Host.ssh.*'trustedNetwork: true'/,
    );
    expect(() => program({ firewall: false }, [server], hdfs)).toThrow("remove 'firewall: false'");
  });

  it("refuses a network on a host that has no tunnel", () => {
    expect(() => program({ network: true }, [Host.local()], web)).toThrow("remove 'network'");
  });

  it("mixes servers with other hosts only if the program gives up the firewall", () => {
    for (const hosts of [
      [server, Host.local()],
      [Host.docker(), server],
    ]) {
      expect(() => program({}, hosts, web)).toThrow("set 'firewall: false'");
      expect(() => program({ encryption: false }, hosts, web)).toThrow("set 'firewall: false'");
      expect(first(program({ firewall: false }, hosts, web), "cluster")["mesh"]).toBe("lan");
    }
  });

  it("leaves the timing to the nodes of one kind, unless the program names it", () => {
    expect(first(program({}, [server], web), "cluster")).not.toHaveProperty("mesh");
    expect(first(program({ mesh: "wan" }, [server], web), "cluster")["mesh"]).toBe("wan");
  });
});

it("a system's own reason for a firewall is in the error, also in a scope", () => {
  class Open {
    constructor(readonly ground: Ground) {}
  }
  const cluster = clusterWith({});
  cluster.addNode("a", Host.local());
  for (const on of [cluster, cluster.scope("staging")]) {
    const { ground } = on.addSystem(Open, "bus", {});
    expect(() => ground.requireFirewall("NATS", "has a console")).toThrow("NATS has a console, so");
  }
});
