import { systemClock } from "../../adapters/system/clock";
import { type CompatApis, compatRoutes } from "../../compat/routes/compat-routes";
import type { MesosApis } from "../../compat/routes/scheduler-route";
import type { AgentConfig } from "../../contract/index";
import { jobsFramework } from "../../frameworks/jobs/jobs";
import { servicesFramework } from "../../frameworks/services/services";
import type { RootLog } from "../../ports/log";
import type { TaskOutput } from "../../ports/task-output";
import type { NodePart, PartContext } from "../part";

/** The APIs of Mesos, Marathon and Chronos. */
export function compatPart({ config, log }: PartContext, output: TaskOutput): NodePart {
  const apis = { mesos: mesosApis(config, log, output), ...restApis(config) };
  return { api: { extension: compatRoutes(apis) } };
}

/** Loaded at the first request, so that an agent without Mesos clients stays small. */
function mesosApis({ mesos }: AgentConfig, log: RootLog, output: TaskOutput): MesosApis {
  const world = { clock: systemClock, log, output };
  return {
    "/api/v1/scheduler": async () => {
      const { createSchedulerApi } = await import("../../compat/mesos/scheduler/scheduler-api.js");
      return createSchedulerApi({ ...world, ...mesos });
    },
    "/api/v1": async () => {
      const { createOperatorApi } = await import("../../compat/mesos/operator/operator-api.js");
      return createOperatorApi(world);
    },
  };
}

/** Each is loaded at its first request, as Mesos' APIs are. */
function restApis({ mesos }: AgentConfig): Pick<CompatApis, "chronos" | "marathon"> {
  return {
    chronos: async () => {
      const { createChronosApi } = await import("../../compat/chronos/chronos-api.js");
      return createChronosApi({
        jobs: jobsFramework,
        clock: systemClock,
        ...mesos,
      });
    },
    marathon: async () => {
      const { createMarathonApi } = await import("../../compat/marathon/marathon-api.js");
      return createMarathonApi({ services: servicesFramework, clock: systemClock, ...mesos });
    },
  };
}
