import { revertApps } from "../change";
import { MarathonRefusal } from "../refusal";
import { type Asked, isSet, type Routes } from "../seam";
import { type Deployment, openDeployments, shownDeployment } from "./deployments";
import type { Journal } from "./journal";
import { liveFor } from "./live";

export function deploymentRoutes(journal: Journal): Routes {
  return {
    "GET deployments": (asked) => ({
      body: openDeployments(liveFor(asked), journal).map(shownDeployment),
    }),
    "DELETE deployments/*": async (asked, id = "") => {
      const deployment = openDeployments(liveFor(asked), journal).find((one) => one.id === id);
      if (!deployment)
        throw new MarathonRefusal(
          404,
          `DeploymentPlan ${id} does not exist: GET /v2/deployments lists those that are under way`,
        );
      if (!isSet(asked.request.query, "force")) return { body: await rollBack(asked, deployment) };
      await cancel(asked, deployment);
      journal.noteCancelled(id);
      return { status: 202 };
    },
  };
}

function rollBack(asked: Asked, deployment: Deployment): Promise<object> {
  refuseStop(deployment, "rolled back");
  const ids = deployment.actions.map(({ app }) => app);
  return revertApps(asked, ids);
}

async function cancel(asked: Asked, deployment: Deployment): Promise<void> {
  const open = new Set(deployment.open.map(({ app }) => app));
  const apps = liveFor(asked).apps.filter(({ id }) => open.has(id));
  if (apps.length === 0) refuseStop(deployment, "cancelled");
  for (const { view } of apps) await asked.services.abandonRollout(view.spec.name);
}

function refuseStop({ id, actions }: Deployment, done: string): void {
  const stop = actions.find(({ action }) => action === "StopApplication");
  if (stop)
    throw new MarathonRefusal(
      409,
      `deployment ${id} cannot be ${done}, because it has deleted app '${stop.app}' with its versions: post the app again`,
    );
}
