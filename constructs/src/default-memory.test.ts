import { App, TerraformStack } from "cdktf";
import { Cluster, Image, Size, type Written } from "./index";

/** The warnings at synth about the services and jobs that `declare` adds. */
function said(declare: (cluster: Cluster) => void): string[] {
  const cluster = new Cluster(new TerraformStack(new App(), "stack"), "prod", { voters: 1 });
  declare(cluster);
  return [...cluster.services, ...cluster.jobs].flatMap(({ node }) => {
    expect(node.validate()).toEqual([]);
    return node.metadata.map(({ data }) => String(data));
  });
}

type Sizes = Written<{ readonly memory?: Size; readonly memoryLimit?: Size }>;
const image = Image.build("./app");

describe.each<[string, string, (cluster: Cluster, sizes: Sizes) => void]>([
  ["a service with a built image", "service 'a'", (c, to) => c.addService("a", { image, ...to })],
  ["a job with a built image", "job 'a'", (c, to) => c.addJob("a", { image, ...to })],
  [
    "a job that runs at a deploy",
    "job 'a'",
    (c, to) => c.addJob("a", { image: "i", runOnDeploy: true, ...to }),
  ],
  [
    "a job before an update",
    "job 'a'",
    (c, to) =>
      c.addService("a", { image: "i", beforeUpdate: c.addJob("a", { image: "i", ...to }) }),
  ],
  [
    "a job that an earlier service names",
    "job 'a'",
    (c, to) => {
      c.addService("web", { image: "i", beforeUpdate: "a" });
      c.addJob("a", { image: "i", ...to });
    },
  ],
])("%s", (_, title, declare) => {
  it("gets a warning without memory", () => {
    expect(said((cluster) => declare(cluster, {}))).toEqual([
      `${title} sets no memory, so it is killed when it uses more than 64 MiB. Add 'memory: "256MiB", memoryLimit: "1GiB"' to its props, or 'memory: "64MiB"' if that is enough`,
    ]);
  });

  it.each<Sizes>([
    { memory: "256MiB", memoryLimit: "1GiB" },
    { memory: "64MiB" },
    { memoryLimit: Size.gibibytes(1) },
  ])("gets none with a size of its own: %#", (sizes) => {
    expect(said((cluster) => declare(cluster, sizes))).toEqual([]);
  });
});

it("other services and jobs, and the parts of systems, get no warning", () => {
  const declare = (cluster: Cluster): void => {
    cluster.addService("proxy", { image: "nginx" });
    cluster.addJob("ping", { image: "curl" });
    cluster.addZooKeeper("zk", { image });
    cluster.addPostgres("db", { image, size: Size.gibibytes(1) }).addDatabase("shop");
  };
  expect(said(declare).filter((one) => one.includes("sets no memory"))).toEqual([]);
});
