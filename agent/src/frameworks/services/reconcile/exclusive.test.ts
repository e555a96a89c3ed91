import { servicesBench as bench } from "../../../../test/benches/services-bench";
import { serviceSpec } from "../../../../test/samples/specs";

const web = serviceSpec("web", { exclusive: true });

describe("an exclusive service", () => {
  it("is updated by ending the old instance, and starting the new one when it has ended", () => {
    const { world, want, ids, kills } = bench("n1", "n2");
    want(web);
    world.settle();
    const [old = ""] = ids();
    want({ ...web, image: "web:2" });
    expect(kills()).toEqual([expect.stringContaining(`kill ${old}: replaced by version`)]);
    expect(ids()).toEqual([old]);
    world.settle();
    expect(ids()).toEqual([expect.not.stringContaining(old)]);
  });

  it("moves from a node that is drained in the same order", () => {
    const { world, want, ids } = bench("n1", "n2");
    want(web);
    world.settle();
    const [old = ""] = ids();
    const { node = "" } = world.tasks.get(old) ?? {};
    world.drain(node, true);
    expect(ids()).toEqual([old]);
    world.settle();
    expect(world.seen().map((task) => task.node)).toEqual([node === "n1" ? "n2" : "n1"]);
  });

  it("has no second instance while the node of the first is lost, and says what it waits for", () => {
    const { world, want, ids, view } = bench("n1", "n2");
    want(web);
    world.settle();
    const [only = ""] = ids();
    const { node = "" } = world.tasks.get(only) ?? {};
    world.lose(node).pass(600_000);
    expect(ids()).toEqual([only]);
    expect(view()).toMatchObject({
      phase: "unplaceable",
      problem: expect.stringMatching(
        `^node '${node}' is lost, and task ${only} may run on there: .*\\(covey forget ${node},`,
      ) as string,
    });
    world.giveBack(node);
    expect(view()?.phase).toBe("running");
    expect(ids()).toEqual([only]);
  });

  it("has another one as soon as the node of the first was declared gone", () => {
    const { world, want, ids } = bench("n1", "n2");
    want(web);
    world.settle();
    const [first = ""] = ids();
    const { node = "" } = world.tasks.get(first) ?? {};
    world.lose(node).end(first, "TASK_GONE_BY_OPERATOR", "node-lost");
    expect(ids()).toEqual([expect.not.stringContaining(first)]);
  });

  it("says why the master refuses one, where that is not known here", () => {
    const { world, want, ids, view } = bench("n1");
    want(web);
    for (let round = 0; round < 2; round++)
      world.end(ids()[0] ?? "", "TASK_ERROR", "task-invalid", "another may still run on node 'n9'");
    expect(view()?.problem).toBe(
      "the master refuses an instance of 'web': another may still run on node 'n9'",
    );
  });
});
