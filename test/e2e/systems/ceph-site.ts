/** Hosts with a Ceph and a writing task, and the checks that the tests of Ceph share. */
import { join } from "node:path";
import { Duration, File, type ServiceProps, Size } from "@covey/constructs";
import type { StandingProblem } from "../../../agent/src/contract/index";
import { run } from "../../../scripts/command";
import { consulVoters } from "../../../scripts/lab/consul-voters";
import { demoImage } from "../../../scripts/paths";
import { waitFor } from "../../../scripts/wait";
import { LabCluster } from "../lab-cluster";
import { expectDone } from "../terraform-project";
import { type CephImages, ensureCephImages, report, patience } from "./ceph-lab";
import { intruders, Ledger } from "./ceph-ledger";

export const place = new LabCluster({ memory: Size.gibibytes(8), diskMib: 12_288, survives: 0 });
export const { lab } = place;
export const ledger = new Ledger();
export const disposable = { onDestroy: "delete", deleteAfter: Duration.seconds(0) } as const;
const loops: string[] = [];

export async function setUp(hosts: number, ...others: string[]): Promise<CephImages> {
  const images = await ensureCephImages();
  await place.up(hosts, [images.ceph, images.nodeJs, ...others]);
  await ledger.listen(lab.plan.machine);
  return images;
}

export async function tearDown(): Promise<void> {
  ledger.stop();
  await place.down();
  for (const device of loops) await run("losetup", ["--detach", device]);
}

type Program = Pick<ServiceProps, "image" | "cpus" | "killGraceMs" | "command" | "files">;

const common = () => ({ image: place.image(demoImage), cpus: 0.5, killGraceMs: 100 });

export const sleeper = (): Program => ({ ...common(), command: ["busybox", "sleep", "1d"] });

export const writer = (file: string): Program => ({
  ...common(),
  files: { "/writer.sh": File.from(join(__dirname, "ceph-writer.sh")) },
  command: ["sh", "-c", `exec sh /writer.sh ${file} ${ledger.url}`],
});

export const inTask = (service: string, script: string): Promise<string> =>
  place.covey("exec", service, "sh", "-c", script);
export const ceph = async <T>(words: string): Promise<T> =>
  JSON.parse(await inTask("store", `timeout 20 ceph --format json ${words}`)) as T;
export const seconds = (ms: number): string => `${(ms / 1000).toFixed(1)} s`;

/** The file with which the device was made. */
export const fileOf = (device: string): string => fileAt(loops.indexOf(device));
const fileAt = (number: number): string => join(lab.folder, `../osd-${number}.img`);

export async function newDisk(): Promise<string> {
  const file = fileAt(loops.length);
  await run("truncate", ["-s", "2G", file]);
  const device = (await run("losetup", ["--find", "--show", file])).trim();
  loops.push(device);
  return device;
}

interface Status {
  readonly quorum: readonly number[];
  readonly osdmap: { num_osds: number; num_up_osds: number; num_in_osds: number };
  readonly fsmap: { by_rank: { status: string }[]; "up:standby": number };
  readonly pgmap: { pgs_by_state: { state_name: string }[] };
}

/** Waits until all data has three copies on so many OSDs, of `all` that Ceph knows. */
export function allCopiesOn(osds: number, all = osds): Promise<boolean> {
  return waitFor(`three copies on ${osds} OSDs`, patience, async () => {
    const { osdmap, pgmap } = await ceph<Status>("status");
    expect(osdmap).toMatchObject({ num_osds: all, num_up_osds: osds, num_in_osds: osds });
    expect(pgmap.pgs_by_state.filter((one) => !one.state_name.startsWith("active+clean"))).toEqual(
      [],
    );
    return true;
  });
}

export function problems(): Promise<StandingProblem[]> {
  return place.covey.json("problems");
}

export function problem(text: string): Promise<StandingProblem> {
  return waitFor(`the problem '${text}'`, patience, async () =>
    (await problems()).find(({ message }) => message.includes(text)),
  );
}

/** Waits until the cluster can bear the next fault. */
export async function whole(osds = 5, monitors = 3): Promise<void> {
  await allCopiesOn(osds);
  await waitFor("all daemons and voters", patience, async () => {
    expect((await ceph<Status>("status")).quorum).toHaveLength(monitors);
    expect(await Promise.all(lab.hosts.slice(0, 3).map(consulVoters))).toEqual([3, 3, 3]);
    const services = await place.covey.json("services");
    return services.every(({ phase }) => phase === "running");
  });
}

/**
 * The checker reads the file, and trusts nothing that Covey says. `wasFull`: a write whose sync has
 * failed may have left a hole. Every synced line must be there all the same.
 */
export async function expectOneWriterAndAllLines({ wasFull = false } = {}): Promise<void> {
  const synced = ledger.lines("site");
  const text = await waitFor("the file", patience, () => inTask("site", "busybox cat /data/log"));
  const lines = (wasFull ? text.replaceAll("\0", "") : text).split(/\r?\n/).slice(0, -1);
  expect(intruders(lines)).toEqual([]);
  const present = new Set(lines);
  expect(synced.filter((line) => !present.has(line))).toEqual([]);
}

export function watched(body: () => Promise<void>): () => Promise<void> {
  return async () => {
    const [name, startedMs] = [expect.getState().currentTestName, performance.now()];
    await body().catch(async (error: unknown) => {
      const evidence = await place.evidence(["logs store-coordinator --tail 30"]);
      report(`failed: ${name}: ${String(error)}\n${evidence}`);
      throw error;
    });
    report(`passed: ${name}: ${seconds(performance.now() - startedMs)}`);
  };
}

export async function expectNothingAfterDestroy(): Promise<void> {
  expectDone(await place.project.start("destroy", "-auto-approve").ended);
  const look = [
    "docker ps --all --quiet",
    "grep /var/lib/covey/ /proc/mounts",
    "find /var/lib/covey -mindepth 1 -maxdepth 4",
  ];
  for (const host of lab.hosts) expect(await host.shell(`${look.join("; ")} || true`)).toBe("");
}
