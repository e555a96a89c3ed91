/** The project of `covey-deploy.long.test.ts`. `wish.json` in the project says how far it has grown. */
import { readFileSync } from "node:fs";
import { Cluster, Constraint, Host, Image, secretVariable } from "@covey/constructs";
import { App, TerraformStack } from "cdktf";
import { demoImage, haproxyImage } from "../../scripts/paths";

export interface Wish {
  readonly instances?: number;
  readonly cacheMemory?: string;
  /** A service can run only on one node. */
  readonly withPinned?: boolean;
  readonly isBroken?: boolean;
  readonly withStore?: boolean;
}

const wish = JSON.parse(readFileSync("wish.json", "utf8")) as Wish;
const app = new App();
const stack = new TerraformStack(app, "front");
const cluster = new Cluster(stack, "front", { voters: 3 });
cluster.addNodes(
  "node",
  [1, 2, 3].map((number) => Host.local({ address: `10.214.${68 + number}.1` })),
);
const small = { cpus: 0.1, memory: "32MiB", port: 80 };
cluster.addService("cache", {
  ...small,
  image: demoImage,
  exclusive: true,
  survives: false,
  memory: wish.cacheMemory ?? "32MiB",
});
const web = cluster.addService("web", {
  ...small,
  image: Image.build("./app"),
  instances: wish.instances ?? 2,
  env: { CACHE: "cache.service.consul" },
  secretEnv: { KEY: secretVariable(stack, "key") },
  ...(wish.isBroken && { command: ["sh", "-c", "echo no-such-table; exit 1"] }),
});
cluster.addLoadBalancer("door", { image: haproxyImage, listeners: [{ port: 8097, service: web }] });
if (wish.withPinned)
  cluster.addService("pinned", {
    ...small,
    image: demoImage,
    constraints: [Constraint.cluster("node", "node-2")],
  });
if (wish.withStore) {
  const data = cluster.addVolume("data", { size: "64MiB", onDestroy: "delete", deleteAfter: "0s" });
  cluster.addService("store", { ...small, image: demoImage, volumes: [data.at("/data")] });
}
app.synth();
