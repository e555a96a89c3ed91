/** The services and jobs of all data systems, for a cluster without nodes or volumes. */
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { App, TerraformStack, Testing } from "cdktf";
import type * as Covey from "../../../constructs/src/index";
import { providerSource, repository } from "../../../scripts/paths";

type Resources = Record<string, Record<string, unknown>>;

export const usersLine = "echo a line of the user";

function declare({ Cluster, Host, File }: typeof Covey, stack: TerraformStack): void {
  const cluster = new Cluster(stack, "prod", { voters: 1, trustedNetwork: true });
  for (const n of [1, 2, 3]) cluster.addNode(`n${n}`, Host.local({ address: `10.207.9.${n}` }));
  cluster.addPostgres("postgres").addDatabase("shop");
  if ("addMariaDb" in Cluster.prototype) cluster.addMariaDb("mariadb").addDatabase("blog");
  if ("addGarage" in Cluster.prototype) cluster.addGarage("garage").addBucket("pictures");
  cluster.addValkey("valkey");
  cluster.addRabbitMQ("rabbitmq");
  cluster.addCeph("ceph").addBucket("files");
  const zookeeper = cluster.addZooKeeper("zookeeper");
  const storage = cluster.addHdfs("hdfs", { zookeeper });
  cluster.addStorm("storm", { zookeeper });
  cluster.addYarn("yarn", { storage });
  cluster.addSpark("spark", { storage });
  const files = { ...storage.clientFiles(), "/mine.sh": File.text(`set -e\n${usersLine}\n`) };
  cluster.addJob("mine", { image: "app:1", files, runOnDeploy: true });
}

/** Terraform's configuration. References to other resources are replaced, as an apply would do. */
export function everySystem(covey: typeof Covey, accessKey: string): Record<string, unknown> {
  const stack = new TerraformStack(new App(), "stack");
  declare(covey, stack);
  const { resource } = JSON.parse(Testing.synth(stack)) as { resource: Record<string, Resources> };
  const resolved = (text: string): string =>
    text.replace(/(?<!\$)\$\{([^{}]*\bcovey_\w+\.[^{}]*)\}/g, (_, reference: string) => {
      const [type = "", id = "", attribute = ""] = reference.split(".");
      const value = resource[type]?.[id]?.[attribute];
      return typeof value === "string" ? resolved(value) : "computed";
    });
  const alone = (all: Resources = {}) =>
    JSON.parse(JSON.stringify(all), (key, value: unknown) => {
      if (["depends_on", "lifecycle"].includes(key)) return undefined;
      if (key === "cluster") return accessKey;
      return typeof value === "string" ? resolved(value) : value;
    }) as Resources;
  return {
    terraform: { required_providers: { covey: { source: providerSource } } },
    resource: {
      covey_service: alone(resource["covey_service"]),
      covey_job: alone(resource["covey_job"]),
    },
  };
}

/** The lines of the systems' programs that are too long to stand elsewhere by chance. */
export function linesOfPrograms(): Set<string> {
  const files = globSync(join(repository, "constructs/src/**/program/**/*.{py,sh,pl,erl,java}"));
  const lines = files.flatMap((file) => readFileSync(file, "utf8").split("\n"));
  return new Set(lines.map((line) => line.trim()).filter((line) => line.length > 40));
}
