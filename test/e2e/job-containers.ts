import { type EventWatch, watchContainers } from "../../scripts/demo/container-events";
import type { JobContainer } from "../../agent/test/simulation/jobs-containers";
import { label } from "../../agent/src/adapters/docker/spec-label";
import { taskLabels } from "../../agent/src/model/task/task-labels";

/** The containers of a cluster's jobs, as Docker has seen them. It asks no agent. */
export class ContainersOfJobs {
  readonly #events: EventWatch;

  constructor(cluster: string) {
    this.#events = watchContainers(cluster);
  }

  /** How many have started so far, and how many have ended. */
  count(action: "start" | "die"): number {
    return this.#events.seen.filter((one) => one.action === action).length;
  }

  all(): JobContainer[] {
    const running = new Map<string, JobContainer>();
    return this.#events.seen.flatMap(({ action, id, atMs, attributes }) => {
      const container = running.get(id);
      if (action === "start") {
        const started = { ...readLabels(attributes), fromMs: atMs };
        running.set(id, started);
        return [started];
      }
      if (action === "kill" && container) container.by = "covey";
      if (action === "die" && container) {
        const exitCode = Number(attributes["exitCode"]);
        container.untilMs = atMs;
        // It may still end by itself after the signal.
        container.exitCode = container.by && exitCode !== 0 ? undefined : exitCode;
        running.delete(id);
      }
      return [];
    });
  }

  close(): void {
    this.#events.close();
  }
}

function readLabels(attributes: Readonly<Record<string, string>>): JobContainer {
  const { [label.task]: task = "", [label.node]: node = "", [label.spec]: spec = "" } = attributes;
  const { labels } = JSON.parse(spec) as { readonly labels: Readonly<Record<string, string>> };
  const part = task.split(".")[2] ?? "";
  return {
    task,
    node,
    job: labels[taskLabels.job] ?? "",
    run: labels[taskLabels.run] ?? "",
    forMs: Number(labels[taskLabels.runTime]),
    index: part === node ? 0 : Number(part),
    attempt: Number(task.slice(task.lastIndexOf(".") + 1)),
    fromMs: 0,
    untilMs: Infinity,
    exitCode: undefined,
  };
}
