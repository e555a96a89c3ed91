/** Chooses the node for an import's copy, so that the volume's tasks can follow it. */
import { explainShortage, noResources } from "../../model/sharing/resources";
import type { NodeSource } from "../../model/volume/import";
import type { Layout } from "../../model/volume/order";
import { freshMember, localMiB, type Volume } from "../../model/volume/record";
import { jobsOf } from "../../model/volume/volume";
import { ControlError } from "../../ports/control";
import { explainNode } from "../kit/constraints";
import { listRefusals } from "../kit/refusals";
import type { DiskAccount } from "./disk-account";
import { mountedTogether } from "./move-request";
import type { Registry } from "./registry";

export interface ImportRequest {
  readonly name: string;
  readonly to: string | undefined;
  /** undefined: the client sends the archive. */
  readonly source?: NodeSource;
}

/**
 * Volumes that are mounted together share a node. Among free choices the order is fixed, so that
 * volumes whose service is not deployed yet stay together, too. Throws ControlError.
 */
export function chooseHome(
  registry: Registry,
  account: DiskAccount,
  { name, to, source }: ImportRequest,
): string {
  const volume = registry.get(name);
  const { volumes, users } = groupOf(registry, name);
  const home = volumes.map(nodeOf).find((node) => node && registry.master.isAttached(node));
  const refusal = (why: string) => new ControlError("conflict", `volume '${name}' ${why}`);
  if (home !== undefined && home !== (to ?? home))
    throw refusal(
      `belongs on node ${home}: leave out --to, and use 'covey volumes move' afterwards`,
    );
  const needs = [
    { diskMiB: home ? volume.sizeMiB : volumes.reduce((sum, one) => sum + localMiB(one), 0) },
    ...(home ? [] : users.map(({ cpus, memMiB }) => ({ cpus, memMiB }))),
  ];
  const rules = (home ? [volume] : [...volumes, ...users]).flatMap(
    ({ constraints }) => constraints,
  );
  const wanted = home ?? to;
  const judged = account
    .free()
    .filter(({ node }) => node === (wanted ?? node))
    .sort((a, b) => (a.node < b.node ? -1 : 1))
    .map((one) => {
      const lacks = needs.map((need) => explainShortage(one.free, { ...noResources, ...need }));
      return {
        node: one.node,
        rule: "volume",
        message: [explainNode(rules, one), ...lacks].find(Boolean) ?? "",
      };
    });
  const fitting = judged.filter(({ message }) => message === "").map(({ node }) => node);
  const node = fitting.find((one) => one === source?.node) ?? fitting[0];
  if (node !== undefined) return node;
  const why = listRefusals(judged) || `no node ${wanted ? `'${wanted}' ` : ""}takes tasks`;
  throw refusal(
    `finds no node for a new copy (${why}): make room ('covey volumes why ${name}' lists old copies), or see 'covey nodes'`,
  );
}

/** The parts of the volume that services and jobs mount. `.` is all of it. Its backups do not count. */
export function mountedParts(registry: Registry, name: string): string[] {
  const own = Object.values(jobsOf(name));
  return groupOf(registry, name)
    .users.flatMap((user) => (own.includes(user.name) ? [] : (user.volumes ?? [])))
    .filter(({ volume }) => volume === name)
    .map(({ subpath = "." }) => subpath);
}

/** A service that mounts the volume can name, in its variables, a file that each import must have. */
export function layoutOf(registry: Registry, name: string): Layout | undefined {
  for (const { volumes = [], env } of Object.values(registry.host.desired().services)) {
    const { COVEY_IMPORT_NEEDS: file, COVEY_IMPORT_ADVICE: advice } = env;
    if (file && volumes.some(({ volume }) => volume === name))
      return { file, advice: advice ?? "import the folder that has it" };
  }
  return undefined;
}

function nodeOf({ states: [first = freshMember] }: Volume): string | undefined {
  const { node, storage } = first.staged?.copy ?? first.copy ?? {};
  return storage === undefined ? node : undefined;
}

function groupOf(registry: Registry, name: string) {
  const services = Object.values(registry.host.desired().services);
  const jobs = registry.world.jobDefinitions();
  return mountedTogether(registry, name, [...services, ...jobs]);
}
