import { createHash } from "node:crypto";
import { TerraformVariable, type TerraformStack } from "cdktf";
import { running, synthesized, type Resource } from "../../../test/synthesized";
import { Size } from "../../index";
import type { Storm, StormProps, TopologyProps } from "../../index";

const clicks: TopologyProps = { jar: "/opt/clicks.jar", mainClass: "org.example.Clicks" };

function withStorm(
  props: Partial<StormProps>,
  declare: (storm: Storm, stack: TerraformStack) => unknown = () => undefined,
) {
  const find = synthesized(
    (cluster, stack) => {
      const zookeeper = cluster.addZooKeeper("zk");
      declare(cluster.addStorm("storm", { zookeeper, ...props }), stack);
    },
    { voters: 1, firewall: true },
  );
  return (name: string) => find("service", name);
}

function topology(props: Partial<TopologyProps>): Resource {
  const find = withStorm({}, (storm) => storm.addTopology("clicks", { ...clicks, ...props }));
  return find("storm-clicks");
}

describe("Storm", () => {
  it("has two nimbuses after ZooKeeper, and updates the leader last", () => {
    const nimbuses = withStorm({})("storm");
    expect(nimbuses).toMatchObject({ instances: 2, shared_ports: [6627], last: "leader" });
    expect(nimbuses.depends_on).toContainEqual(expect.stringContaining("service-zk_"));
  });

  it("gives a supervisor a port for each worker that its memory has room for", () => {
    const props = { memory: Size.gibibytes(4), workerMemory: Size.gibibytes(1) };
    const { ports, env } = withStorm(props)("storm-supervisor");
    const names = ["thrift", "slot-0", "slot-1", "slot-2"];
    expect(ports).toMatchObject(names.map((name) => ({ name })));
    expect(env["WORKER_HEAP_MIB"]).toBe("624");
  });

  it("restarts no supervisor and no topology when it grows", () => {
    const declare = (storm: Storm) => storm.addTopology("clicks", clicks);
    const [small, large] = [
      withStorm({}, declare),
      withStorm({ nimbuses: 3, supervisors: 5 }, declare),
    ];
    expect(large("storm-supervisor")).toEqual({ ...small("storm-supervisor"), instances: 5 });
    expect(large("storm-clicks")).toEqual(small("storm-clicks"));
  });

  it("has a web page only with its UI, whose password is a secret", () => {
    expect(() => withStorm({}, (storm) => storm.webPage)).toThrow("set ui: true");
    const find = withStorm({ ui: true, webPassword: "open" }, (storm) =>
      expect(storm.webPage).toBe("storm-ui"),
    );
    expect(find("storm-ui").secrets).toEqual({ "storm-web-password": "open" });
  });

  it("is refused in a cluster that is open to strangers", () => {
    expect(() =>
      synthesized((cluster) => cluster.addStorm("s", { zookeeper: cluster.addZooKeeper("zk") })),
    ).toThrow(/Storm 's'.*firewall/);
  });

  it.each<[object, string]>([
    [{ zookeeper: undefined }, "zookeeper is missing"],
    [{ nimbuses: 0 }, "nimbuses is 0, must be a whole number from 1 to 5"],
    [
      { supervisors: "all" },
      `supervisors is 'all', must be a number, { min, max } or "everywhere"`,
    ],
    [{ memory: Size.gibibytes(1) }, "memory is 1024 MiB, must be 1152 MiB or more"],
    [{ memory: Size.gibibytes(32) }, "room for 42 workers, but a supervisor has at most 31 slots"],
    [{ workerMemory: Size.mebibytes(256) }, "workerMemory is 256 MiB, must be 384 MiB or more"],
    [{ nimbusMemory: Size.mebibytes(256) }, "nimbusMemory is 256 MiB, must be 512 MiB or more"],
    [{ conf: { "supervisor.slots.ports": [1] } }, "which Covey sets; set memory and workerMemory"],
    [{ webPassword: "" }, "webPassword is empty"],
  ])("refuses %j", (props, message) => {
    expect(() => withStorm(props)).toThrow(message);
  });

  it.each([
    [1, []],
    [2, [expect.stringContaining("nimbuses is 2, and each needs a node of its own")]],
  ])("checks at synth whether %i nimbuses fit on one node", (nimbuses, expected) => {
    let errors: string[] | undefined;
    withStorm({ nimbuses }, (storm) => (errors = storm.nimbuses.node.validate()));
    expect(errors).toEqual(expected);
  });

  it("synthesizes what is pinned here: a change restarts containers, and needs a changeset", () => {
    const find = withStorm({ ui: true }, (storm) => storm.addTopology("clicks", clicks));
    const digests = ["", "-supervisor", "-keeper", "-ui", "-clicks"].map((part) => {
      const hash = createHash("sha256").update(JSON.stringify(running(find(`storm${part}`))));
      return `storm${part} ${hash.digest("hex").slice(0, 12)}`;
    });
    expect(digests).toEqual([
      "storm c0dd688e2997",
      "storm-supervisor b039a5b5a2d9",
      "storm-keeper e38b876920c5",
      "storm-ui f1765dffbef1",
      "storm-clicks a44dc7ce4cb1",
    ]);
  });
});

describe("a topology", () => {
  it("is on the keeper's list before it is submitted", () => {
    const find = withStorm({}, (storm) => {
      for (const name of ["views", "clicks"]) storm.addTopology(name, clicks);
    });
    expect(find("storm-keeper")).toMatchObject({ env: { TOPOLOGIES: "clicks views" } });
    expect(find("storm-clicks").depends_on).toContainEqual(expect.stringContaining("storm-keeper"));
    expect(withStorm({})("storm-keeper").env["TOPOLOGIES"]).toBe("");
  });

  it("downloads its jar, and passes its arguments and settings unchanged", () => {
    const jar = { url: "https://example.com/t.jar", sha256: "a".repeat(64) };
    const conf = { "a.text": 'it\'s "ü"\n\\', "a.list": [1, { b: null }] };
    const { artifacts, command, env } = topology({ jar, conf, workers: 2, args: ["a b", "-c"] });
    expect(artifacts).toEqual([{ ...jar, path: env["TOPOLOGY_JAR"] }]);
    expect(command).toEqual(["a b", "-c"]);
    expect(JSON.parse(env["TOPOLOGY_SETTINGS"] ?? "")).toEqual({ ...conf, "topology.workers": 2 });
  });

  it("names the inputs whose change replaces it", () => {
    const props = { env: { A: "1" }, secrets: { key: "k" }, files: { "/f": "t" }, revision: "7" };
    const inputs = { env: ["A"], paths: ["/f", "/run/secrets/key"], revision: "7" };
    expect(JSON.parse(topology(props).env["TOPOLOGY_INPUTS"] ?? "")).toEqual(inputs);
  });

  it("lets Terraform encode settings that are known only later", () => {
    const find = withStorm({}, (storm, stack) => {
      const { stringValue, numberValue } = new TerraformVariable(stack, "v", {});
      storm.addTopology("clicks", { ...clicks, conf: { a: stringValue }, workers: numberValue });
    });
    expect(find("storm-clicks").env["TOPOLOGY_SETTINGS"]).toBe(
      '{"a":${jsonencode(var.v)},"topology.workers":${jsonencode(var.v)}}',
    );
  });

  it.each<[string, Partial<TopologyProps>, string]>([
    ["keeper", {}, "the service 'storm-keeper' belongs to another part"],
    ["first", {}, "cannot be named 'first'"],
    ["Click.s", {}, "write it out with a-z, 0-9"],
    ["t", { workers: 4 }, "need 5 workers, but 2 supervisors have 2 slots each"],
    ["t", { workers: 0 }, "workers is 0, must be a whole number, 1 or more"],
    ["t", { jar: "https://example.com/t.jar" }, "for a download, write jar: { url, sha256 }"],
    ["t", { mainClass: "-jar" }, "must be the name of a class"],
    ["t", { conf: { "topology.workers": 2 } }, "set workers of addTopology"],
  ])("'%s' with %j is refused", (name, props, message) => {
    const declare = (storm: Storm): void => {
      storm.addTopology("first", clicks);
      storm.addTopology(name, { ...clicks, ...props });
    };
    expect(() => withStorm({}, declare)).toThrow(message);
  });
});
