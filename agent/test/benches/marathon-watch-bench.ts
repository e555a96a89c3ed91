import { guardedMaster } from "../../src/api/access/guarded-master";
import { principalAccess } from "../../src/api/access/access";
import { createMarathonApi } from "../../src/compat/marathon/marathon-api";
import type { Deployed } from "../../src/compat/marathon/deployment-id";
import type { MarathonEvent } from "../../src/compat/marathon/watch/events/event";
import type { Task } from "../../src/compat/marathon/watch/tasks";
import { servicesFramework } from "../../src/frameworks/services/services";
import type { Principal } from "../../src/model/principal";
import type { AgentControl, MasterControl } from "../../src/ports/control";
import type {
  MarathonAnswer,
  MarathonDoor,
  MarathonRequest,
} from "../../src/ports/control/marathon-door";
import { JobsBench } from "./jobs-bench";
import { servicesOf } from "./master-bench";

type More = Partial<MarathonRequest>;

interface Listener {
  /** Lets a second pass, and returns the events since the last call. */
  take(): Promise<MarathonEvent[]>;
  leave(): void;
}

/** Marathon's API on real masters with two agents in memory, and readers of its events. */
export class WatchBench {
  private door: MarathonDoor;

  private constructor(readonly cluster: JobsBench) {
    this.door = this.newDoor();
  }

  static async start(): Promise<WatchBench> {
    return new WatchBench(await JobsBench.with("n1", "n2"));
  }

  get services(): ReturnType<typeof servicesOf> {
    return servicesOf(this.cluster.control);
  }

  /** The next master's API remembers nothing. */
  async changeMaster(): Promise<void> {
    await this.cluster.changeMaster();
    this.door = this.newDoor();
  }

  /** The agents stop obeying kills. */
  deafen(): void {
    for (const agent of this.cluster.agents.values()) agent.deaf = true;
  }

  masterFor(rights: Principal["rights"]): MasterControl {
    const find = (): Principal => ({ name: "guest", rights, tokens: [], certificates: [] });
    const known = { named: find, withToken: find, withCertificate: find };
    return guardedMaster(this.cluster.control, principalAccess("guest", known));
  }

  app(id: string, more: object = {}): object {
    return {
      id,
      instances: 2,
      cpus: 0.1,
      mem: 16,
      container: { type: "DOCKER", docker: { image: "web:1" } },
      portDefinitions: [{ port: 10_500 }],
      healthChecks: [{ protocol: "HTTP", path: "/" }],
      ...more,
    };
  }

  /** Lets ten seconds pass afterwards. */
  async put(id: string, more: object = {}): Promise<Deployed> {
    const answer = await this.ask(`PUT apps${id}`, this.app(id, more));
    await this.cluster.pass(10_000);
    return answer as Deployed;
  }

  /** Resolves with the body of the answer to a request such as `GET tasks?status=running`. */
  async ask(request: string, body?: unknown, more: More = {}): Promise<unknown> {
    return (await this.answer(request, { body, ...more })).body;
  }

  async tasks(request = "GET tasks"): Promise<Task[]> {
    return ((await this.ask(request)) as { tasks: Task[] }).tasks;
  }

  /** `pace` is awaited after each piece of the stream. */
  async listen(query = "", more: More = {}, pace?: () => Promise<void>): Promise<Listener> {
    const { stream } = await this.answer(`GET events?${query}`, more);
    const left = new AbortController();
    const events: MarathonEvent[] = [];
    const read = async (): Promise<void> => {
      for await (const text of stream?.(left.signal) ?? []) {
        const [, json] = /^event: \w+\ndata: (.*)\n\n$/.exec(text) ?? [];
        if (json !== undefined) events.push(JSON.parse(json) as MarathonEvent);
        await pace?.();
      }
      events.push({ eventType: "end" });
    };
    read().catch(() => events.push({ eventType: "broken" }));
    await this.cluster.pass(1);
    return {
      take: () => this.cluster.pass(1000).then(() => events.splice(0)),
      leave: () => left.abort(),
    };
  }

  /** Rejects with an Error that has the `status` and the `body` of a refusal. */
  private async answer(request: string, more: More): Promise<MarathonAnswer> {
    const [method = "", url = ""] = request.split(" ");
    const [path = "", query] = url.split("?");
    const answering = this.door.answer({
      ...{ method, path: path.split("/"), query: new URLSearchParams(query), body: undefined },
      ...{ accept: undefined, caller: undefined, commandImage: undefined, doorAddress: undefined },
      master: this.cluster.control,
      agent: {} as AgentControl,
      ...more,
    });
    const answer = await this.cluster.settled(answering);
    if ((answer.status ?? 200) < 400) return answer;
    throw Object.assign(new Error(JSON.stringify(answer.body)), answer);
  }

  private newDoor(): MarathonDoor {
    return createMarathonApi({ services: servicesFramework, clock: this.cluster.clock });
  }
}
