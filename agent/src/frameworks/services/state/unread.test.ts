import { SeededRandom } from "../../../../test/fakes/seeded-random";
import { serviceSpec, taskSpec, taskStatus } from "../../../../test/samples/specs";
import { taskLabels } from "../../../model/task/task-labels";
import type { SchedulerCall } from "../../../model/sharing/scheduler";
import type { ServiceSpec } from "../../../model/service";
import { ServicesScheduler } from "../scheduler";
import { wantedServices } from "./unread";
import { specVersion } from "../versions/version";

const at = { nowMs: 0, wallMs: 0 };
const web = serviceSpec("web", { instances: 2 });
const newer = {
  ...web,
  constraints: [{ attribute: "rack", operator: "AT_LEAST", value: "2" }],
} as unknown as ServiceSpec;
const unread = { "services/web": { why: "operator is none of ...", text: JSON.stringify(newer) } };
const agents = new Map([
  ["n1", "0.1.0"],
  ["n2", "99.0.0"],
]);
const view = { refusals: [], recovering: false, agents };

/** A master that learns first of the running tasks, and then of the stored services. */
class Office {
  readonly calls: SchedulerCall[] = [];
  readonly scheduler = new ServicesScheduler(new SeededRandom(1));

  found(taskId: string, spec: ServiceSpec): void {
    const labels = { [taskLabels.service]: spec.name, [taskLabels.version]: specVersion(spec) };
    const status = taskStatus(taskId, "n1", "TASK_RUNNING");
    const event = { kind: "update", status, spec: taskSpec(taskId, { labels }) } as const;
    this.calls.push(...this.scheduler.event(event, at));
  }

  stored(services: Record<string, ServiceSpec>): void {
    const wanted = wantedServices({ term: 1, nodes: {}, services, unread });
    this.calls.push(...this.scheduler.desired(wanted.specs, true, at, wanted.unread));
  }

  get asked(): string[] {
    return this.calls.map(({ kind }) => kind);
  }
}

describe("a service whose stored value cannot be read", () => {
  it("keeps its instances, gets no others, and is shown as far as it can be made out", () => {
    const office = new Office();
    office.found("web.1", newer);
    office.stored({});
    expect(office.asked).toEqual(["suppress"]);
    expect(office.scheduler.queries.names()).toEqual(["web"]);
    expect(office.scheduler.queries.view("web", view)).toMatchObject({
      spec: { image: "web:1", instances: 2, constraints: [{ operator: "AT_LEAST" }] },
      version: specVersion(newer),
      phase: "unreadable",
      running: 1,
      updated: 1,
    });
    expect(office.scheduler.queries.why("web", view)?.summary).toMatch(
      /cannot read what is stored of 'web' \(operator .*Upgrade the agents of n1; .*transfer n2'/,
    );
  });

  it("is not set back to what was last read where something newer runs", () => {
    const office = new Office();
    office.found("web.1", web);
    office.found("web.2", newer);
    office.found("web.3", newer);
    office.stored({ web });
    expect(office.asked).toEqual(["suppress"]);
  });

  it("is kept up as it was last read where nothing else runs", () => {
    const office = new Office();
    office.found("web.1", web);
    office.stored({ web });
    expect(office.asked).toEqual(["revive"]);
    expect(office.scheduler.queries.view("web", view)?.phase).toBe("unreadable");
  });

  it("is like any other once it can be read, or is deleted", () => {
    const office = new Office();
    office.found("web.1", newer);
    office.stored({});
    office.calls.push(...office.scheduler.desired({ web }, true, at));
    expect(office.asked).toEqual(["suppress", "revive"]);
    expect(office.scheduler.queries.view("web", view)?.phase).toBe("deploying");
    office.calls.push(...office.scheduler.desired({}, true, at));
    expect(office.asked.at(-2)).toBe("kill");
  });

  it.each(["", "no JSON", "null", "7", "[]", '{"ports":[7],"env":3,"provision":{"secrets":7}}'])(
    "is shown whatever its value is: %s",
    (text) => {
      const { specs } = wantedServices({
        term: 1,
        nodes: {},
        services: {},
        unread: { "services/web": { why: "?", text } },
      });
      expect(specs["web"]).toEqual({ ...serviceSpec("web"), ...blank, health: undefined });
    },
  );
});

const blank = { image: "", instances: 0, cpus: 0, memMiB: 0, killGraceMs: 0 };
