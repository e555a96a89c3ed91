import { commandCalls, routeCalls } from "./calls";

const subjects = { task: "web.1", job: "report", run: "first" };

test("the bench can call each command that it times", () => {
  expect(commandCalls(subjects)).toContainEqual(["volumes", "why", "data"]);
});

test("the bench has a path for each reading route", () => {
  expect(routeCalls(subjects).map(({ path }) => path)).toContain("/v1/jobs/hello/runs/first");
});
