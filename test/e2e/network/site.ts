import { join } from "node:path";
import type { ClusterProps, ServiceProps } from "@covey/constructs";
import type { TaskView } from "../../../agent/src/contract/index";
import { upgradeDocker } from "../../../scripts/lab/docker-upgrade";
import { waitToPass } from "../../../scripts/wait";
import { installOnHosts } from "../host-packages";
import { LabCluster, type Program } from "../lab-cluster";
import { buildGoImage } from "../links/probe-image";
import { expectDone } from "../terraform-project";

export const hosts = ["h1", "h2", "h3"];
export const patience = { deadlineMs: 180_000, everyMs: 1000 };
/** `api` declares only the first. The last is one that bypasses the tunnel between hosts. */
export const ports = { declared: 7000, undeclared: 7001, bypassing: 8300 };
export const hostedPort = 31_100;
const jobsOfEachKind = 100;

const talkImage = "covey-talk:1";
const containerOf = (service: string): string =>
  `$(docker ps -q --filter 'name=^covey-${service}\\.' | head -1)`;

/**
 * Three voters with strict reverse-path filtering, whose Dockers drop forwarded packets by default.
 * h1 has Docker 20.10, h2 the current one, and h3 has ufw.
 */
export class Site extends LabCluster {
  /** Further props of services, by name. */
  more: Record<string, Partial<ServiceProps>> = {};

  async start(): Promise<void> {
    await buildGoImage(talkImage, join(__dirname, "talk.go"));
    await this.up(3, [talkImage]);
    await upgradeDocker(this.lab, "h2");
    await installOnHosts("ufw", [this.lab.host("h3")]);
    await this.on("h3", "ufw allow 22/tcp; ufw logging off");
    for (const name of hosts) await this.makeStrict(name);
    this.project.deadlineMs = 600_000;
    await this.change(false);
  }

  /** A host of the lab loses all of this when it boots. */
  async makeStrict(name: string): Promise<void> {
    if (name === "h3") await this.on(name, "ufw --force enable");
    const filter = "for one in /proc/sys/net/ipv4/conf/*/rp_filter; do echo 1 >$one; done";
    // Docker omits this from version 27.3 on. A link on the host's network needs the route.
    const bridges = "echo 0 >/proc/sys/net/bridge/bridge-nf-call-iptables";
    const route = `ip route replace default via ${this.lab.plan.registry}`;
    await this.on(name, `${filter}; ${bridges}; ${route}; iptables -P FORWARD DROP`);
  }

  edit(network: ClusterProps["network"]): void {
    this.options = { ...this.options, network };
    this.write(this.#program);
  }

  async change(network: ClusterProps["network"]): Promise<void> {
    this.edit(network);
    expectDone(await this.project.apply());
  }

  on(name: string, script: string): Promise<string> {
    return this.lab.host(name).shell(script);
  }

  async onEach(script: string): Promise<string> {
    return (await Promise.all(hosts.map((name) => this.on(name, script)))).join("");
  }

  /** The lines that `talk` prints in the instance of a service on that host. */
  async talk(name: string, service: string, words: string): Promise<string[]> {
    const said = await this.on(name, `docker exec ${containerOf(service)} talk ${words}`);
    return said.trim().split("\n");
  }

  async inBackground(name: string, service: string, script: string): Promise<void> {
    await this.on(name, `docker exec -d ${containerOf(service)} sh -c '${script}'`);
  }

  read(name: string, service: string, file: string): Promise<string> {
    return this.on(name, `docker exec ${containerOf(service)} cat ${file}`);
  }

  async taskOn(name: string, service: string): Promise<TaskView> {
    const tasks = await this.covey.json("tasks", service);
    const task = tasks.find(({ node, state }) => node === name && state === "TASK_RUNNING");
    if (!task) throw new Error(`'${service}' has no instance on ${name}`);
    return task;
  }

  async addressOf(name: string, service: string): Promise<string> {
    return (await this.taskOn(name, service)).networkAddress ?? "none";
  }

  /** The failed requests of all clients that ever watched `api`. Ended containers keep their logs. */
  failures(): Promise<string> {
    const watchers =
      "--filter name=covey-client --filter name=covey-legacy --filter name=covey-hosted";
    const logs = `for id in $(docker ps -aq ${watchers}); do docker logs $id 2>&1 | sed "s/^/$(hostname) $id /"; done`;
    return this.onEach(`${logs} | grep -v ' api h' || true`);
  }

  async problems(): Promise<string> {
    const all = await this.covey.json("problems");
    return all.map(({ name, cause, message }) => `${name} ${cause}: ${message}\n`).join("");
  }

  /** Waits until the client on each host has reached each instance of `api` at an undeclared port. */
  async carriesAllPorts(): Promise<void> {
    for (const name of hosts)
      await waitToPass(`the client on ${name}`, patience, async () => {
        const answers = await this.talk(name, "client", `ask tcp api ${ports.undeclared} 40`);
        const from = await this.addressOf(name, "client");
        expect([...new Set(answers)].sort()).toEqual(hosts.map((to) => `api ${to} ${from}`));
      });
  }

  readonly #program: Program = (on, { Constraint, Health, Size }) => {
    const small = { image: this.image(talkImage), memory: Size.mebibytes(48), killGraceMs: 0 };
    const at = (node: string) => ({ constraints: [Constraint.cluster("node", node)] });
    const add = (name: string, props: Partial<ServiceProps>) =>
      on.addService(name, {
        ...small,
        command: ["talk", "serve", "7100"],
        ...props,
        ...this.more[name],
      });
    const api = add("api", {
      everywhere: true,
      command: ["talk", "serve", ...Object.values(ports).map(String)],
      port: ports.declared,
      health: Health.tcp(),
    });
    const watching = (port: number) => ({
      command: ["sh", "-c", `talk serve ${port} & talk watch tcp api ${ports.declared}`],
      links: { api },
    });
    const hosted = add("hosted", {
      ...watching(hostedPort),
      ...at("h1"),
      network: "host",
      ports: [{ name: "main", port: hostedPort }],
    });
    const links = { api, hosted, self: "client" };
    add("client", { ...watching(7100), everywhere: true, links });
    add("legacy", { ...watching(7100), ...at("h2"), network: "bridge" });
    add("stranger", { everywhere: true });
    add("early", at("h1"));
    add("free", { ...at("h1"), isolated: false });
    const job = { ...small, cpus: 0.5, parallel: jobsOfEachKind };
    const expecting = (word: string) => ["sh", "-c", `talk expect ${word} $TO ${ports.undeclared}`];
    on.addJob("linked", { ...job, command: expecting("api"), links: { api } });
    on.addJob("unlinked", { ...job, command: expecting("refused") });
  };
}
