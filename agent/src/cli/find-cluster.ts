import type { ClusterPlace } from "./cluster-place";
import { Look, upwards } from "./look";
import { LostStateError, lostStates } from "./lost-state";
import { machineClusters, nodesFolder } from "./machine-clusters";
import { isInProject, otherWorkspaces, projectClusters } from "./project-clusters";
import { table } from "./table";
import type { Terminal } from "./terminal";
import { UsageError } from "./usage-error";

interface Found {
  readonly place: ClusterPlace | undefined;
  /** Where the search looked, for people; used when nothing was found. */
  readonly looked: string;
}

/**
 * Finds the cluster of this project, or outside of projects that of this machine; with a `name`,
 * the one of that name in either. Throws UsageError if several match, none has the name, or
 * the state is lost.
 */
export function findCluster(name: string | undefined, terminal: Terminal): Found {
  const look = new Look(terminal);
  const ofProject = projectClusters(terminal, look);
  const lost = lostStates(terminal, look, ofProject);
  const isSettled = name === undefined && (ofProject.length > 0 || isInProject(terminal, look));
  const all = distinct(isSettled ? ofProject : [...ofProject, ...machineClusters(look)]);
  const meant = all.filter((one) => name === undefined || one.name === name);
  if (meant.length > 1) throw several(name, meant);
  if (meant.length === 0 && lost.length > 0) throw new LostStateError(lost.join("\n"));
  warnOf(lost, terminal);
  const [other] = upwards(terminal.folder).flatMap((folder) => otherWorkspaces(folder, look));
  const ofWorkspace = other ? ` (of the selected workspace '${other.workspace}')` : "";
  const looked = [
    `Terraform's state${ofWorkspace} in ${terminal.folder} and the folders above it`,
    isSettled
      ? "in a project, a cluster of this machine is used only with --cluster NAME"
      : `the nodes on this machine in ${nodesFolder}`,
    ...look.failures,
  ].join("; ");
  if (name !== undefined && meant.length === 0) throw unknown(name, all, looked);
  return { place: meant[0], looked };
}

/** For a command that reaches a cluster in spite of a lost state. */
export function warnOf(lost: readonly string[], terminal: Terminal): void {
  for (const one of lost) terminal.error(`covey: warning: ${one}\n`);
}

/** The project and the machine may know the same cluster; each cluster has its own CA. */
function distinct(places: readonly ClusterPlace[]): ClusterPlace[] {
  return places.filter(({ ca }, index) => places.findIndex((one) => one.ca === ca) === index);
}

function several(name: string | undefined, places: readonly ClusterPlace[]): UsageError {
  const problem =
    name === undefined
      ? "several clusters were found: choose one with --cluster NAME (COVEY_CLUSTER)"
      : `several clusters are called '${name}': name an agent of yours with --config FILE or --api URL`;
  const list = table(
    ["CLUSTER", "FOUND IN"],
    places.map((place) => [place.name, place.source]),
  );
  return new UsageError(`${problem}\n${list.trimEnd()}`);
}

function unknown(name: string, all: readonly ClusterPlace[], looked: string): UsageError {
  const names = all.length === 0 ? "none" : all.map((place) => place.name).join(", ");
  return new UsageError(`no cluster '${name}' was found, but: ${names}. Searched: ${looked}`);
}
