import { FakeControl } from "../../test/fakes/control";
import { frameworkInfo } from "../../test/benches/kernel-bench";
import type { ApiClient } from "../contract/index";
import { ApiError } from "../contract/index";
import { whyQuestion } from "./why";

/** A cluster without services, and with one framework. */
function client(): ApiClient {
  const control = new FakeControl();
  const info = { info: frameworkInfo(), builtIn: false, removedAtMs: undefined };
  control.frameworkViews = [{ ...info, id: "f7-1", connected: true, tasks: 2, offers: 0 }];
  const missing = new ApiError(
    {
      type: "about:blank#not-found",
      title: "not found",
      status: 404,
      detail: "there is no service of this name",
      code: "not-found",
    },
    "https://n1:7440",
  );
  const answers: Pick<ApiClient, "why" | "whyJob" | "frameworks" | "whyFramework"> = {
    why: () => Promise.reject(missing),
    whyJob: () => Promise.reject(missing),
    frameworks: () => Promise.resolve(control.frameworks()),
    whyFramework: (id) => Promise.resolve(control.whyFramework(id)),
  };
  return answers as ApiClient;
}

it("of a framework is told node by node, in each of its roles", async () => {
  const question = whyQuestion("f7-1");
  expect(question.show(await question.ask(client(), {}))).toBe(
    [
      "f7-1: it is offered nothing: declined (1)",
      "",
      "ROLE  NODE  RULE      WHY NOT",
      "eng   n1    declined  declined it and is asked again in 5 s",
      "",
    ].join("\n"),
  );
});

it("of a framework lists its last tasks with TASK_ERROR", () => {
  const errors = [{ task: "web.1", node: "n1", atMs: 0, message: "it has\nno image" }];
  const why = { framework: "f7-1", summary: "it holds 1 offers", offers: 1, roles: [], errors };
  expect(whyQuestion("f7-1").show(why)).toContain("web.1  n1    it has no image\n");
});

it("of what is neither a service nor a framework is the refusal of the service", async () => {
  await expect(whyQuestion("wbe").ask(client(), {})).rejects.toThrow("there is no service");
});

it("of a service shows for each instance what its check said last, and whether DNS leads to it", async () => {
  const task = { service: "web", node: "n1", message: "" };
  const tasks = [
    { ...task, id: "web.1", state: "TASK_RUNNING", healthy: true, message: "healthy" },
    { ...task, id: "web.2", state: "TASK_RUNNING", healthy: false, message: "GET /: 503" },
    { ...task, id: "web.3", state: "TASK_RUNNING", healthy: undefined },
    { ...task, id: "web.4", state: "TASK_UNREACHABLE", healthy: true, message: "n1 is lost" },
  ];
  const shown = async (spec: object): Promise<string[]> => {
    const answers = {
      findService: () => Promise.resolve({ spec }),
      tasks: () => Promise.resolve(tasks),
    };
    const why = { service: "web", wanted: 4, healthy: 1, summary: "", refusals: [], failures: [] };
    const said = await whyQuestion("web").add?.(why, answers as unknown as ApiClient, {});
    return (said ?? "").trim().split("\n").slice(1);
  };
  expect(await shown({ ports: [{}], health: {} })).toEqual([
    "web.1  n1    running      yes                               healthy",
    "web.2  n1    running      no: its check fails               GET /: 503",
    "web.3  n1    running      no: its check has not passed yet  -",
    "web.4  n1    unreachable  no: it does not run               n1 is lost",
  ]);
  expect((await shown({ ports: [{}] }))[2]).toContain("running      yes");
  expect(await shown({ ports: [] })).toHaveLength(4);
  expect((await shown({ ports: [] })).join()).not.toContain("yes");
});
