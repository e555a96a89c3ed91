/** `npm run test:long -- --official` pulls the default images, and runs the systems on them. */
import { mkdirSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";
import {
  type DefaultImageName,
  defaultImageTable,
} from "../../constructs/src/systems/default-images";
import { attempt, run } from "../command";
import { dockerSocket } from "../paths";
import { commitOf } from "../revision";
import { addCounts, type Counts } from "./counts";
import { longTestArgs, officialTestFile } from "./long-tests";
import { runJest } from "./run-jest";
import type { TestRun } from "./test-run";

const pullsWithinMs = 1_800_000;

/** The images of each lab. */
const imagesOf = {
  zookeeper: ["zookeeper"],
  postgres: ["postgres"],
  rabbitmq: ["rabbitmq"],
  valkey: ["valkey"],
  hadoop: ["zookeeper", "hadoop"],
  spark: ["zookeeper", "spark"],
  storm: ["zookeeper", "storm"],
  ceph: ["ceph", "nodejs"],
} as const satisfies Record<string, readonly DefaultImageName[]>;

export type OfficialSystem = keyof typeof imagesOf;

export interface PulledImage {
  readonly name: DefaultImageName;
  /** Its name in this machine's engine. */
  readonly source: string;
  readonly digest: string;
  readonly platform: string;
}

/** The test reads this from the variable `COVEY_OFFICIAL`. */
export interface OfficialOrder {
  readonly system: OfficialSystem;
  readonly images: readonly PulledImage[];
}

interface OfficialOptions {
  /** Empty: all systems. */
  readonly names: readonly string[];
  /** `HOST:PORT` of a registry that has each image under its whole official name. */
  readonly mirror: string | undefined;
  /** The file that gets the results. */
  readonly record: string;
}

export function docker(...words: string[]): Promise<string> {
  return run("docker", ["-H", `unix://${dockerSocket}`, ...words]);
}

/** @throws Error for an unknown name, or if an image cannot be pulled. No test has run by then. */
export async function testOfficialImages(
  testRun: TestRun,
  { names, mirror, record }: OfficialOptions,
): Promise<Counts> {
  const systems = chooseSystems(names);
  const pulled: PulledImage[] = [];
  for (const name of new Set(systems.flatMap((system) => imagesOf[system])))
    pulled.push(await pull(name, mirror));
  const facts = { commit: await commitOf("HEAD"), ...(await machine()), images: pulled };
  const results: Partial<Record<OfficialSystem, Counts>> = {};
  mkdirSync(dirname(record), { recursive: true });
  for (const system of systems) {
    if (testRun.isInterrupted) break;
    const order: OfficialOrder = { system, images: pulled };
    const env = { COVEY_OFFICIAL: JSON.stringify(order) };
    const args = longTestArgs(officialTestFile);
    results[system] = await runJest({ name: `official-${system}`, args, env });
    writeFileSync(record, `${JSON.stringify({ ...facts, results }, null, 2)}\n`);
  }
  process.stderr.write(`The record is in ${record}\n`);
  return addCounts(Object.values(results));
}

function chooseSystems(names: readonly string[]): OfficialSystem[] {
  const all = Object.keys(imagesOf) as OfficialSystem[];
  const unknown = names.find((name) => !(name in imagesOf));
  if (unknown !== undefined)
    throw new Error(`--official has no system '${unknown}'; there are: ${all.join(", ")}`);
  return all.filter((system) => names.length === 0 || names.includes(system));
}

/** Always asks the registry, because a local image of this name may be a stand-in. */
async function pull(name: DefaultImageName, mirror: string | undefined): Promise<PulledImage> {
  const { image } = defaultImageTable[name];
  const source = mirror === undefined ? image : `${mirror}/${image}`;
  process.stderr.write(`pulling ${source}\n`);
  const words = ["-H", `unix://${dockerSocket}`, "pull", source];
  const { code, stdout, stderr } = await attempt("docker", words, { deadlineMs: pullsWithinMs });
  const [, digest] = /^Digest: (\S+)/m.exec(stdout) ?? [];
  if (code !== 0 || digest === undefined)
    throw new Error(
      `--official cannot pull ${source}, so no test has run. Use a machine that reaches the registry, or set --mirror HOST:PORT. Docker says: ${stderr.trim()}`,
    );
  const platform = await docker("image", "inspect", "-f", "{{.Os}}/{{.Architecture}}", source);
  return { name, source, digest, platform: platform.trim() };
}

/** The lab's hosts share this machine's kernel and Docker's programs, and inherit this process's limit. */
async function machine(): Promise<Record<string, string | undefined>> {
  const format = "{{.Architecture}} {{.KernelVersion}} {{.ServerVersion}}";
  const [processor, kernel, version] = (await docker("info", "-f", format)).trim().split(" ");
  const openFiles = (await run("bash", ["-c", "ulimit -H -n"])).trim();
  return { processor, kernel, docker: version, openFiles };
}
