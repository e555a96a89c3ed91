import { waitFor } from "../../scripts/wait";

export interface App {
  readonly version: string;
  readonly instances: number;
  readonly deployments: readonly { readonly id: string }[];
  readonly tasks: readonly { id: string; host: string; ports: number[] }[];
}

interface Script {
  readonly ask: <T>(method: string, path: string, body?: unknown) => Promise<T>;
  readonly appOf: (id: string) => Promise<App>;
  /** Resolves when the app has no deployment. */
  readonly deployed: (id: string) => Promise<App>;
}

export const patiently = { deadlineMs: 120_000, everyMs: 200 };

export const taskIds = ({ tasks }: App): string[] => tasks.map(({ id }) => id).sort();

/** The calls of a deploy script that speaks to the door at `ADDRESS:PORT`. */
export function marathonScript(door: string): Script {
  async function ask<T>(method: string, path: string, body?: unknown): Promise<T> {
    const answer = await fetch(`http://${door}/service/marathon/v2/${path}`, {
      method,
      ...(body !== undefined && {
        headers: { "content-type": "application/json" },
        body: JSON.stringify(body),
      }),
    });
    if (answer.ok) return (await answer.json()) as T;
    throw new Error(`${answer.status} ${await answer.text()}`);
  }

  const appOf = async (id: string): Promise<App> =>
    (await ask<{ app: App }>("GET", `apps${id}`)).app;

  const deployed = (id: string): Promise<App> =>
    waitFor({ what: `the deployment of ${id}`, ...patiently }, async () => {
      const app = await appOf(id);
      return app.deployments.length === 0 ? app : undefined;
    });

  return { ask, appOf, deployed };
}
