import { spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { ensureHaproxyImage } from "../../../scripts/images/haproxy-image";
import { ensureOldPostgresImage } from "../../../scripts/images/postgres-image";
import { demoImage } from "../../../scripts/paths";
import { waitFor, waitToPass } from "../../../scripts/wait";
import { LabCluster, type LabClusterOptions, type Program } from "../lab-cluster";
import { standInForImages } from "../stand-in-images";
import { expectDone } from "../terraform-project";

export const voters = ["h1", "h2", "h3"];
export const webPort = 31_100;
export const patience = { deadlineMs: 180_000, everyMs: 2500 };
const read = (name: string): string => readFileSync(join(__dirname, name), "utf8");
const containerOf = (service: string): string => `$(docker ps -q --filter name=^covey-${service})`;

/** Four hosts with MTU 1450 and strict reverse-path filtering, whose tasks send known text all the time. */
export class Site extends LabCluster {
  nodes = voters;
  /** The ids of the rows that the database has confirmed. */
  readonly confirmed: string[] = [];
  stopWriter = (): Promise<unknown> => Promise.resolve();

  async start(): Promise<void> {
    const quiet = (): void => undefined;
    const images = {
      "postgres:1": await ensureOldPostgresImage(quiet),
      "haproxy:1": await ensureHaproxyImage(quiet),
    };
    await this.up(4, []);
    await standInForImages(this.lab, images, this.lab.folder);
    for (const { name } of this.lab.hosts) await this.makeStrict(name);
    // A link on the host's network needs it.
    await this.on("h1", `ip route add default via ${this.lab.plan.registry}`);
    this.project.deadlineMs = 500_000;
    await this.change({});
    // The server makes this text, so only its replication carries it.
    const table = "rows (id uuid, note text default 'known-' || 'text-replication')";
    await waitToPass("the table", patience, () => this.sql(`create table if not exists ${table}`));
    this.#startWriter();
  }

  async makeStrict(name: string): Promise<void> {
    this.lab.lan.network.run("ip", "link", "set", name, "mtu", "1450");
    const strict = "for one in /proc/sys/net/ipv4/conf/*/rp_filter; do echo 1 >$one; done";
    await this.on(name, `ip link set eth0 mtu 1450; ${strict}`);
  }

  edit(options: LabClusterOptions): void {
    this.options = { ...this.options, ...options };
    this.write(this.#program, this.nodes.includes("h4") ? [] : ["h4"]);
  }

  async change(options: LabClusterOptions): Promise<void> {
    this.edit(options);
    expectDone(await this.project.apply());
  }

  addressOf(name: string): string {
    return this.lab.host(name).address;
  }

  on(name: string, script: string): Promise<string> {
    return this.lab.host(name).shell(script);
  }

  onEach(script: string): Promise<string[]> {
    return Promise.all(this.nodes.map((name) => this.on(name, script)));
  }

  inTask(name: string, service: string, command: string): Promise<string> {
    return this.on(name, `docker exec ${containerOf(service)} ${command}`);
  }

  sql(statement: string): Promise<string> {
    return this.inTask("h1", "writer", `psql -qAt -c "${statement}"`);
  }

  /** One line for each container of a task, with its name and id. */
  async containers(): Promise<string[]> {
    const lists = await this.onEach("docker ps --format '{{.Names}} {{.ID}}' -f label=covey.task");
    return lists.flatMap((list) => list.trim().split("\n")).sort();
  }

  async reaches(state: string | undefined): Promise<void> {
    await waitToPass(`the state ${state}`, patience, async () => {
      const { encryption } = await this.covey.json("status");
      expect(encryption).toEqual(state && { state, waitsFor: [] });
    });
  }

  /** Waits until every node has got a new answer on every path, and the database has taken new rows. */
  async talks(): Promise<void> {
    const rows = this.confirmed.length;
    const answered = async (name: string, service: string, targets: string[]): Promise<void> => {
      const run = (command: string) => this.inTask(name, service, command);
      await waitToPass(`${service} on ${name}`, patience, () =>
        run("sh -c 'busybox rm -f /answers/*'"),
      );
      await waitToPass(`answers to ${service} on ${name}`, patience, async () => {
        expect((await run("busybox ls /answers")).trim().split("\n")).toEqual(targets.sort());
      });
    };
    await Promise.all([
      ...this.nodes.map((name) => answered(name, "talker", this.#targets())),
      answered("h1", "hosted", this.#hostedTargets()),
      waitFor("new rows", patience, () => this.confirmed.length > rows + 10),
    ]);
  }

  #targets(): string[] {
    const addresses = voters.map((name) => this.addressOf(name));
    return [
      "link=backend",
      ...addresses.flatMap((one) => [`dns=${one}`, `port=${one}:${webPort}`]),
    ];
  }

  /** The load balancer is on the same host, so its text crosses the switch only behind it. */
  #hostedTargets(): string[] {
    return ["link=backend", `balancer=${this.addressOf("h1")}`];
  }

  readonly #program: Program = (on, { Constraint, Health, Size }) => {
    const at = (nodes: string) => ({ constraints: [Constraint.like("node", nodes)] });
    const small = {
      image: this.image(demoImage),
      memory: Size.mebibytes(64),
      killGraceMs: 0,
      cpus: 0.5,
    };
    const password = "of the test";
    const db = on.addPostgres("db", {
      image: "postgres:1",
      size: Size.gibibytes(1),
      memory: Size.mebibytes(512),
      form: "directory",
      password,
      ...at(voters.join("|")),
    });
    // Its own port is one that bypasses the tunnel on a host.
    const web = on.addService("web", {
      ...small,
      everywhere: true,
      command: [
        "sh",
        "-c",
        "echo hello >/www/index.html; httpd -f -p 8300 -h /www & httpd -f -p 80 -h /www",
      ],
      ports: [
        { name: "main", port: 80 },
        { name: "fixed", port: 8300, hostPort: webPort },
      ],
      health: Health.http("/"),
    });
    const talking = (targets: string[]) => ({
      ...small,
      files: { "/talk.sh": read("talk.sh") },
      command: ["sh", "/talk.sh", ...targets],
      links: { backend: web },
    });
    on.addService("talker", { ...talking(this.#targets()), everywhere: true });
    on.addService("hosted", { ...talking(this.#hostedTargets()), ...at("h1"), network: "host" });
    on.addLoadBalancer("front", {
      image: "haproxy:1",
      instances: 1,
      listeners: [{ port: 80, service: web }],
      ...at("h1"),
    });
    on.addService("writer", {
      ...small,
      ...at("h1"),
      image: "postgres:1",
      command: ["sleep", "1d"],
      files: { "/writer.py": read("../postgres-writer.py") },
      env: { PGHOST: "db", PGUSER: "postgres", PGPASSWORD: password },
      links: { db },
    });
  };

  #startWriter(): void {
    const script = `exec docker exec -i ${containerOf("writer")} python3 /writer.py`;
    const [program, ...words] = this.lab.host("h1").enterCommand(["sh", "-c", script]);
    const child = spawn(program, words, { stdio: ["pipe", "pipe", "inherit"] });
    const ended = once(child, "close");
    createInterface(child.stdout).on("line", (line) => this.confirmed.push(line.slice(0, 36)));
    this.stopWriter = () => {
      child.stdin.end();
      return ended;
    };
  }
}
