import { sampleTask } from "../../test/samples/views";
import { type ApiClient, ApiError, type TaskView } from "../contract/index";
import { withTask } from "./one-task";

/** The calls that the search makes. Each costs up to nine round trips through SSH. */
async function callsFor(name: string, listed: TaskView[] | ApiError): Promise<string[]> {
  const calls: string[] = [];
  const tasks = () => {
    calls.push("list");
    return listed instanceof ApiError ? Promise.reject(listed) : Promise.resolve(listed);
  };
  await withTask(name, { tasks } as unknown as ApiClient, {}, (task, node) =>
    Promise.resolve(calls.push(`${task} at ${node ?? "any"}`)),
  );
  return calls;
}

const task = (state: TaskView["state"]): TaskView => ({
  ...sampleTask("web.1", "web"),
  node: "n2",
  state,
});
const noMaster = new ApiError({ status: 503, code: "no-master" } as never, "n1");

test.each<[string, string, TaskView[] | ApiError, string[]]>([
  ["a task's id is used at once", "web.1", [], ["web.1 at any"]],
  [
    "a service's task is asked for on its node",
    "web",
    [task("TASK_RUNNING")],
    ["list", "web.1 at n2"],
  ],
  ["the master explains a lost task", "web", [task("TASK_UNREACHABLE")], ["list", "web.1 at any"]],
  ["a framework's task may have a plain name", "plain", [], ["list", "plain at any"]],
  ["such a task is found without a master", "plain", noMaster, ["list", "plain at any"]],
])("%s", async (_title, name, listed, calls) => {
  expect(await callsFor(name, listed)).toEqual(calls);
});
