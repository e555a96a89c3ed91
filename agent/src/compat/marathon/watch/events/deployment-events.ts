import type { App } from "../../apps";
import type { Change } from "../../seam";
import { type Action, type Deployment, openDeployments } from "../deployments";
import type { Journal } from "../journal";
import type { Live } from "../live";
import type { AppsSeen, MarathonEvent } from "./event";

interface Plan extends Omit<Deployment, "open"> {
  readonly original: readonly App[];
  readonly target: readonly App[];
}

/** Tells one reader once of the beginning of each deployment, and once of its end. */
export class DeploymentEvents {
  private readonly told = new Map<string, Plan>();
  private open = new Map<string, Deployment>();

  /** `isLight`: plans leave out the apps' definitions. */
  constructor(
    private readonly journal: Journal,
    private readonly isLight: boolean,
  ) {}

  begun(live: Live, apps: AppsSeen, changes: readonly Change[]): MarathonEvent[] {
    this.open = new Map(openDeployments(live, this.journal).map((one) => [one.id, one]));
    const requested = changes.flatMap((change) => this.requested(change));
    const others = [...this.open.values()].flatMap((deployment) => {
      const among = (all: AppsSeen["now"]): App[] =>
        deployment.actions.flatMap(({ app }) => all.get(app) ?? []);
      return this.begin({ ...deployment, original: among(apps.before), target: among(apps.now) });
    });
    return [...requested, ...others];
  }

  /** Makes `ended` report the last deployments of these apps, whose beginning the reader knows. */
  recall(apps: readonly App[]): void {
    for (const app of apps) {
      const { deploymentId: id, version } = app;
      this.begin({ id, version, actions: actionsOf([], [app]), original: [], target: [app] });
    }
  }

  ended({ now }: AppsSeen): MarathonEvent[] {
    const over = [...this.told.values()].filter(({ id }) => !this.open.has(id));
    return over.flatMap((plan) => {
      const { id, target } = plan;
      this.told.delete(id);
      // If no request has touched it, Terraform or a rollback by Covey may have replaced it.
      const hasFailed =
        this.journal.hasFailed(id) ?? target.some((app) => now.get(app.id)?.deploymentId !== id);
      const step = this.stepOf(plan);
      return [
        { eventType: hasFailed ? "deployment_step_failure" : "deployment_step_success", ...step },
        { eventType: hasFailed ? "deployment_failed" : "deployment_success", id, plan: step.plan },
      ];
    });
  }

  private requested({ deploymentId: id, version, before, after }: Change): MarathonEvent[] {
    const actions = this.open.get(id)?.actions ?? actionsOf(before, after);
    const posts = after.map((app) => ({
      eventType: "api_post_event",
      uri: `/v2/apps${app.id}`,
      appDefinition: app.definition,
    }));
    return [...posts, ...this.begin({ id, version, actions, original: before, target: after })];
  }

  private begin(plan: Plan): MarathonEvent[] {
    if (this.told.has(plan.id)) return [];
    this.told.set(plan.id, plan);
    return [{ eventType: "deployment_info", ...this.stepOf(plan) }];
  }

  /** marathon-python fails on a plan without `original` and `target`. */
  private stepOf({ id, version, actions, original, target }: Plan) {
    const root = (apps: readonly App[]): object => ({
      id: "/",
      apps: apps.map(({ definition }) => definition),
      groups: [],
      dependencies: [],
      version,
    });
    const states = this.isLight ? {} : { original: root(original), target: root(target) };
    return { plan: { id, version, steps: [{ actions }], ...states }, currentStep: { actions } };
  }
}

/** The actions of a change that was carried out before the reader looked. */
function actionsOf(before: readonly App[], after: readonly App[]): Action[] {
  const remaining = new Set(after.map(({ id }) => id));
  const deleted = before.filter(({ id }) => !remaining.has(id));
  return [
    ...after.map(({ id }): Action => ({ action: "ScaleApplication", app: id })),
    ...deleted.map(({ id }): Action => ({ action: "StopApplication", app: id })),
  ];
}
