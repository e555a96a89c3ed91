/**
 * Covey's programs for Ceph in plain containers, with the variables that the constructs give them.
 * A node is a network namespace, and Docker's DNS has the names that Consul would have. Without agents
 * and image transfers, a test of the programs alone takes a fraction of a lab's time.
 */
import { randomBytes } from "node:crypto";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { synthesized } from "../../../constructs/test/synthesized";
import { Size } from "../../../constructs/src/index";
import { attempt, run } from "../../../scripts/command";
import { repository } from "../../../scripts/paths";
import { waitFor } from "../../../scripts/wait";
import { patience } from "./ceph-lab";

const program = join(repository, "constructs/src/systems/ceph/program");
const docker = (...words: string[]): Promise<string> =>
  run("docker", words, { deadlineMs: 120_000 });

export const nodes = ["n0", "n1", "n2"] as const;

export class CephContainers {
  /** By node. */
  readonly disks: Record<string, string[]> = {};
  /** The coordinator admits only these. Covey needs three, but a test of other things is faster with one. */
  monitors = ["m0", "m1", "m2"];
  readonly #id = `covey-ceph-${randomBytes(3).toString("hex")}`;
  /** In memory, so that monitors do not wait for a disk that other tests use. */
  readonly #folder = mkdtempSync("/dev/shm/covey-ceph-");
  readonly #addresses = new Map<string, string>();
  readonly #loops: string[] = [];

  constructor(private readonly nodeJs: string) {}

  async up(): Promise<void> {
    for (const name of ["admin", "volumes", "door"])
      writeFileSync(join(this.#folder, name), randomBytes(32).toString("hex"), { mode: 0o644 });
    await docker("network", "create", "--internal", this.#id);
    for (const [number, node] of nodes.entries()) {
      const names = [`store-mon--at-${number}`, `store-osd-${node}--at-0`, "covey"];
      const aliases = names.map((one) => `--network-alias=${one}.service.consul`);
      const idle = [this.nodeJs, "sleep", "1d"];
      await docker(...this.#running(node), `--network=${this.#id}`, ...aliases, ...idle);
      const format = "{{range .NetworkSettings.Networks}}{{.IPAddress}}{{end}}";
      this.#addresses.set(node, (await docker("inspect", "-f", format, this.#named(node))).trim());
      mkdirSync(join(this.#folder, node));
      this.disks[node] = [await this.newDisk()];
    }
  }

  async newDisk(): Promise<string> {
    const file = join(this.#folder, `disk-${this.#loops.length}`);
    await run("truncate", ["-s", "2G", file]);
    const device = (await run("losetup", ["--find", "--show", file])).trim();
    this.#loops.push(device);
    return device;
  }

  /**
   * Replaces the container `PART@NODE`. A part is a service's name without `store-`, or `watch`.
   * `devices`: as in Docker's `--device`, so that a name can lead to another disk.
   */
  async start(name: string, image: string, devices?: readonly string[]): Promise<void> {
    const [part = "", node = ""] = name.split("@");
    const { entrypoint, command, options } = this.#specOf(part, node);
    const own = part === "osd" ? (devices ?? this.disks[node] ?? []) : [];
    const [first = "", ...words] =
      part === "coordinator" ? ["node", "/program/coordinator/main.ts"] : entrypoint;
    await this.stop(name);
    await docker(
      ...this.#running(name),
      ...[...options, ...own.map((one) => `--device=${one}`)],
      ...[`--entrypoint=${first}`, image, ...words, ...command],
    );
  }

  /** Mounts the subvolume at /mnt/copy/mounted, as an agent has it done. */
  async mount(name: string, image: string, path: string): Promise<void> {
    const { options } = this.#specOf("client", name.split("@")[1] ?? "");
    const rights = ["--cap-add=SYS_ADMIN", "--security-opt=apparmor=unconfined"];
    const words = ["mkdir /mnt/copy/mounted && exec python3 /program/storage.py mount $0", path];
    await docker(
      ...[...this.#running(name), ...options, ...rights, "--device=/dev/fuse"],
      ...["--tmpfs=/mnt/copy", "--stop-timeout=20", image, "sh", "-c", ...words],
    );
    await waitFor(`the mount ${name}`, { ...patience, everyMs: 500 }, () =>
      this.shell(name, "cat /mnt/copy/state.json"),
    );
  }

  async stop(name: string): Promise<void> {
    await attempt("docker", ["stop", this.#named(name)]);
    await attempt("docker", ["rm", this.#named(name)]);
  }

  shell(name: string, script: string): Promise<string> {
    return docker("exec", this.#named(name), "sh", "-c", script);
  }

  /** The text of a standing problem, or of the reason why the task is not ready. */
  async said(name: string, subject: string): Promise<string> {
    return (await this.shell(name, `sh /program/said.sh ${subject} || true`)).trim();
  }

  async ready(...names: string[]): Promise<void> {
    for (const name of names)
      await waitFor(
        `${name} to be ready`,
        { ...patience, everyMs: 1000 },
        async () => (expect(await this.said(name, "ready")).toBe(""), true),
      );
  }

  async logs(): Promise<string> {
    const all = (await this.#all()).map(async (name) => {
      const { stdout, stderr } = await attempt("docker", ["logs", "--tail=8", name]);
      return `--- ${name}\n${`${stdout}${stderr}`.replace(/^(.{250}).+$/gm, "$1")}`;
    });
    return (await Promise.all(all)).join("\n");
  }

  async down(): Promise<void> {
    await attempt("docker", ["rm", "--force", ...(await this.#all())], { deadlineMs: 120_000 });
    await attempt("docker", ["network", "rm", this.#id]);
    for (const device of this.#loops) await run("losetup", ["--detach", device]);
    rmSync(this.#folder, { recursive: true, force: true });
  }

  async #all(): Promise<string[]> {
    const names = await docker("ps", "--all", `--filter=name=${this.#id}`, "--format={{.Names}}");
    return names.split("\n").filter((one) => one !== "");
  }

  #named(name: string): string {
    return `${this.#id}-${name.replace("@", "-")}`;
  }

  /** The limit of open files is that of Docker 29. */
  #running(name: string): string[] {
    return ["run", "-d", "--init", "--ulimit=nofile=1024:4096", `--name=${this.#named(name)}`];
  }

  #specOf(part: string, node: string) {
    const sizes = { osdMemory: Size.mebibytes(768), metadataMemory: Size.mebibytes(512) };
    // Ceph's own times, because Covey's shorter ones let a busy machine elect without end.
    const settings = { mon_lease: "5", mon_election_timeout: "5" };
    const find = synthesized((cluster) =>
      cluster.addCeph("store", { disks: this.disks, ...sizes, settings }).addBucket("one"),
    );
    const spec = find(
      "service",
      { watch: "store", osd: `store-osd-${node}` }[part] ?? `store-${part}`,
    );
    const env = {
      ...spec.env,
      LAYOUT: JSON.stringify({
        ...JSON.parse(spec.env["LAYOUT"] ?? "{}"),
        monitors: this.monitors,
      }),
      ...{ COVEY_NODE: node, COVEY_MEMBER: node.slice(1), PORT: "9283" },
      ...{
        HOST: this.#addresses.get(node),
        CEPH_MONITORS: [...this.#addresses.values()].slice(0, this.monitors.length).join(" "),
      },
    };
    writeFileSync(join(this.#folder, "buckets"), `one ${"0".repeat(64)}`);
    const user = spec.env["CEPH_USER"] ?? "admin";
    const secrets = { key: user, "volumes-key": "volumes", door: "door", buckets: "buckets" };
    const options = [
      `--network=container:${this.#named(node)}`,
      "--tmpfs=/run/ceph",
      `--volume=${program}:/program:ro`,
      `--volume=${join(this.#folder, node)}:/data`,
      ...Object.entries(secrets).map(
        ([name, file]) => `--volume=${join(this.#folder, file)}:/run/secrets/ceph-${name}:ro`,
      ),
      ...Object.entries(env).map(([name, value]) => `--env=${name}=${value}`),
    ];
    const { entrypoint } = spec["container"] as { entrypoint: string[] };
    return { entrypoint, command: (spec["command"] ?? []) as string[], options };
  }
}
