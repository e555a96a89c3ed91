import { once } from "node:events";
import type { IncomingMessage } from "node:http";
import { Agent, request } from "node:https";
import type { MediaType } from "../../agent/src/compat/mesos/codec";
import type {
  MesosCall,
  MesosEvent,
  MesosOffer,
  TaskInfo,
} from "../../agent/src/compat/mesos/messages";
import { readBinary } from "../../agent/src/compat/mesos/wire/binary-reader";
import { writeBinary } from "../../agent/src/compat/mesos/wire/binary-writer";
import { shapes } from "../../agent/src/compat/mesos/wire/shapes";

/** The scheduler API's address, and the number of tasks to launch. */
export interface SchedulerWork {
  readonly port: number;
  readonly ca: string;
  readonly token: string;
  readonly type: MediaType;
  readonly tasks: number;
  /** Number of tasks to launch on each offer. */
  readonly tasksPerOffer: number;
}

/** Simultaneous calls, each on a connection that stays open, as in schedulers' HTTP libraries. */
const connections = 8;
const host = "127.0.0.1";

/** An ordinary Mesos scheduler: accepts offers, launches tasks, and acknowledges their statuses. */
export class SchedulerClient {
  private readonly agent = new Agent({ keepAlive: true, maxSockets: connections });
  private frameworkId = "";
  private streamId = "";
  private launched = 0;
  private rest: Buffer = Buffer.alloc(0);

  constructor(private readonly work: SchedulerWork) {}

  async subscribe(): Promise<void> {
    const answer = await this.post({
      type: "SUBSCRIBE",
      subscribe: { framework_info: { user: "root", name: "bench", failover_timeout: 60 } },
    });
    if (answer.statusCode !== 200) throw new Error(`SUBSCRIBE was answered ${answer.statusCode}`);
    this.streamId = String(answer.headers["mesos-stream-id"]);
    answer.on("data", (chunk: Buffer) => this.read(chunk));
  }

  /** RecordIO: a length, a line feed, and that many bytes. */
  private read(chunk: Buffer): void {
    let bytes = this.rest.length === 0 ? chunk : Buffer.concat([this.rest, chunk]);
    for (let at = bytes.indexOf(10); at >= 0; at = bytes.indexOf(10)) {
      const end = at + 1 + Number(bytes.toString("latin1", 0, at));
      if (bytes.length < end) break;
      this.hear(this.decode(bytes.subarray(at + 1, end)));
      bytes = bytes.subarray(end);
    }
    this.rest = bytes;
  }

  private hear(event: MesosEvent): void {
    if (event.type === "SUBSCRIBED" && "framework_id" in event.subscribed)
      this.frameworkId = event.subscribed.framework_id.value;
    if (event.type === "OFFERS") for (const offer of event.offers.offers ?? []) this.use(offer);
    if (event.type !== "UPDATE") return;
    const { task_id, agent_id, uuid } = event.update.status;
    if (uuid === undefined || agent_id === undefined) return;
    this.call({ type: "ACKNOWLEDGE", acknowledge: { task_id, agent_id, uuid } });
  }

  private use(offer: MesosOffer): void {
    const { id, agent_id } = offer;
    const count = Math.min(this.work.tasksPerOffer, this.work.tasks - this.launched);
    if (count === 0) {
      this.call({ type: "DECLINE", decline: { offer_ids: [id], filters: { refuse_seconds: 60 } } });
      return;
    }
    const task_infos = Array.from({ length: count }, () => this.task(agent_id));
    const accept = {
      offer_ids: [id],
      operations: [{ type: "LAUNCH" as const, launch: { task_infos } }],
      filters: { refuse_seconds: 60 },
    };
    this.call({ type: "ACCEPT", accept });
  }

  private task(agent_id: TaskInfo["agent_id"]): TaskInfo {
    const name = `task-${++this.launched}`;
    return {
      name,
      task_id: { value: name },
      agent_id,
      resources: [
        { name: "cpus", type: "SCALAR", scalar: { value: 0.1 } },
        { name: "mem", type: "SCALAR", scalar: { value: 64 } },
      ],
      command: { shell: false },
      container: { type: "DOCKER", docker: { image: "web:1" } },
    };
  }

  /** A refused call ends the bench. */
  private call(call: MesosCall): void {
    void this.post({ framework_id: { value: this.frameworkId }, ...call }).then((answer) => {
      answer.resume();
      if (answer.statusCode !== 202)
        throw new Error(`${call.type} was answered ${answer.statusCode}`);
    });
  }

  private async post(call: MesosCall): Promise<IncomingMessage> {
    const { port, ca, token, type } = this.work;
    const headers = {
      authorization: `Bearer ${token}`,
      "content-type": type,
      accept: type,
      ...(this.streamId === "" ? {} : { "mesos-stream-id": this.streamId }),
    };
    // The stream occupies its connection, so it must not share one with calls.
    const agent = call.type === "SUBSCRIBE" ? false : this.agent;
    const path = "/api/v1/scheduler";
    const sent = request({ host, port, ca, path, method: "POST", headers, agent });
    sent.end(type === "application/json" ? JSON.stringify(call) : writeBinary(shapes().call, call));
    const [answer] = (await once(sent, "response")) as [IncomingMessage];
    return answer;
  }

  private decode(bytes: Buffer): MesosEvent {
    const json = this.work.type === "application/json";
    return (json ? JSON.parse(bytes.toString()) : readBinary(shapes().event, bytes)) as MesosEvent;
  }
}
