/** A cluster with a shop in Flask, and one more host on which its owner runs rsyslog or Prometheus. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { type Cluster, Health, type Service } from "@covey/constructs";
import { defaultImageTable } from "../../../constructs/src/systems/default-images";
import { ensureHaproxyImage } from "../../../scripts/images/haproxy-image";
import type { LabHost } from "../../../scripts/lab/lab-host";
import { adviceIn } from "../bad-days/advice";
import { blockOf } from "../guide-blocks";
import { LabCluster, type Program } from "../lab-cluster";
import { standInForImages } from "../stand-in-images";
import type { Outcome } from "../terraform-project";
import { ensureFlaskImage, ensureMonitorImage } from "./images";

export const quietly = (): void => undefined;
export const patience = { deadlineMs: 180_000, everyMs: 1000 };

const priceLists = {
  good: { tea: { EUR: 4 }, mug: { EUR: 9 } },
  bad: { tea: { EUR: 4 }, mug: { USD: 10 } },
};
export type Release = keyof typeof priceLists;

export function addShop(cluster: Cluster, release: Release, instances: number): Service {
  return cluster.addService("shop", {
    image: "shop:7",
    command: ["gunicorn", "--chdir=/app", "--bind=0.0.0.0:8000", "shop:app"],
    files: {
      "/app/shop.py": readFileSync(join(__dirname, "shop.py"), "utf8"),
      "/app/request_ids.py": blockOf("diagnose.md", "add_request_id"),
      "/app/prices.json": JSON.stringify(priceLists[release]),
    },
    instances,
    cpus: 0.5,
    port: 8000,
    health: Health.http("/health"),
  });
}

export class Site extends LabCluster {
  get nodes(): readonly LabHost[] {
    return this.lab.hosts.slice(0, -1);
  }

  get monitor(): LabHost {
    return this.lab.host(`h${this.lab.hosts.length}`);
  }

  /** @param more the local image for each further name that the nodes must know */
  async open(nodes: number, more: Readonly<Record<string, string>> = {}): Promise<void> {
    const images = {
      "shop:7": await ensureFlaskImage(quietly),
      [defaultImageTable.haproxy.image]: await ensureHaproxyImage(quietly),
      ...more,
    };
    const monitor = await ensureMonitorImage(quietly);
    await this.up(nodes + 1, []);
    await standInForImages({ hosts: this.nodes }, images, this.lab.folder);
    await standInForImages({ hosts: [this.monitor] }, { monitor }, this.lab.folder);
  }

  override deploy(program: Program): Promise<Outcome> {
    return super.deploy(program, [this.monitor.name]);
  }

  /** The ids of a service's running tasks. */
  async running(service: string): Promise<string[]> {
    const tasks = await this.covey.json("tasks", service);
    return tasks.filter(({ state }) => state === "TASK_RUNNING").map(({ id }) => id);
  }

  /** Runs a program on the monitor's own network, in a container that has the program's name. */
  async serve(command: string, files: Readonly<Record<string, string>>): Promise<void> {
    const [name] = command.split(" ");
    await this.monitor.shell(`docker create --name ${name} --network host monitor ${command}`);
    for (const [path, text] of Object.entries(files)) {
      await this.monitor.exec(["sh", "-c", 'printf %s "$0" >/tmp/file', text]);
      await this.monitor.shell(`docker cp /tmp/file ${name}:${path}`);
    }
    await this.monitor.shell(`docker start ${name}`);
  }

  /** Types each `covey VERB` that a text names, and returns all their output. */
  async follow(text: string, verb: string): Promise<string> {
    const commands = adviceIn(text).commands.filter((one) => one.startsWith(`covey ${verb} `));
    if (commands.length === 0) throw new Error(`this text names no 'covey ${verb}': ${text}`);
    let output = "";
    for (const command of commands) output += await this.shown(command);
    return output;
  }

  /** Runs a command, and prints the beginning of its output for those who read the test's log. */
  async shown(command: string): Promise<string> {
    const covey = this.covey.with({ text: ({ stdout, stderr }) => stdout + stderr });
    const output = await covey(...command.split(" ").slice(1));
    process.stderr.write(`$ ${command}\n${output.split("\n", 70).join("\n")}\n`);
    return output;
  }

  /** Does the work of the garbage collection, which waits for a day. */
  async removeEndedContainers(): Promise<void> {
    for (const node of this.nodes)
      await node.shell("docker ps -aqf name=^ended-covey- | xargs -r docker rm");
  }
}
