import { existsSync, readdirSync, rmSync, rmdirSync } from "node:fs";
import { dirname, join } from "node:path";
import { selfTestName } from "../../agent/src/model/node/self-test";
import { attempt } from "../command";
import { dockerSocket } from "../paths";
import { waitFor } from "../wait";
import { deployedResources, forgetExample } from "./example";
import { processesOf, signalProcess } from "./processes";

/** The example's cluster. By default its nodes' data directories are in a folder of that name. */
export const clusterName = "hello";
export const clusterDir = join("/var/lib/covey", clusterName);

const docker = ["-H", `unix://${dockerSocket}`];

/**
 * Everything on this machine that belongs to the example's cluster, one line each; empty: nothing.
 */
export async function findRemains(): Promise<readonly string[]> {
  const [containers, networks] = await Promise.all([
    list(["ps", "--all", "--format", "{{.ID}} {{.Image}} {{.Status}}"]),
    list(["network", "ls", "--format", "{{.Name}}"]),
  ]);
  return [
    ...containers.map((line) => `container ${line}`),
    ...networks.map((line) => `Docker network ${line}`),
    ...processesOf(clusterDir).map(
      ({ pid, command }) => `process ${pid}: ${command.slice(0, 100)}`,
    ),
    ...filesBelow(clusterDir).map((name) => `file ${name}`),
    ...(deployedResources() > 0 ? [`Terraform state with ${deployedResources()} resources`] : []),
  ];
}

/**
 * Whether any part of it is running. The remains of a demo that ended with its machine are not, and
 * can be removed.
 */
export async function anythingRuns(): Promise<boolean> {
  if (processesOf(clusterDir).length > 0) return true;
  return (await list(["ps", "--quiet"])).length > 0;
}

/**
 * Removes everything without Terraform, which may have been stopped half-way. Repeats if necessary,
 * because Docker may still complete a request of an agent that has just ended.
 */
export async function removeRemains(): Promise<void> {
  for (let round = 0; round < 3; round++) {
    await removeCluster(clusterName, clusterDir);
    removeIfEmpty(dirname(clusterDir));
    forgetExample();
    if ((await findRemains()).length === 0) return;
  }
}

/**
 * Removes a cluster whose nodes are on this machine, with their data in `folder`. Processes go
 * first, so that they recreate nothing.
 */
export async function removeCluster(cluster: string, folder: string): Promise<void> {
  // One look at the processes can take a minute on a machine that too many nodes overload.
  const patience = { deadlineMs: 300_000, everyMs: 50 };
  await waitFor({ what: "the cluster's processes to end", ...patience }, () => {
    const left = processesOf(folder);
    for (const { pid } of left) signalProcess(pid, "SIGKILL");
    const names = left.map(({ pid, command }) => `${pid} ${command.slice(0, 60)}`).join("; ");
    return left.length === 0 ? Promise.resolve(true) : Promise.reject(new Error(names));
  });
  await removeSelfTests(cluster);
  await removeFromDocker(cluster);
  rmSync(folder, { recursive: true, force: true });
}

/** A killed agent leaves the container, image and table of its self-test, which have no labels. */
async function removeSelfTests(cluster: string): Promise<void> {
  const pattern = new RegExp(`${selfTestName(cluster, "")}[\\w.-]+`, "g");
  const namesIn = async (program: string, ...words: readonly string[]): Promise<string[]> =>
    (await attempt(program, words)).stdout.match(pattern) ?? [];
  const names = await namesIn("docker", ...docker, "images", "--format={{.Repository}}");
  if (names.length === 0) return;
  for (const verb of ["rm", "rmi"])
    await attempt("docker", [...docker, verb, "--force", ...names], { deadlineMs: 300_000 });
  for (const table of await namesIn("nft", "list", "tables"))
    await attempt("nft", ["delete", "table", "inet", table]);
}

/** Repeats, because Docker still creates what the ended processes had asked for. */
async function removeFromDocker(cluster: string): Promise<void> {
  const remove = (...words: readonly string[]): Promise<unknown> =>
    attempt("docker", [...docker, ...words], { deadlineMs: 300_000 });
  for (let round = 0; ; round++) {
    const containers = await list(["ps", "--all", "--quiet"], cluster);
    const networks = await list(["network", "ls", "--quiet"], cluster);
    const left = [
      ...containers.map((id) => `container ${id}`),
      ...networks.map((id) => `network ${id}`),
    ];
    if (left.length === 0) return;
    if (round === 10)
      throw new Error(
        `Docker keeps ${left.join(", ")} of cluster ${cluster} after ${round} attempts: "docker rm --force" or "docker network rm" tells why`,
      );
    if (containers.length > 0) await remove("rm", "--force", ...containers);
    if (networks.length > 0) await remove("network", "rm", ...networks);
  }
}

async function list(
  args: readonly [string, ...string[]],
  cluster = clusterName,
): Promise<readonly string[]> {
  const filter = ["--filter", `label=covey.cluster=${cluster}`];
  const [first, ...rest] = args;
  const head = first === "network" ? [first, ...rest.splice(0, 1)] : [first];
  const { stdout } = await attempt("docker", [...docker, ...head, ...filter, ...rest]);
  return stdout.split("\n").filter((line) => line !== "");
}

function filesBelow(folder: string): readonly string[] {
  return existsSync(folder)
    ? [folder, ...readdirSync(folder).map((name) => join(folder, name))]
    : [];
}

function removeIfEmpty(folder: string): void {
  try {
    rmdirSync(folder);
  } catch {
    // The folder does not exist, or others use it.
  }
}
