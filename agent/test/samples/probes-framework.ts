import * as z from "zod";
import { noFacts } from "../../src/frameworks/kit/node-facts";
import { KnownNodes } from "../../src/frameworks/kit/nodes";
import { isDying, type KnownTask, launchedTask, update } from "../../src/frameworks/kit/known-task";
import { OfferPass } from "../../src/frameworks/kit/offer-pass";
import { Placing } from "../../src/frameworks/kit/placement";
import { StoredCollection, type StoredItems } from "../../src/frameworks/kit/stored-items";
import type { DesiredState } from "../../src/model/desired-state";
import type { Offer } from "../../src/model/sharing/offer";
import type { SchedulerCall, SchedulerEvent } from "../../src/model/sharing/scheduler";
import { isTerminal, type TaskSpec, taskResources } from "../../src/model/task/task";
import type {
  BuiltInFramework,
  Framework,
  FrameworkHost,
  Instant,
} from "../../src/ports/framework";
import { taskSpec } from "./specs";

const probeSchema = z.strictObject({
  name: z.string(),
  image: z.string(),
  /** Only on nodes with this attribute, whose value matches. */
  where: z.record(z.string(), z.string()).default({}),
});
type Probe = z.output<typeof probeSchema>;

interface ProbesCommands {
  /** By name: the nodes where it runs. */
  probes(): Readonly<Record<string, readonly string[]>>;
  putProbe(probe: Probe): Promise<void>;
}

const name = "probes";
const stored = new StoredCollection(name, (value) => probeSchema.parse(value));

/** A whole built-in framework: it runs one task on every node that matches. */
export const probesFramework: BuiltInFramework<ProbesCommands> = {
  name,
  rules: {
    probes: { right: "read", doing: () => "see probes", unseen: () => ({}) },
    putProbe: { right: "launch", doing: (probe) => `run probe '${probe.name}'` },
  },
  routes: [
    { method: "GET", url: "/v1/probes", answer: (commands) => commands.probes() },
    {
      method: "PUT",
      url: "/v1/probes/:name",
      answer: (commands, request) => commands.putProbe(request.named(probeSchema, "probe")),
    },
  ],
};

export class Probes implements Framework<ProbesCommands> {
  readonly commands: ProbesCommands = {
    probes: () =>
      Object.fromEntries([...this.wanted.items.keys()].map((one) => [one, this.on(one)])),
    putProbe: async (probe) => this.host.commit([stored.put(probe.name, probe)]),
  };
  private readonly nodes = new KnownNodes();
  private readonly tasks = new Map<string, KnownTask>();
  private wanted: StoredItems<Probe> = { items: new Map(), unread: new Map() };

  constructor(private readonly host: FrameworkHost) {}

  desired(state: DesiredState): SchedulerCall[] {
    this.wanted = stored.in(state);
    return [{ kind: "revive" }];
  }

  event(event: SchedulerEvent, at: Instant): SchedulerCall[] {
    if (event.kind === "offers") return this.launch(event.offers, at);
    if (event.kind !== "update") return [];
    const { status, spec } = event;
    const task = this.tasks.get(spec.id) ?? launchedTask(spec, status.node, at.nowMs);
    update(task, status, at.nowMs);
    if (isTerminal(status.state)) this.tasks.delete(spec.id);
    else this.tasks.set(spec.id, task);
    return [{ kind: "acknowledge", taskId: spec.id, uuid: status.uuid }];
  }

  private launch(offers: readonly Offer[], at: Instant): SchedulerCall[] {
    const pass = new OfferPass(offers, this.nodes, this.host.random);
    for (const probe of this.wanted.items.values()) {
      const there = this.on(probe.name);
      const rooms = pass.rooms.filter(({ node }) => !there.includes(node));
      const spec = specOf(probe, this.host.random.hex(4));
      const constraints = Object.entries(probe.where).map(([attribute, value]) => ({
        attribute,
        operator: "LIKE" as const,
        value,
      }));
      for (const room of rooms) {
        const need = { ...spec, ports: [], constraints };
        const placing = new Placing({
          facts: noFacts,
          need,
          rooms: [room],
          tasks: [],
        });
        if (placing.next().kind === "refused") continue;
        const task = pass.launch(room, { ...spec, id: `${spec.id}.${room.node}` });
        placing.fill(taskResources(task));
        this.tasks.set(task.id, launchedTask(task, room.node, at.nowMs));
      }
    }
    return pass.calls();
  }

  private on(probe: string): string[] {
    const own = [...this.tasks.values()].filter(({ spec }) => spec.labels["probe"] === probe);
    return own
      .filter((one) => !isDying(one))
      .map(({ node }) => node)
      .sort();
  }
}

function specOf({ name: probe, image }: Probe, suffix: string): TaskSpec {
  return taskSpec(`${probe}.${suffix}`, { framework: name, image, labels: { probe } });
}
