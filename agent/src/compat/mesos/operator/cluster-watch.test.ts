import { FakeControl } from "../../../../test/fakes/control";
import { sampleListedTask } from "../../../../test/samples/figures";
import { sampleNode } from "../../../../test/samples/views";
import type { ListedTask } from "../../../ports/control/figures";
import { ClusterWatch } from "./cluster-watch";

const task = (id: string, state: ListedTask["status"]["state"]): ListedTask =>
  sampleListedTask(id, "f7-1", state);

function watching(tasks: readonly ListedTask[]): {
  readonly watch: ClusterWatch;
  readonly types: (next: readonly ListedTask[]) => string[];
} {
  const control = new FakeControl();
  const show = (all: readonly ListedTask[]): void => {
    control.listed = { ...control.listed, tasks: all };
  };
  show(tasks);
  const watch = new ClusterWatch({ agent: control, master: control });
  const types = (next: readonly ListedTask[]): string[] => {
    show(next);
    return [...watch.changes()].map((event) => (event as { readonly type: string }).type);
  };
  return { watch, types };
}

describe("a watch on the cluster", () => {
  /**
   * @mesos operator-event TASK_ADDED works
   * @mesos operator-event TASK_UPDATED works: each state, within a second
   */
  it("tells a task that is new and one that has changed, and nothing of one that is as it was", () => {
    const { watch, types } = watching([task("a", "TASK_STARTING")]);
    watch.subscribed(15);
    expect(types([task("a", "TASK_STARTING")])).toEqual([]);
    expect(types([task("a", "TASK_RUNNING"), task("b", "TASK_STARTING")])).toEqual([
      "TASK_UPDATED",
      "TASK_ADDED",
    ]);
  });

  /**
   * @mesos operator-event AGENT_ADDED works
   * @mesos operator-event AGENT_REMOVED works
   */
  it("tells an agent that is new, and one that is gone", () => {
    const control = new FakeControl();
    const watch = new ClusterWatch({ agent: control, master: control });
    watch.subscribed(15);
    control.nodeViews = [sampleNode("n2"), sampleNode("n3")];
    expect([...watch.changes()]).toMatchObject([
      { type: "AGENT_ADDED", agent_added: { agent: { agent_info: { id: { value: "n3" } } } } },
      { type: "AGENT_REMOVED", agent_removed: { agent_id: { value: "n1" } } },
    ]);
  });

  /**
   * @mesos operator-event SUBSCRIBED differs: has the first 1000 tasks; the others follow as
   *   TASK_ADDED
   */
  it("tells of a thousand tasks at once, and of the others afterwards", () => {
    const all = Array.from({ length: 2500 }, (_, index) => task(`t${index}`, "TASK_RUNNING"));
    const { watch, types } = watching(all);
    const { subscribed } = watch.subscribed(15) as {
      readonly subscribed: { readonly get_state: { get_tasks: { tasks: object[] } } };
    };
    expect(subscribed.get_state.get_tasks.tasks).toHaveLength(1000);
    expect([types(all), types(all), types(all)].map(({ length }) => length)).toEqual([
      1000, 500, 0,
    ]);
  });
});
