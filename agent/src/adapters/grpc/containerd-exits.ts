import { Client, credentials, Metadata } from "@grpc/grpc-js";
import type { ClientReadableStream, MethodDefinition } from "@grpc/grpc-js";
import type { FollowExits } from "../../ports/containers";
import { methodOf } from "../../lib/protobuf/method";

/**
 * Sockets of the containerd that Docker starts for itself, and of the machine's own containerd,
 * which Docker uses where it exists.
 */
const dockersSockets = [
  "/run/docker/containerd/containerd.sock",
  "/run/containerd/containerd.sock",
];
const exitTopic = "/tasks/exit";
const oomTopic = "/tasks/oom";
/** Docker's own containers are in the namespace `moby`. */
const filters = [exitTopic, oomTopic].map((topic) => `namespace==moby,topic=="${topic}"`);
const againMs = 10_000;

interface Envelope {
  readonly topic: string;
  readonly event: { readonly value: TaskEvent | null } | null;
}

interface TaskEvent {
  readonly containerId: string;
  /** The container's own id for its main process, another id for a command that was run in it. */
  readonly id: string;
  readonly exitStatus: number;
}

const subscribe = subscribeMethod();

/**
 * Docker reports the end of a container after removing its network, some 100 ms later than
 * containerd, which runs it. A broken stream is opened again; Docker reports the ends in between.
 */
export const followExits: FollowExits = (heard, signal) => {
  for (const socket of dockersSockets) followSocket(socket, heard, signal);
};

export function followSocket(socket: string, ...[heard, signal]: Parameters<FollowExits>): void {
  const client = new Client(`unix:${socket}`, credentials.createInsecure());
  /** Containers that ran out of memory. Docker's events tell whether that ended them. */
  const starved = new Set<string>();
  const take = ({ topic, event }: Envelope): void => {
    const { containerId = "", id, exitStatus = 0 } = event?.value ?? {};
    if (topic === oomTopic) starved.add(containerId);
    else if (id === containerId && !starved.delete(containerId))
      heard({ containerId, exitCode: exitStatus, oomKilled: false });
  };
  let call: ClientReadableStream<Envelope> | undefined;
  const open = (): void => {
    if (signal.aborted) return;
    const { path, requestSerialize, responseDeserialize } = subscribe;
    // If the socket does not exist yet, the client waits for it and checks with growing delays.
    const patient = new Metadata({ waitForReady: true });
    call = client
      .makeServerStreamRequest(path, requestSerialize, responseDeserialize, { filters }, patient)
      .on("data", take)
      .on("error", () => undefined)
      .on("status", () => setTimeout(open, againMs).unref());
  };
  const end = (): void => {
    call?.cancel();
    client.close();
  };
  signal.addEventListener("abort", end, { once: true });
  open();
}

/**
 * github.com/containerd/containerd, api/services/events/v1 and api/events/task.proto. Here an `Any`
 * has its message in the place of its bytes.
 */
function subscribeMethod(): MethodDefinition<object, Envelope> {
  const service = "containerd.services.events.v1";
  return methodOf(
    {
      nested: {
        [service]: {
          nested: {
            Events: {
              methods: {
                Subscribe: {
                  comment: "What happens from now on.",
                  requestType: "SubscribeRequest",
                  responseType: "Envelope",
                  responseStream: true,
                },
              },
            },
            SubscribeRequest: { fields: { filters: { rule: "repeated", type: "string", id: 1 } } },
            Envelope: {
              fields: { topic: { type: "string", id: 3 }, event: { type: "Any", id: 4 } },
            },
            Any: { fields: { value: { type: "TaskEvent", id: 2 } } },
            TaskEvent: {
              fields: {
                containerId: { type: "string", id: 1 },
                id: { type: "string", id: 2 },
                exitStatus: { type: "uint32", id: 4 },
              },
            },
          },
        },
      },
    },
    `${service}.Events`,
    "Subscribe",
  );
}
