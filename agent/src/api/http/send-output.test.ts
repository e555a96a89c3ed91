import { type AttemptView, ApiError, type RunView } from "../../contract/index";
import { samplePrincipal } from "../../../test/fakes/principals";
import { ThreeAgents } from "../../../test/benches/three-agents";
import { sampleTask } from "../../../test/samples/views";

const [job, run] = ["nightly", "20260101T020000Z"];
const task = `${job}.${run}.0.2`;
const names = ["n1", "n2", "n3"] as const;

let agents: ThreeAgents;

beforeEach(async () => {
  agents = await ThreeAgents.start();
});

afterEach(() => agents.close());

async function read(words: Promise<AsyncIterable<Uint8Array>>): Promise<string> {
  const chunks: Uint8Array[] = [];
  for await (const chunk of await words) chunks.push(chunk);
  return Buffer.concat(chunks).toString();
}

async function refusal(asked: Promise<unknown>): Promise<ApiError["problem"]> {
  const error = await asked.catch((thrown: unknown) => thrown);
  if (error instanceof ApiError) return error.problem;
  throw new Error(`not refused: ${String(error)}`);
}

/** The task ran on this node, as far as the master knows. */
function ranOn(node: string): void {
  const view = { ...sampleTask(task, ""), role: "jobs", node };
  agents.at("n1").control.taskViews.push(view);
}

function copyOn(holder: (typeof names)[number]): void {
  for (const name of names) agents.at(name).archive.holders.set(task, holder);
  agents.at(holder).archive.copies.set(task, "copied\n");
}

describe("the output of a task whose container is gone", () => {
  it.each([
    ["n2", "n3", "was removed there"],
    ["n4", "n3", "is lost with its node"],
    ["n4", "n1", "is lost, and the master has the copy"],
    ["n2", "n2", "was removed there, and the same node has a copy"],
  ] as const)("ran on %s, copied on %s: %s", async (node, holder, _why) => {
    ranOn(node);
    copyOn(holder);
    for (const name of names) {
      const query = { tail: 3, stream: "stdout", since: "2026-01-01T00:00:00Z" } as const;
      expect(await read(agents.client(name).logs(task, query))).toBe("copied\n");
    }
    expect(agents.at(holder).archive.queries[2]).toEqual({
      follow: false,
      tail: 3,
      stream: "stdout",
      sinceMs: Date.UTC(2026, 0, 1),
    });
  });

  it("comes from a copy even if a new master has never heard of the task", async () => {
    copyOn("n3");
    expect(await read(agents.client("n2").logs(task, {}))).toBe("copied\n");
  });

  it("comes from the container as long as there is one", async () => {
    ranOn("n2");
    copyOn("n3");
    agents.at("n2").output.said.set(task, ["original\n"]);
    expect(await read(agents.client("n1").logs(task, {}))).toBe("original\n");
  });

  it("is refused as before without a copy, and where it has just been removed", async () => {
    ranOn("n4");
    expect(await refusal(agents.client("n3").logs(task, {}))).toMatchObject({
      status: 404,
      detail: `task '${task}' ran on n4, whose agent is dead: its container and its log are out of reach until the node is back`,
    });
    copyOn("n3");
    agents.at("n3").archive.copies.clear();
    expect(await refusal(agents.client("n1").logs(task, {}))).toMatchObject({
      status: 404,
      detail: expect.stringMatching(/has been removed/) as string,
    });
  });

  it.each(["copy", "container"])(
    "is for those who may read the role of jobs, if only its %s is left",
    async (left) => {
      ranOn("n2");
      if (left === "copy") copyOn("n3");
      else agents.at("n2").output.said.set(task, ["copied\n"]);
      agents.at("n2").output.role = "jobs";
      agents.principals.take([
        samplePrincipal("ann", { read: ["jobs"] }),
        samplePrincipal("eve", { read: ["services"] }),
      ]);
      for (const name of names) {
        const ann = agents.client(name, "token-of-ann");
        expect(await read(ann.logs(task, {}))).toBe("copied\n");
        const eve = agents.client(name, "token-of-eve");
        expect(await refusal(eve.logs(task, {}))).toMatchObject({
          status: 403,
          detail: expect.stringMatching(/^principal 'eve' may not look into task/) as string,
        });
      }
    },
  );
});

describe("the output of a task whose node is silent but not yet dead", () => {
  beforeEach(() => {
    const { control, archive } = agents.at("n1");
    control.taskViews.push({ ...sampleTask(task, ""), node: "n2", state: "TASK_FINISHED" });
    archive.silent.add("n2");
  });

  it.each(["n1", "n3"] as const)("comes from the copy on %s", async (holder) => {
    await agents.at("n2").api.close();
    copyOn(holder);
    expect(await read(agents.client("n3").logs(task, {}))).toBe("copied\n");
  });

  it("is refused with the reason if there is no copy", async () => {
    await expect(agents.client("n1").logs(task, {})).rejects.toThrow(
      "ran on n2, whose agent does not answer, and no copy of its output was found",
    );
  });

  it("is still asked of that node while the task runs", async () => {
    expect(await read(agents.client("n1").logs("web.1", {}))).toBe("one\ntwo ü\n");
  });
});

describe("the output of a run", () => {
  function attempt(number: number, part: string | undefined, startedMs?: number): AttemptView {
    const id = `${job}.${run}.${part ?? "0"}.${number}`;
    agents.at("n2").output.said.set(id, [`${part ?? ""}:${number}\n`]);
    agents.at("n1").control.taskViews.push({ ...sampleTask(id, ""), role: "jobs", node: "n2" });
    const ended = { exitCode: undefined, message: "", endedMs: undefined } as const;
    return { number, part, task: id, node: "n2", state: "TASK_RUNNING", startedMs, ...ended };
  }

  function knownAs(attempts: readonly AttemptView[], message = ""): void {
    const times = { nominalMs: 0, startedMs: 0, endedMs: undefined };
    const view: RunView = {
      job,
      id: run,
      cause: "schedule",
      state: "running",
      message,
      ...times,
      attempts,
    };
    agents.at("n1").control.jobs.looks.set(`${job}/${run}`, [view]);
  }

  it.each(names)("is that of its newest attempt, asked here of %s", async (name) => {
    knownAs([attempt(1, undefined, 10), attempt(2, undefined, 20)]);
    const client = agents.client(name);
    expect(await read(client.runOutput(job, run, {}))).toBe(":2\n");
    expect(await read(client.runOutput(job, run, { attempt: 1, tail: 5 }))).toBe(":1\n");
    expect(agents.at("n2").output.queries.at(-1)).toMatchObject({ tail: 5 });
  });

  it("can be had for each part", async () => {
    knownAs([attempt(1, "0", 10), attempt(2, "0"), attempt(1, "1", 12)]);
    const client = agents.client("n1");
    expect(await read(client.runOutput(job, run, { part: "1" }))).toBe("1:1\n");
    expect(await read(client.runOutput(job, run, {}))).toBe("0:2\n");
    expect(await refusal(client.runOutput(job, run, { part: "7" }))).toMatchObject({
      status: 404,
      detail: expect.stringContaining("remembers no such attempt") as string,
    });
  });

  it("is refused before it starts, with the reason", async () => {
    knownAs([], "it waits for run x");
    expect(await refusal(agents.client("n3").runOutput(job, run, {}))).toMatchObject({
      status: 404,
      detail: `run '${run}' of job '${job}' has no output, because it has not started: it waits for run x`,
    });
  });
});
