import { createHash } from "node:crypto";
import { errorMessage } from "../../model/error-message";
import { type LogDriver, refusalOfDriver, trialContainer } from "../../model/node/log-driver";
import { selfTestName } from "../../model/node/self-test";
import { taskLabels } from "../../model/task/task-labels";
import type { LogDriverEngine } from "../../ports/log-driver";
import { fine, statusCodeOf } from "./engine/docker-fault";
import { connectEngine, type EngineOptions } from "./engine/engine-calls";
import { decodeSpec, label } from "./spec-label";

/** Docker waits for a silent receiver as long as the kernel does, which is about two minutes. */
const trialDeadlineMs = 300_000;

/** A digest, because options may be secrets, and every event of Docker shows labels. */
export function labelOfDriver({ name, options }: LogDriver): string {
  const text = JSON.stringify([name, Object.entries(options).toSorted()]);
  return createHash("sha256").update(text).digest("hex").slice(0, 12);
}

export function connectLogDriver(
  options: EngineOptions & { readonly cluster: string },
  driver: LogDriver,
): LogDriverEngine {
  const { cluster, node } = options;
  const { docker, engine } = connectEngine(options);
  const name = `${selfTestName(cluster, node)}_logs`;
  const refusal = (error: unknown): string => {
    // 409: the container of an earlier trial is still there, which says nothing about the driver.
    if ((statusCodeOf(error) ?? 409) === 409) throw error;
    return refusalOfDriver(errorMessage(error), driver);
  };
  const trial = async (abortSignal: AbortSignal): Promise<string | undefined> => {
    const container = docker.getContainer(name);
    await container.remove({ force: true, abortSignal }).catch(fine(404, 409));
    // dockerode's createContainer would repeat the options, and so their secrets, in the URL.
    const post = { _query: { name }, _body: trialContainer(driver) };
    const created = await engine.dial("/containers/create?", abortSignal, { post }).catch(refusal);
    if (typeof created === "string") return created;
    const said = await container.start({ abortSignal }).then(() => "", refusal);
    return /failed to initialize logging driver: (.*)/.exec(said)?.[1];
  };
  return {
    tryDriver: () => engine.call("trying the log driver", trial, { deadlineMs: trialDeadlineMs }),
    servicesWithoutDriver: async () => {
      const own = [`${label.cluster}=${cluster}`, `${label.node}=${node}`, label.spec];
      const running = await engine.call("listing containers", (abortSignal) =>
        docker.listContainers({ filters: JSON.stringify({ label: own }), abortSignal }),
      );
      const wanted = labelOfDriver(driver);
      return running
        .filter(({ Labels }) => Labels[label.logDriver] !== wanted)
        .map(({ Labels }) => decodeSpec(Labels[label.spec] ?? "", []))
        .filter(({ container }) => !container?.logDriver)
        .flatMap(({ labels }) => labels[taskLabels.service] ?? []);
    },
  };
}
