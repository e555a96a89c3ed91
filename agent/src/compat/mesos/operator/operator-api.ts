/**
 * Mesos' v1 operator API (src/master/http.cpp, `Master::Http::api`) on top of the master's control.
 */
import { mesosVersion } from "../../../contract/index";
import { agentSamples, masterSamples, mesosSnapshot } from "../../../api/metrics/index";
import type { Clock } from "../../../ports/clock";
import type {
  AskedAgent,
  SchedulerAnswer,
  SchedulerCaller,
  SchedulerCluster,
  SchedulerDoor,
  SchedulerRequest,
} from "../../../ports/control/scheduler-door";
import type { RootLog } from "../../../ports/log";
import type { TaskOutput } from "../../../ports/task-output";
import { answerTypeOf, refusalAnswer } from "../answers";
import type { MediaType } from "../codec";
import { masterInfo } from "../master-info";
import { CallRefused, clip, TaskRefused } from "../refusal";
import { changes } from "./changes";
import { decodeOperatorCall, encodeOperatorResponse } from "./codec";
import { EventStreams } from "./event-streams";
import { Files } from "./files";
import { agentsOf } from "./get-agents";
import { frameworksOf } from "./get-frameworks";
import { operationsOf } from "./get-operations";
import { pageOf, tasksOf } from "./get-tasks";
import type { Page } from "./get-tasks";
import { LoggingLevel } from "./logging-level";
import { maintenanceStatusOf, scheduleOf } from "./machines";
import type { OperatorCall, OperatorCallType, SetLoggingLevel } from "./messages";
import { quotaOf, rolesOf, weightsOf } from "./shares";

export interface OperatorApiOptions {
  readonly clock: Clock;
  readonly log: RootLog;
  readonly output: TaskOutput;
}

interface Asked extends SchedulerCluster {
  readonly page: Page;
  readonly wallMs: number;
  readonly loggingLevel: number;
}

type GetterType = Extract<OperatorCallType, `GET_${string}`>;
type Getter = (asked: Asked) => object;
export const getters: Readonly<Record<GetterType, Getter>> = {
  GET_HEALTH: () => ({ healthy: true }),
  GET_FLAGS: ({ agent }) => ({ flags: flagsOf(agent.status()) }),
  GET_VERSION: ({ agent }) => ({
    version_info: { version: mesosVersion, git_tag: `covey-${agent.status().version}` },
  }),
  GET_METRICS: ({ agent, master }) => ({
    metrics: Object.entries(
      mesosSnapshot([...agentSamples(agent.figures()), ...masterSamples(master.masterFigures())]),
    ).map(([name, value]) => ({ name, value })),
  }),
  GET_LOGGING_LEVEL: ({ loggingLevel: level }) => ({ level }),
  GET_MASTER: ({ agent, master }) => ({
    master_info: masterInfo(agent, agent.status().term),
    elected_time: master.inventory().electedAtMs / 1000,
  }),
  GET_STATE: (asked) => ({
    get_tasks: tasksOf(asked.master.inventory(), asked.page),
    get_executors: {},
    get_frameworks: frameworksOf(asked),
    get_agents: agentsOf(asked),
  }),
  GET_AGENTS: agentsOf,
  GET_FRAMEWORKS: frameworksOf,
  GET_EXECUTORS: () => ({}),
  GET_TASKS: ({ master, page }) => tasksOf(master.inventory(), page),
  GET_OPERATIONS: ({ master, page }) => operationsOf(master, page),
  GET_ROLES: ({ master }) => rolesOf(master),
  GET_WEIGHTS: ({ master }) => weightsOf(master),
  GET_QUOTA: ({ master }) => quotaOf(master),
  GET_MAINTENANCE_STATUS: ({ master, wallMs }) => maintenanceStatusOf(master, wallMs),
  GET_MAINTENANCE_SCHEDULE: ({ master }) => scheduleOf(master),
};

export function createOperatorApi(options: OperatorApiOptions): SchedulerDoor {
  return new OperatorApi(options);
}

class OperatorApi implements SchedulerDoor {
  private readonly streams: EventStreams;
  private readonly logging: LoggingLevel;
  private readonly files: Files;

  constructor(private readonly options: OperatorApiOptions) {
    this.streams = new EventStreams(options);
    this.logging = new LoggingLevel(options);
    this.files = new Files(options);
  }

  async answer(
    request: SchedulerRequest,
    cluster: SchedulerCluster,
    caller: SchedulerCaller,
  ): Promise<SchedulerAnswer | undefined> {
    try {
      const call = decodeOperatorCall(request.mediaType, request.body);
      const { type = "" } = call;
      if (type === "") throw invalid("Expecting 'type' to be present");
      const mediaType = answerTypeOf(request);
      if (type === "SUBSCRIBE") {
        this.streams.open(cluster, caller, mediaType);
        return undefined;
      }
      const file = this.fileOf(call, cluster);
      if (file) return respond(mediaType, type, await file);
      const asked = {
        ...cluster,
        page: pageOf(request.search),
        wallMs: this.options.clock.wallMs(),
        loggingLevel: this.logging.level,
      };
      if (isKey(type, getters)) return respond(mediaType, type, getters[type](asked));
      await this.change(call, type, { asked, request });
      return { status: 200, headers: {}, body: "" };
    } catch (error) {
      return refusalAnswer(error instanceof TaskRefused ? invalid(error.message) : error);
    }
  }

  async answerHere(request: SchedulerRequest, asked: AskedAgent): Promise<SchedulerAnswer> {
    try {
      const call = decodeOperatorCall(request.mediaType, request.body);
      const file = this.fileOf(call, asked);
      if (!file) throw invalid("only files are asked of an agent that is named");
      return respond(answerTypeOf(request), call.type ?? "", await file);
    } catch (error) {
      return refusalAnswer(error);
    }
  }

  close(): void {
    this.logging.close();
    this.streams.close();
  }

  /** undefined: the call is not about a file. */
  private fileOf(
    { type, list_files: list, read_file: read }: OperatorCall,
    asked: AskedAgent | SchedulerCluster,
  ): Promise<object> | undefined {
    if (type === "LIST_FILES" && list) return this.files.list(list.path, asked);
    if (type === "READ_FILE" && read) return this.files.read(read, asked);
    if (type !== "LIST_FILES" && type !== "READ_FILE") return undefined;
    throw invalid(`Expecting '${type.toLowerCase()}' to be present`);
  }

  private async change(
    call: OperatorCall,
    type: string,
    { asked, request }: { readonly asked: Asked; readonly request: SchedulerRequest },
  ): Promise<void> {
    const name = type.toLowerCase();
    if (!isKey(name, changes) && name !== "set_logging_level")
      throw new CallRefused(501, `${clip(type)} is not supported`);
    const part = call[name];
    if (part === undefined) throw invalid(`Expecting '${name}' to be present`);
    const { from, principal = "" } = request;
    this.options.log.info("operator call", { type, from, by: principal });
    if (name === "set_logging_level") {
      asked.demandOperator("change how much is logged");
      const { node } = asked.agent.status();
      const text = `changed the logging level of node '${node}'`;
      await asked.audited({ kind: "node", name: node, text }, () =>
        this.logging.set(part as SetLoggingLevel),
      );
      return;
    }
    // The compiler does not see that each change gets the part of its own name.
    const change = changes[name] as (
      master: Asked["master"],
      part: object,
      wallMs: number,
    ) => Promise<void>;
    await change(asked.master, part, asked.wallMs);
  }
}

function isKey<K extends string>(
  key: string,
  all: Readonly<Partial<Record<K, unknown>>>,
): key is K {
  return Object.hasOwn(all, key);
}

function respond(mediaType: MediaType, type: string, part: object): SchedulerAnswer {
  const body = encodeOperatorResponse(mediaType, { type, [type.toLowerCase()]: part });
  return { status: 200, headers: { "content-type": mediaType }, body };
}

function invalid(problem: string): CallRefused {
  return new CallRefused(400, `Failed to validate master::Call: ${problem}`);
}

function flagsOf({ cluster, voters }: ReturnType<Asked["agent"]["status"]>): object[] {
  const quorum = Math.floor(voters.length / 2) + 1;
  return Object.entries({ cluster, quorum, offer_timeout: "30secs" }).map(([name, value]) => ({
    name,
    value: String(value),
  }));
}
