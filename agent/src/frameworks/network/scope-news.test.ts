import { VirtualClock } from "../../../test/fakes/virtual-clock";
import { taskSpec, taskStatus } from "../../../test/samples/specs";
import { hasOwner, type ScopeAnswer, scopeWaitMs } from "../../model/node/scope-table";
import type { TaskRecord } from "../../model/task/task";
import { ControlError } from "../../ports/control";
import { ScopeNews } from "./scope-news";

class Master {
  readonly clock = new VirtualClock();
  readonly declared = new Map([["services/web", "prod"]]);
  readonly tasks: Record<string, TaskRecord[]> = { n1: [], n2: [] };
  readonly digests: Record<string, string | undefined> = {};
  isRecovering = false;
  unread: ControlError | undefined;
  news = this.elect();

  elect(): ScopeNews {
    const host = {
      clock: this.clock,
      recovering: () => this.isRecovering,
      unread: () => this.unread,
    };
    const nodes = () =>
      Object.entries(this.tasks).map(([name, tasks], index) => {
        return { name, address: `10.0.0.${index + 1}`, offered: [{ begin: 1, end: 99 }], tasks };
      });
    return (this.news = new ScopeNews(host, { declared: () => this.declared, nodes }));
  }

  declare(name: string, scope: string | undefined): void {
    if (scope === undefined) this.declared.delete(`services/${name}`);
    else this.declared.set(`services/${name}`, scope);
    this.news.definitionsChanged();
  }

  launch(name: string, node: string, hostPort: number): void {
    const ports = [{ name: "main", protocol: "tcp", containerPort: 80, hostPort } as const];
    const spec = taskSpec(`${name}.${hostPort}`, { labels: { "covey.service": name }, ports });
    this.tasks[node]?.push({ spec, status: taskStatus(spec.id, node, "TASK_STAGING") });
    this.news.taskChanged();
  }

  /** The table that a waiting node gets within half a second of the event. */
  async tableAfter(event: () => void, node = "n1") {
    let answer: ScopeAnswer | undefined;
    void this.news.answer(node, { has: this.digests[node] }).then((one) => (answer = one));
    await this.clock.advanceSettled(0);
    event();
    await this.clock.advanceSettled(500);
    const early = answer?.news;
    await this.clock.advanceSettled(scopeWaitMs);
    expect(answer).toEqual(early ? { news: early } : {});
    this.digests[node] = early?.digest ?? this.digests[node];
    return early?.table;
  }

  table(node = "n1") {
    return this.tableAfter(() => undefined, node);
  }
}

let master: Master;
beforeEach(() => void (master = new Master()));

it("tells a cluster with one scope of new services, but not of tasks", async () => {
  expect(await master.table()).toEqual({ kind: "one", owners: ["services/web"] });
  expect(await master.tableAfter(() => master.launch("web", "n1", 1))).toBeUndefined();
  expect(await master.tableAfter(() => master.declare("api", "prod"))).toMatchObject({
    owners: ["services/api", "services/web"],
  });
});

it("tells a node only of the scopes that it runs, before their new tasks start", async () => {
  master.declare("pr-1-web", "pr-1");
  master.launch("web", "n1", 1);
  await master.table();
  expect(await master.tableAfter(() => master.launch("pr-1-web", "n2", 2))).toBeUndefined();
  expect(await master.tableAfter(() => master.launch("web", "n2", 3))).toMatchObject({
    declared: ["1-99"],
    scopes: [{ owners: ["services/web"], ports: [{ ports: [1] }, { ports: [3] }] }],
  });
});

it("never takes the task of a removed preview for production's", async () => {
  master.declare("pr-1-web", "pr-1");
  master.launch("pr-1-web", "n1", 1);
  const before = await master.table();
  expect(before).toMatchObject({ scopes: [{ owners: ["services/pr-1-web"] }] });
  expect(await master.tableAfter(() => master.declare("pr-1-web", undefined))).toBeUndefined();
  master.elect();
  expect(hasOwner((await master.table())!, "services/pr-1-web")).toBe(false);
});

it.each([
  ["has not heard of all tasks", { isRecovering: true }],
  ["has not read the store", { unread: new ControlError("store-unavailable", "away") }],
])("tells nothing while it %s", async (_, state) => {
  Object.assign(master, state);
  expect(await master.table()).toBeUndefined();
  const ready = () => void Object.assign(master, { isRecovering: false, unread: undefined });
  expect(await master.tableAfter(ready)).toMatchObject({ kind: "one" });
});
