/**
 * A deployment is the last change of some services, for as long as one of them has not carried it
 * out. Its id is stored with the services, so every master lists the same.
 */
import { grouped } from "../../../model/groups";
import { taskLabels } from "../../../model/task/task-labels";
import type { ListedTask } from "../../../ports/control/figures";
import type { App } from "../apps";
import { uuidOf } from "../deployment-id";
import type { Journal } from "./journal";
import type { Live } from "./live";
import { serviceOf } from "./tasks";

export interface Action {
  readonly action: "RestartApplication" | "ScaleApplication" | "StopApplication";
  readonly app: string;
}

export interface Deployment {
  readonly id: string;
  readonly version: string;
  readonly actions: readonly Action[];
  /** The actions that are not done yet. */
  readonly open: readonly Action[];
}

interface Part extends Action {
  readonly id: string;
  readonly version: string;
  readonly isOpen: boolean;
}

export function isDeploying(live: Live, app: App): boolean {
  return live.rolloutOf(app)?.isOver === false;
}

export function openDeployments(live: Live, journal: Journal): Deployment[] {
  const parts = [...live.apps.map((app) => partOf(live, app)), ...stops(live, journal)];
  return [...grouped(parts, ({ id }) => id)].flatMap(([id, own]) => {
    const open = own.filter(({ isOpen }) => isOpen);
    const [first] = open;
    if (!first) return [];
    return { id, version: first.version, actions: own.map(actionOf), open: open.map(actionOf) };
  });
}

const actionOf = ({ action, app }: Action): Action => ({ action, app });

function partOf(live: Live, app: App): Part {
  return {
    id: app.deploymentId,
    version: app.version,
    action: live.rolloutOf(app)?.isReplacing ? "RestartApplication" : "ScaleApplication",
    app: app.id,
    isOpen: isDeploying(live, app),
  };
}

/** A deletion lasts until the tasks have ended. It does not wait for a node that is lost. */
function stops(live: Live, journal: Journal): Part[] {
  const parts = new Map<string, Part>();
  for (const orphan of live.orphans()) {
    const { appId: app, state, version } = live.taskOf(orphan);
    const known = journal.deletionOf(serviceOf(orphan)) ?? { id: idOfStop(orphan), version };
    if (state !== "TASK_UNREACHABLE")
      parts.set(app, { ...known, action: "StopApplication", app, isOpen: true });
  }
  return [...parts.values()];
}

/** Names a deletion that another master or API has begun, because the store keeps no trace of it. */
function idOfStop(task: ListedTask): string {
  return uuidOf(`stop ${serviceOf(task)} ${task.spec.labels[taskLabels.version] ?? ""}`);
}

/** An item of `GET /v2/deployments`. Covey carries out all actions at once, so there is one step. */
export function shownDeployment({ id, version, actions, open }: Deployment): object {
  return {
    id,
    version,
    affectedApps: actions.map(({ app }) => app),
    affectedPods: [],
    steps: [{ actions }],
    currentActions: open.map((action) => ({ ...action, readinessCheckResults: [] })),
    currentStep: 1,
    totalSteps: 1,
  };
}
