/** Notices in a project's folder that Terraform's state is lost. */
import { join } from "node:path";
import { noteIn, recoverStateCommand } from "../contract/state-recovery";
import type { ClusterPlace } from "./cluster-place";
import { type Look, parseObject, upwards } from "./look";
import { clustersIn, projectFile, stacksFolder } from "./project-clusters";
import type { Terminal } from "./terminal";
import { UsageError } from "./usage-error";

export class LostStateError extends UsageError {}

interface Loss {
  /** undefined: plain Terraform, or it is not known. */
  readonly stack: string | undefined;
  readonly sign: string;
}

const stateOrBackup = /^(terraform\.(?:(.+)\.)?tfstate)(?:\.backup)?$/;
const recoveryFile = /^terraform\.(.+)\.tfstate\.recovery$/;

/**
 * One sentence for each lost state of the project, with the command that mends it.
 * @param found the clusters in the project's states; undefined: nobody has looked for them
 */
export function lostStates(
  place: Pick<Terminal, "folder">,
  look: Look,
  found?: readonly ClusterPlace[],
): string[] {
  const folder = upwards(place.folder).find((one) =>
    look.names(one).some((name) => projectFile.test(name) || recoveryFile.test(name)),
  );
  if (folder === undefined) return [];
  const damaged = damagedStates(folder, look, found ?? []);
  const lacking = found ? lackingClusters(folder, look, found) : [];
  const isTold = ({ stack }: Loss): boolean =>
    damaged.some((one) => one.stack === (stack ?? one.stack));
  // A state that cannot be read may be whole.
  if (look.failures.length > 0) return [];
  return [...damaged, ...lacking.filter((one) => !isTold(one))].map(
    ({ stack, sign }) =>
      `Terraform's state is lost: ${sign}. To bring it back, run ${recoverStateCommand(stack)}`,
  );
}

/** Local states that had resources of Covey. A destroy leaves a whole state. */
function damagedStates(folder: string, look: Look, found: readonly ClusterPlace[]): Loss[] {
  const stacks = new Map<string, string | undefined>();
  for (const name of look.names(folder)) {
    const [, state, stack] = stateOrBackup.exec(name) ?? [];
    if (state !== undefined) stacks.set(join(folder, state), stack);
  }
  // A running Terraform empties the file for a moment each time that it writes it.
  for (const { source } of found) stacks.delete(source);
  return [...stacks].flatMap(([file, stack]) => {
    // A move to a remote backend leaves an empty file behind.
    const isRemote = look.state(rootOf(folder, stack)).file === undefined;
    const sign = isRemote ? undefined : damageOf(file, look);
    return sign === undefined ? [] : { stack, sign };
  });
}

function damageOf(file: string, look: Look): string | undefined {
  const text = look.text(file);
  if (parseObject(text)) return undefined;
  if (text?.trim()) return `${file} is cut off`;
  const backup = look.text(`${file}.backup`) ?? "";
  if (!backup.includes('"covey_')) return undefined;
  if (text !== undefined) return `${file} is empty`;
  // Whether a cluster was destroyed since, only its recovery file tells.
  if (clustersIn(backup, file).length > 0) return undefined;
  return `${file} is missing, but its backup has resources (if they are destroyed, delete ${file}.backup)`;
}

/** Clusters that have a recovery file, and are in no state. */
function lackingClusters(folder: string, look: Look, found: readonly ClusterPlace[]): Loss[] {
  const names = look.names(folder);
  const states = (): string[] =>
    names
      .filter((one) => one.endsWith(".tfstate"))
      .map((one) => look.text(join(folder, one)) ?? "");
  return names.flatMap((name) => {
    const [, cluster] = recoveryFile.exec(name) ?? [];
    const has = (places: readonly ClusterPlace[]): boolean =>
      places.some((one) => one.name === cluster);
    if (cluster === undefined || has(found)) return [];
    if (states().some((one) => one.includes('"encrypted_data"') || has(clustersIn(one, ""))))
      return [];
    const { state } = noteIn(look.text(join(folder, name)) ?? "");
    const stack = state?.stack;
    if (state && state.workspace !== look.state(rootOf(folder, stack)).workspace) return [];
    return { stack, sign: `it lacks cluster '${cluster}', which has the file ${name}` };
  });
}

function rootOf(folder: string, stack: string | undefined): string {
  return stack === undefined ? folder : join(folder, stacksFolder, stack);
}
