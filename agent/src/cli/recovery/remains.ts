/** The files that an interrupted Terraform leaves of a local state. */
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { mayBelongTo, recoveryFileName } from "../../contract/state-recovery";
import {
  findState,
  moveIntoPlaceSync,
  replaceFileSync,
  type StatePlace,
  textOf,
} from "../../lib/files/index";
import { parseObject } from "../look";
import type { Terminal } from "../terminal";
import type { Stack } from "../terraform/project";
import { isOfCovey } from "./take-over";
import type { Resource } from "./plans";

type Folders = Pick<Stack, "folder" | "root">;

/** Far longer than Terraform needs to write a state. */
const writeMs = 1_000;

interface Stored {
  readonly module?: string;
  readonly type: string;
  readonly name: string;
  readonly instances: readonly { readonly attributes?: { readonly name?: unknown } }[];
}

export function placeOf({ root }: Folders, { env }: Pick<Terminal, "env">): StatePlace {
  return findState(root, { env });
}

/**
 * Terraform does not even start with a state that is cut off. This empties it, and keeps its text.
 * @returns the file with that text; undefined: the state is not cut off
 */
export async function emptyIfCutOff(
  project: Folders,
  { file, stack, workspace }: StatePlace,
): Promise<string | undefined> {
  // Before the first `terraform init`, no note says where cdktf has the state.
  const usual = stack !== undefined && workspace === "default";
  const files = [file ?? [], usual ? join(project.folder, `terraform.${stack}.tfstate`) : []];
  for (const one of files.flat()) {
    const text = textOf(one);
    if (!text?.trim() || parseObject(text)) continue;
    await sleep(writeMs);
    if (textOf(one) !== text) continue;
    const aside = `${one}.${Date.now()}.damaged`;
    moveIntoPlaceSync(one, aside);
    replaceFileSync(one, "");
    return aside;
  }
  return undefined;
}

/** The state before the interrupted run, if that run has left an empty one. */
export function stateBefore({ file }: StatePlace): string | undefined {
  if (file === undefined || textOf(file)?.trim() !== "") return undefined;
  const text = textOf(`${file}.backup`);
  return parseObject(text) && text;
}

/**
 * The part of a former state that no recovery can read from the cluster: the resources of other
 * providers, and those of Covey that the program no longer has, so that the next deploy removes them.
 * undefined: it has none.
 */
export function beyondRecovery(former: string, plan: readonly Resource[]): string | undefined {
  const state = parseObject(former) as { readonly resources?: readonly Stored[] };
  const resources = (state.resources ?? []).filter(
    (one) => !isOfCovey(one) || (one.type !== "covey_cluster" && !plan.some(isLike(one))),
  );
  return resources.length === 0 ? undefined : JSON.stringify({ ...state, outputs: {}, resources });
}

/** A resource that has moved in the program must not be in the state twice: one would be destroyed. */
function isLike({ module, type, name, instances }: Stored): (planned: Resource) => boolean {
  const own = [module ?? [], type, name].flat().join(".");
  const names = instances.map(({ attributes }) => attributes?.name);
  return ({ address, type: other, values }) =>
    address.replace(/\[[^\]]*\]$/, "") === own ||
    (other === type && (values["name"] === undefined || names.includes(values["name"])));
}

/** Another stack's cluster of the same name may have renamed the file to `*.old`. */
export function recoveryFileOf(
  cluster: string,
  project: Folders,
  place: StatePlace,
): string | undefined {
  const name = recoveryFileName(cluster);
  for (const folder of new Set([place.folder, project.folder])) {
    const text = textOf(join(folder, name));
    if (text === undefined) continue;
    if (mayBelongTo(place, text)) return join(folder, name);
    const former = readdirSync(folder)
      .filter((one) => one.startsWith(name) && one.endsWith(".old"))
      .map((one) => join(folder, one))
      .sort()
      .findLast((one) => mayBelongTo(place, textOf(one) ?? ""));
    if (former !== undefined) return former;
  }
  return undefined;
}
