import { samplePrincipal } from "../../../../test/fakes/principals";
import type { CallAnswer } from "../../../../test/benches/mesos-client";
import { dockerTask, SchedulerBench } from "../../../../test/benches/scheduler-bench";
import { ContainerError } from "../../../ports/containers";
import { readBinary } from "../wire/binary-reader";
import { writeBinary } from "../wire/binary-writer";
import { operatorShapes } from "../wire/shapes";

let bench: SchedulerBench;
let framework = "";
const sandbox = (task: string): string =>
  `/var/lib/mesos/slaves/S1/frameworks/${framework}/executors/${task}/runs/latest`;

beforeAll(async () => {
  bench = await SchedulerBench.listen("127.77.30.29");
  const scheduler = await bench.subscribed();
  framework = scheduler.frameworkId;
  for (const [task, node] of [
    ["db:1", "n1"],
    ["far", "n2"],
  ] as const) {
    const offer = bench.offers(scheduler).find(({ agent_id: { value } }) => value === node);
    const operations = [{ type: "LAUNCH", launch: { task_infos: [dockerTask(task, node)] } }];
    const accept = { offer_ids: offer ? [offer.id] : [], operations };
    await bench.during(scheduler.call({ type: "ACCEPT", accept }));
    await bench.until(task, () => scheduler.states().find((one) => one === `${task} TASK_RUNNING`));
  }
  const id = `${framework}.db_x3a_1`;
  bench.output.said.set(id, ["first\n", "second\n", "third\n"]);
  bench.agent.taskRoles.set(id, "eng");
});
afterAll(() => bench.close());

async function ask(call: object, path = "/api/v1", authorization?: string): Promise<CallAnswer> {
  const client = bench.client(undefined, authorization);
  return bench.during(client.send(JSON.stringify(call), {}, "POST", path));
}

const readFile = (path: string, offset = 0, length?: number): object => ({
  type: "READ_FILE",
  read_file: { path, offset, ...(length !== undefined && { length }) },
});

const textOf = (data: string): string => Buffer.from(data, "base64").toString();

async function read(path: string, offset?: number, length?: number): Promise<unknown> {
  const { status, text } = await ask(readFile(path, offset, length));
  if (status !== 200) return `${status} ${text}`;
  const { size, data } = (
    JSON.parse(text) as { readonly read_file: { readonly size: number; readonly data: string } }
  ).read_file;
  return [size, textOf(data)];
}

describe("READ_FILE", () => {
  /**
   * @mesos operator-call READ_FILE differs: output of tasks, and the end of an agent's log, see
   *   below
   */
  it("has what a task says, from any place in it", async () => {
    const path = `${sandbox("db:1")}/stdout`;
    expect(await read(path)).toEqual([19, "first\nsecond\nthird\n"]);
    expect(await read(path, 4, 5)).toEqual([19, "t\nsec"]);
    expect(await read(path, 19)).toEqual([19, ""]);
    expect(await read(path, 0, 0)).toEqual([19, ""]);
    expect(bench.output.queries.at(-1)).toMatchObject({ stream: "stdout", follow: false });
  });

  it("is the same in protobuf", async () => {
    const { call, response } = operatorShapes();
    const type = "application/x-protobuf";
    const body = writeBinary(call, readFile(`${sandbox("db:1")}/stderr`, 6, 6));
    const client = bench.client();
    const headers = { "content-type": type, accept: type };
    const answer = await bench.during(client.send(body, headers, "POST", "/api/v1"));
    expect(readBinary(response, answer.body)).toEqual({
      type: "READ_FILE",
      read_file: { size: 19, data: Buffer.from("second").toString("base64") },
    });
  });

  it("has at most 64 KiB at once", async () => {
    bench.output.said.set(`${framework}.db_x3a_1`, ["x".repeat(100_000), "y".repeat(100_000)]);
    const [size, data] = (await read(`${sandbox("db:1")}/stdout`, 90_000, 200_000)) as [
      number,
      string,
    ];
    expect([size, data.length, data.lastIndexOf("x")]).toEqual([200_000, 65_536, 9999]);
  });

  it("leads to the agent that has the task, which answers though it is not the master", async () => {
    const call = readFile(`${sandbox("far")}/stdout`);
    const { status, headers } = await ask(call);
    expect([status, headers.location]).toEqual([
      307,
      `${bench.agent.apis.get("n2")?.replace("https:", "") ?? ""}/api/v1?at=n2`,
    ]);
    bench.output.said.set(`${framework}.far`, ["here"]);
    bench.isMaster = false;
    const answer = await ask(call, "/api/v1?at=n1");
    const others = await ask({ type: "GET_HEALTH" }, "/api/v1?at=n1");
    bench.isMaster = true;
    expect(JSON.parse(answer.text)).toMatchObject({ read_file: { size: 4 } });
    expect(others).toMatchObject({
      status: 400,
      text: expect.stringContaining("only files") as string,
    });
  });

  it("has the end of the agent's own log, for who operates the cluster", async () => {
    bench.logged = { begin: 50, size: 60, data: Buffer.from("the end") };
    expect(await read("/master/log", 53)).toEqual([60, "the end"]);
    expect(await read("/slave/log", 0)).toContain("400 only the part from byte 50 on is kept here");
    bench.principals.take([samplePrincipal("ann", { read: ["/"] })]);
    const answer = await ask(readFile("/master/log", 53), "/api/v1", "Bearer token-of-ann");
    expect(answer.status).toBe(403);
  });

  it("has nothing for who may not see the task's role", async () => {
    const call = readFile(`${sandbox("db:1")}/stdout`);
    for (const [role, status] of [
      ["ads", 403],
      ["eng", 200],
    ] as const) {
      bench.principals.take([samplePrincipal("ann", { read: [role] })]);
      expect(await ask(call, "/api/v1", "Bearer token-of-ann")).toMatchObject({ status });
    }
  });

  /** @mesos status 404 works: READ_FILE and LIST_FILES of a missing file */
  it("says what is not there, and when the engine does not answer", async () => {
    expect(await read("/etc/passwd")).toBe("404 No such file or directory");
    expect(await read(`${sandbox("nobody")}/stdout`)).toBe("404 No such file or directory");
    expect(await read(sandbox("db:1"))).toContain("is a directory");
    expect(await ask({ type: "READ_FILE" })).toMatchObject({ status: 400 });
    bench.output.fails = new ContainerError("unavailable", "Docker does not answer");
    expect(await read(`${sandbox("db:1")}/stdout`)).toBe("503 Docker does not answer");
    bench.output.fails = undefined;
  });
});

/**
 * @mesos operator-call LIST_FILES differs: only `stdout` and `stderr` of a task's sandbox, without
 *   sizes
 */
it("LIST_FILES has a task's two", async () => {
  const call = { type: "LIST_FILES", list_files: { path: sandbox("db:1") } };
  expect(JSON.parse((await ask(call)).text)).toEqual({
    type: "LIST_FILES",
    list_files: {
      file_infos: ["stderr", "stdout"].map((name) => ({
        path: `${sandbox("db:1")}/${name}`,
        nlink: 1,
      })),
    },
  });
});
