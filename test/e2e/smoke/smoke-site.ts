import { spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { Cluster } from "@covey/constructs";
import { errorMessage } from "../../../agent/src/model/error-message";
import {
  ensureOldPostgresImage,
  ensurePostgresImage,
} from "../../../scripts/images/postgres-image";
import { waitFor, waitToPass } from "../../../scripts/wait";
import type { Driver } from "../cold-start/driver";
import { Site } from "../cold-start/site";
import { accepts, acceptsFromSwitch, openToStrangers } from "../open-ports";
import { standInForImages } from "../stand-in-images";
import { expectDone } from "../terraform-project";

const patience = { deadlineMs: 240_000, everyMs: 2000 };

/** A lab with one voter and a firewall, on which the drivers of the cold starts write and read once. */
export class SmokeSite extends Site {
  /** The local image for each name that the hosts know. */
  readonly #images: Record<string, string> = {};

  /** `startWith` loads all images at once, which spares the registry's compression and copies shared layers once. */
  override async bring(ensure: Parameters<Site["bring"]>[0]): Promise<string> {
    // Other integration tests need the old PostgreSQL anyway, and the new one takes minutes to build.
    const chosen = ensure === ensurePostgresImage ? ensureOldPostgresImage : ensure;
    const image = await chosen(() => undefined);
    this.#images[this.image(image)] = image;
    return this.image(image);
  }

  /** Starts the hosts, and deploys all systems at once. */
  async startWith(hosts: number, drivers: readonly Driver[]): Promise<void> {
    await this.up(hosts, []);
    this.options = { ...this.options, voters: 1 };
    for (const driver of drivers) await driver.prepare();
    await standInForImages(this.lab, this.#images, this.lab.folder);
    this.project.deadlineMs = 720_000;
    await this.#withEvidence("deploy", async () => {
      const outcome = await this.deploy((cluster) => {
        for (const driver of drivers) driver.declare(withSmallestForms(cluster));
      });
      expectDone(outcome);
    });
  }

  expectWriteAndRead(driver: Driver): Promise<void> {
    const { name } = driver;
    return this.#withEvidence(name, async () => {
      const written = waitToPass(`${name} to write`, patience, () => driver.write(1));
      expect(await this.#openDuring(written)).toEqual([]);
      await waitToPass(`${name} to read`, patience, () => driver.check([1]));
    });
  }

  /** Listens on h1 on the first free one of the ports, and says whether a stranger gets through. */
  async strangerReaches(wanted: readonly number[]): Promise<boolean> {
    const host = this.lab.host("h1");
    const [program, ...args] = host.enterCommand([
      "perl",
      "-e",
      readFileSync(join(__dirname, "listen.pl"), "utf8"),
      ...wanted.map(String),
    ]);
    const listener = spawn(program, args, { stdio: ["pipe", "pipe", "inherit"] });
    try {
      const port = Number(
        String(await once(listener.stdout, "data", { signal: AbortSignal.timeout(60_000) })),
      );
      expect(await accepts(host.address, port)).toBe(true);
      return await acceptsFromSwitch(this.lab)(host.address, port);
    } finally {
      listener.stdin.end();
    }
  }

  /** Scans again and again, because the ports of a job listen only while it runs. */
  async #openDuring(work: Promise<unknown>): Promise<string[]> {
    const open = new Set<string>();
    // Each attempt starts a process, so each port gets one.
    const tried: Record<string, Promise<boolean>> = {};
    const reaches: typeof accepts = (address, port) =>
      (tried[`${address}:${port}`] ??= acceptsFromSwitch(this.lab)(address, port));
    let isDone = false;
    const scans = waitFor(
      { what: "the write to end", deadlineMs: 720_000, everyMs: 1000 },
      async () => {
        for (const one of await openToStrangers(this.lab, reaches)) open.add(one);
        return isDone;
      },
    );
    await Promise.all([scans, work.finally(() => (isDone = true))]);
    return [...open];
  }

  /** Saves the logs of a step that fails, because the lab is removed afterwards. */
  async #withEvidence(heading: string, step: () => Promise<void>): Promise<void> {
    await step().catch(async (error: unknown) => {
      const file = await this.saveEvidence("smoke", heading).catch(errorMessage);
      process.stderr.write(`The containers' logs: ${file}\n`);
      throw error;
    });
  }
}

/** The methods that drivers call. Drivers ask for forms that survive a host, and get the smallest ones. */
function withSmallestForms(cluster: Cluster): Cluster {
  const methods: Partial<Cluster> = {
    addPostgres: (name, props) => cluster.addPostgres(name, { ...props, members: 1 }),
    addRabbitMQ: (name, props) => cluster.addRabbitMQ(name, { ...props, members: 1 }),
    addValkey: (name, props) => cluster.addValkey(name, { ...props, members: 1 }),
    addZooKeeper: (name, props) => cluster.addZooKeeper(name, { ...props, members: 1 }),
    addHdfs: (name, { zookeeper: _zookeeper, journalNodes: _journalNodes, ...props } = {}) =>
      cluster.addHdfs(name, { ...props, dataNodes: { ...props.dataNodes, members: 1 } }),
    addYarn: (name, props) => cluster.addYarn(name, { ...props, nodeManagers: 1 }),
    addSpark: (name, { zookeeper: _zookeeper, ...props } = {}) =>
      cluster.addSpark(name, { ...props, workers: 1 }),
    addStorm: (name, props) => cluster.addStorm(name, { ...props, nimbuses: 1, supervisors: 1 }),
    addCeph: cluster.addCeph.bind(cluster),
    addService: cluster.addService.bind(cluster),
    addVolume: cluster.addVolume.bind(cluster),
    addJob: cluster.addJob.bind(cluster),
  };
  return methods as Cluster;
}
