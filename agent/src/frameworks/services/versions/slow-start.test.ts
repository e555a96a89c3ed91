import { servicesBench } from "../../../../test/benches/services-bench";
import { serviceSpec, taskStatus } from "../../../../test/samples/specs";

/** Returns the verdicts after ten minutes in which the only instance reports these messages. */
function verdictsAfter(messageOf: (minute: number) => string): string[] {
  const { scheduler, world, want } = servicesBench("n1");
  want(serviceSpec("web", { instances: 1 }));
  for (let minute = 0; minute < 10; minute++) {
    for (const { spec, node } of world.tasks.values()) {
      const status = taskStatus(spec.id, node, "TASK_STAGING", { message: messageOf(minute) });
      world.tell({ kind: "update", status, spec });
    }
    world.pass(60_000);
  }
  const verdicts = scheduler.takeRequests().filter((one) => one.kind === "verdict");
  return [...new Set(verdicts.map(({ judged }) => judged.verdict.kind))];
}

it("a version is not bad while the pull of its image advances", () => {
  expect(verdictsAfter((minute) => `pulling image web:1: ${minute} of 12 layers`)).toEqual([]);
});

it("a version is bad if the pull of its image stands still", () => {
  expect(verdictsAfter(() => "pulling image web:1: 3 of 12 layers")).toEqual(["bad"]);
});
