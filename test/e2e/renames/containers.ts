/**
 * The services of a program in plain containers, each with an address of its own. A shared /etc/hosts
 * stands in for the cluster's DNS, and a folder for each member's volume.
 */
import { createHash } from "node:crypto";
import {
  chmodSync,
  chownSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  renameSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { loadavg, tmpdir } from "node:os";
import { basename, join } from "node:path";
import { App, TerraformStack, Testing } from "cdktf";
import { Cluster, Host } from "@covey/constructs";
import { printed } from "../../../constructs/test/synthesized";
import { attempt, type CommandResult, run } from "../../../scripts/command";
import { waitToPass } from "../../../scripts/wait";

interface Resource {
  readonly name: string;
  readonly image: string;
  readonly command?: string[];
  readonly env?: Record<string, string>;
  readonly secrets?: Record<string, string>;
  readonly files?: { path: string; text: string; mode?: string }[];
  readonly volumes?: { volume: string; target: string }[];
  readonly ports?: { name: string }[];
  readonly readiness?: { command?: string[] };
  readonly container?: { user?: string; entrypoint?: string[]; tmpfs?: { path: string }[] };
  readonly renamed_from?: string;
}
type Resources = Record<string, Record<string, Resource>>;

const docker = (...words: string[]): Promise<string> =>
  run("docker", words, { deadlineMs: 600_000 });

export const patience = { deadlineMs: 400_000, everyMs: 3000 };

/** A task is called `SERVICE--MEMBER`, as in DNS. */
export class Containers {
  readonly folder = mkdtempSync(join(tmpdir(), "covey-renamed-"));
  readonly #id = basename(this.folder);
  /** By task: its host, and its names in DNS. */
  readonly #placed = new Map<string, { host: number; names: string[] }>();
  readonly #running = new Set<string>();
  #resources: Resources = {};

  /**
   * @param network the first three parts of its addresses, which no other test may have
   * @param askDns services that do not read /etc/hosts, and get Docker's DNS. The others get none,
   * because it is silent for 10 s about a name that it does not know.
   */
  constructor(
    private readonly network: string,
    private readonly askDns: readonly string[] = [],
  ) {}

  async up(): Promise<void> {
    writeFileSync(join(this.folder, "resolv.conf"), "nameserver 127.0.0.1\n");
    await docker("network", "create", "--subnet", `${this.addressOf(0)}/24`, this.#id);
  }

  async down(): Promise<void> {
    await attempt(
      "docker",
      ["rm", "--force", "--volumes", ...[...this.#running].map(this.#named)],
      { deadlineMs: 300_000 },
    );
    await attempt("docker", ["network", "rm", this.#id]);
    rmSync(this.folder, { recursive: true, force: true });
  }

  addressOf(host: number): string {
    return `${this.network}.${host}`;
  }

  /** Tasks that start from now on are those of this program. */
  declare(program: (cluster: Cluster) => unknown): void {
    const stack = new TerraformStack(new App(), "stack");
    const cluster = new Cluster(stack, "prod", { voters: 1, trustedNetwork: true });
    cluster.addNode("a", Host.local());
    program(cluster);
    const { resource } = printed(JSON.parse(Testing.synth(stack))) as { resource: Resources };
    this.#resources = JSON.parse(JSON.stringify(resource), (_, value: unknown) =>
      typeof value === "string" ? evaluated(value, resource) : value,
    ) as Resources;
  }

  /** Gives the task a host and its names in DNS. `roles`: further names, such as `active`. */
  place(task: string, host: number, ...roles: string[]): void {
    const [service = "", member = ""] = task.split("--");
    const names = [member, `at-${member}`, ...roles].map((one) => `${service}--${one}`);
    this.#placed.set(task, { host, names: [...names, service] });
    this.#writeHosts();
  }

  /** Places so many members on the hosts from `firstHost` on, and returns their tasks. */
  placeAll(service: string, members: number, firstHost: number, ...roles: string[]): string[] {
    const tasks = Array.from({ length: members }, (_, member) => `${service}--${member}`);
    for (const [member, task] of tasks.entries()) this.place(task, firstHost + member, ...roles);
    return tasks;
  }

  /** Starts placed tasks, and waits for their commands of readiness. `more`: options of Docker. */
  async start(tasks: readonly string[], more: readonly string[] = []): Promise<void> {
    await Promise.all(
      tasks.map((task) => docker("run", "--detach", ...more, ...this.#launch(task))),
    );
    for (const task of tasks) {
      const check = this.#specOf(task).readiness?.command;
      if (check)
        await waitToPass(`${task} to be ready`, patience, () =>
          docker("exec", this.#named(task), ...check),
        );
    }
    report(`started ${tasks.join(", ")}`);
  }

  /** Runs a placed job to its end, and returns its output. */
  async runJob(task: string): Promise<string> {
    const output = await docker("run", "--rm", ...this.#launch(task));
    this.#running.delete(task);
    return output;
  }

  /** The tasks lose their names in DNS. */
  async stop(tasks: readonly string[]): Promise<void> {
    await Promise.all(tasks.map((task) => this.#remove(task)));
    for (const task of tasks) this.#placed.delete(task);
    this.#writeHosts();
  }

  async restart(task: string): Promise<void> {
    await this.#remove(task);
    await this.start([task]);
  }

  shell(task: string, script: string, shell = "sh"): Promise<string> {
    return docker("exec", this.#named(task), shell, "-ec", script);
  }

  /** As `covey exec -i`. It never rejects because of the exit code. */
  exec(
    task: string,
    words: readonly string[],
    input: string | Buffer = "",
  ): Promise<CommandResult> {
    const options = { input: Buffer.from(input), deadlineMs: 600_000 };
    return attempt("docker", ["exec", "--interactive", this.#named(task), ...words], options);
  }

  /** Runs a command with the task's image, user and files, but without its network and volumes, as a drill does. */
  runAs(
    task: string,
    options: readonly string[],
    words: readonly string[],
  ): Promise<CommandResult> {
    const spec = this.#specOf(task);
    const own = [
      ...["--rm", "--network=none", `--user=${spec.container?.user ?? "0"}`],
      ...Object.entries(spec.env ?? {}).map(([name, value]) => `--env=${name}=${value}`),
      ...this.#filesOf(spec).map((one) => `--volume=${one}`),
    ];
    const all = ["run", ...own, ...options, spec.image, ...words];
    return attempt("docker", all, { deadlineMs: 600_000 });
  }

  /** A test that prints the end of each log if it fails. */
  watched(body: () => Promise<void>): () => Promise<void> {
    return () =>
      body().catch(async (error: unknown) => {
        report(`failed: ${String(error)}`);
        for (const task of this.#running) {
          const { stdout, stderr } = await attempt("docker", [
            "logs",
            "--tail=30",
            this.#named(task),
          ]);
          report(`the log of ${task}:\n${`${stdout}${stderr}`.replace(/^(.{250}).+$/gm, "$1")}`);
        }
        throw error;
      });
  }

  readonly #named = (task: string): string => `${this.#id}-${task}`;

  async #remove(task: string): Promise<void> {
    await docker("stop", "--time", "20", this.#named(task));
    await docker("rm", "--volumes", this.#named(task));
    this.#running.delete(task);
  }

  #find(name: string | undefined, ...types: string[]): Resource {
    const all = types.flatMap((type) => Object.values(this.#resources[`covey_${type}`] ?? {}));
    const found = all.find((one) => one.name === name);
    if (!found) throw new Error(`the program has no ${types.join(" or ")} '${name}'`);
    return found;
  }

  #specOf(task: string): Resource {
    return this.#find(task.split("--")[0], "service", "job");
  }

  /** The file changes in place, because the containers have mounted it. */
  #writeHosts(): void {
    const lines = [...this.#placed.values()].map(({ host, names }) => {
      const all = names.map((one) => `${one}.service.consul`);
      return `${this.addressOf(host)} h${host} ${all.join(" ")}\n`;
    });
    const file = join(this.folder, "hosts");
    // Blanks overwrite the former text, so that no reader finds the file empty.
    const text = ["127.0.0.1 localhost\n", ...lines].join("").padEnd(8192);
    writeFileSync(file, text, { flag: existsSync(file) ? "r+" : "w" });
  }

  /** Returns the words after `docker run`. */
  #launch(task: string): string[] {
    const spec = this.#specOf(task);
    const { container: { user, entrypoint = [], tmpfs = [] } = {}, ports = [] } = spec;
    const { host = 0, names = [] } = this.#placed.get(task) ?? {};
    const env = {
      ...spec.env,
      ...Object.fromEntries(
        ports.map(({ name }, index) => [
          `PORT_${name.toUpperCase().replaceAll("-", "_")}`,
          31_000 + index,
        ]),
      ),
      ...{
        PORT: 31_000,
        HOST: this.addressOf(host),
        COVEY_NODE: `h${host}`,
        COVEY_SERVICE: spec.name,
      },
      ...{
        COVEY_MEMBER: task.split("--")[1],
        COVEY_MEMBER_MIB: 2048,
        COVEY_JOB: spec.name,
        COVEY_RUN: `${Date.now()}`,
        PORTS: ports.map((_, index) => 31_000 + index).join(","),
      },
    };
    this.#running.add(task);
    return [
      ...["--init", `--name=${this.#named(task)}`, `--hostname=h${host}`],
      ...[`--network=${this.#id}`, `--ip=${this.addressOf(host)}`],
      ...["covey", ...names].map((one) => `--network-alias=${one}.service.consul`),
      ...(user === undefined ? [] : [`--user=${user}`]),
      ...Object.entries(env).map(([name, value]) => `--env=${name}=${value}`),
      ...tmpfs.map(({ path }) => `--tmpfs=${path}:mode=1777`),
      ...[...this.#filesOf(spec), ...this.#volumesOf(spec, host)].map((one) => `--volume=${one}`),
      ...entrypoint.slice(0, 1).map((one) => `--entrypoint=${one}`),
      ...[spec.image, ...entrypoint.slice(1), ...(spec.command ?? [])],
    ];
  }

  #filesOf({ name, files = [], secrets = {} }: Resource): string[] {
    const folder = mkdtempSync(join(this.folder, name));
    const all = [
      ...files,
      ...Object.entries(secrets).map(([one, text]) => ({
        path: `/run/secrets/${one}`,
        text,
        mode: "644",
      })),
    ];
    const mounts = all.map(({ path, text, mode = "644" }, index) => {
      const file = join(folder, `${index}`);
      // Erlang refuses a cookie that others can read.
      const isCookie = path === "/run/secrets/cookie";
      writeFileSync(file, text, { mode: isCookie ? "400" : mode });
      if (isCookie) chownSync(file, 999, 999);
      return `${file}:${path}:ro`;
    });
    const ofNames = this.askDns.includes(name) ? ["hosts"] : ["hosts", "resolv.conf"];
    return [...mounts, ...ofNames.map((one) => `${join(this.folder, one)}:/etc/${one}:ro`)];
  }

  /** A volume takes over the folder that its former name has on this host. */
  #volumesOf({ volumes = [] }: Resource, host: number): string[] {
    return volumes.map(({ volume, target }) => {
      const folderOf = (name = volume): string => join(this.folder, `${name}@${host}`);
      const former = folderOf(this.#find(volume, "volume").renamed_from);
      if (existsSync(former)) renameSync(former, folderOf());
      mkdirSync(folderOf(), { recursive: true });
      chmodSync(folderOf(), "777");
      return `${folderOf()}:${target}`;
    });
  }
}

/** Does Terraform's part for references to names and images, for generated passwords and for escapes. */
function evaluated(text: string, resources: Resources): string {
  return text
    .replace(/\$\{sha256\(".*?"\)\}/g, (call) => createHash("sha256").update(call).digest("hex"))
    .replace(
      /\$\{(covey_\w+)\.([\w-]+)\.(name|\w*image)\}/g,
      (_, type: string, id: string, attribute: string) =>
        evaluated(
          resources[type]?.[id]?.[attribute === "name" ? "name" : "image"] ?? "",
          resources,
        ),
    )
    .replace(/([$%])\1\{/g, "$1{");
}

function report(what: string): void {
  const time = new Date().toISOString().slice(11, 19);
  process.stderr.write(`renames: ${time}, load ${loadavg()[0]?.toFixed(1)}: ${what}\n`);
}
