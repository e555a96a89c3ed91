import { Command } from "commander";
import { ThreeAgents } from "../../test/benches/three-agents";
import { serviceSpec, taskSpec, taskStatus } from "../../test/samples/specs";
import { sampleService, sampleTask } from "../../test/samples/views";
import type { TaskView } from "../contract/index";
import type { TaskSpec } from "../model/task/task";
import { registerCommands } from "./commands";
import { compatCommands } from "../compat/commands";
import type { InteractiveTerminal, Screen } from "./screen";
import type { Terminal } from "./terminal";

let agents: ThreeAgents;

beforeEach(async () => {
  agents = await ThreeAgents.start();
});

afterEach(() => agents.close());

interface Seen {
  readonly out: string;
  readonly err: string;
  readonly code: number | undefined;
}

class Exited extends Error {}

/** `covey exec ...` with this typed or piped in. */
async function covey(
  args: readonly string[],
  { typed = [], terminal }: { readonly typed?: readonly string[]; terminal?: InteractiveTerminal },
): Promise<Seen> {
  const said = { stdout: "", stderr: "" };
  let code: number | undefined;
  const process: Terminal = {
    env: { COVEY_API: agents.at("n3").url, COVEY_TOKEN: agents.token, COVEY_CA_FILE: "/ca.pem" },
    out: (text) => (said.stdout += text),
    error: (text) => (said.stderr += text),
    folder: "/",
    readFile: () => agents.ca,
    listFolder: () => [],
    outputOf: () => "",
    exit: (given) => {
      code ??= given;
      throw new Exited();
    },
  };
  const screen: Screen = {
    input: (async function* () {
      for (const text of typed) yield await Promise.resolve(Buffer.from(text));
    })(),
    show: (stream, data) => {
      said[stream] += Buffer.from(data).toString();
      return Promise.resolve();
    },
    isJoined: false,
    hasKeyboard: false,
    onInterrupt: () => undefined,
    terminal,
  };
  const program = new Command("covey");
  registerCommands(program, compatCommands, { terminal: process, screen });
  await program.parseAsync(["node", "covey", "exec", ...args]).catch((error: unknown) => {
    if (!(error instanceof Exited)) throw error;
  });
  return { out: said.stdout, err: said.stderr, code };
}

describe("covey exec", () => {
  it("hands on what comes in, shows what comes out, and ends as the command does", async () => {
    const typed = ["one ", "two"];
    const seen = await covey(["-i", "web.1", "tr", "-d", "x"], { typed });
    expect(seen).toEqual({ out: "one two", err: "", code: 0 });
    expect(agents.at("n2").exec.requests).toEqual([
      { command: ["tr", "-d", "x"], stdin: true, tty: false },
    ]);
  });

  it("drops a -- before the command, and keeps one inside it", async () => {
    await covey(["-i", "web.1", "--", "ls", "--", "-x"], {});
    expect(agents.at("n2").exec.requests).toMatchObject([{ command: ["ls", "--", "-x"] }]);
  });

  it("gives a terminal its size, and has it back as it was", async () => {
    const raw: boolean[] = [];
    const terminal: InteractiveTerminal = {
      size: () => ({ columns: 80, rows: 24 }),
      onResize: () => undefined,
      setRaw: (on) => raw.push(on),
    };
    const seen = await covey(["-it", "web.1", "sh"], { typed: ["x"], terminal });
    expect(seen.code).toBe(0);
    expect(raw).toEqual([true, false]);
    const { requests, sessions } = agents.at("n2").exec;
    expect(requests).toEqual([{ command: ["sh"], stdin: true, tty: true }]);
    expect(sessions[0]?.sizes).toEqual([[80, 24]]);
  });

  it("refuses --tty without a terminal, and says what to do", async () => {
    const seen = await covey(["-it", "web.1", "sh"], {});
    expect(seen).toMatchObject({
      code: 2,
      err: expect.stringMatching(/leave --tty out/) as string,
    });
  });

  it("takes a service's name for its only task", async () => {
    const seen = await covey(["-i", "web", "cat"], { typed: ["one"] });
    expect(seen).toEqual({ out: "one", err: "", code: 0 });
  });

  it("says why a task's command was not run", async () => {
    const seen = await covey(["nobody", "true"], {});
    expect(seen).toMatchObject({
      code: 1,
      err: expect.stringMatching(/there is no task 'nobody'/) as string,
    });
  });
});

describe("covey exec with the name of a service that has several tasks", () => {
  const members = (["n1", "n2"] as const).map((node) => ({ task: `db.${node}`, node }));

  function runMembers(...names: string[]): void {
    const dnsNames = names.map((name) => ({ name })) as unknown as TaskSpec["dnsNames"];
    const ports = [{ name: "sql", containerPort: 5432, hostPort: 5432, protocol: "tcp" }] as const;
    for (const { task, node } of members) {
      const { tasks, exec, control } = agents.at(node);
      const spec = taskSpec(task, { ports, catalogName: "db", dnsNames });
      tasks.set(task, { spec, status: taskStatus(task, node, "TASK_RUNNING") });
      exec.tasks.add(task);
      control.taskRoles.set(task, "services");
    }
    const views = members.map(({ task, node }) => ({ ...sampleTask(task, "db"), node }));
    agents.at("n1").control.taskViews = views;
    agents.at("n1").control.serviceViews = [sampleService(serviceSpec("db", { dnsNames }))];
    agents.catalog.set("db", members);
  }

  const commandsRun = () => members.map(({ node }) => agents.at(node).exec.requests.length);

  it.each(["primary", "active", "leader"])("takes the %s, and says so", async (name) => {
    runMembers("replica", name);
    agents.catalog.set(`db--${name}`, members.slice(1));
    expect(await covey(["-i", "db", "cat"], { typed: ["one"] })).toEqual({
      out: "one",
      err: `covey: db--${name} is task db.n2 on n2\n`,
      code: 0,
    });
    expect(commandsRun()).toEqual([0, 1]);
  });

  function change(...changes: Partial<TaskView>[]): void {
    const { control } = agents.at("n1");
    control.taskViews = control.taskViews.map((view, index) => ({ ...view, ...changes[index] }));
  }

  it("takes the member that an update stops last, whatever its name", async () => {
    runMembers("writer");
    const { control } = agents.at("n1");
    control.serviceViews = [sampleService(serviceSpec("db", { last: "writer" }))];
    agents.catalog.set("db--writer", members.slice(1));
    const { err } = await covey(["-i", "db", "cat"], {});
    expect([err, commandsRun()]).toEqual(["covey: db--writer is task db.n2 on n2\n", [0, 1]]);
  });

  it.each([
    ["fails its check", { healthy: false }],
    ["has the version that an update replaces", { version: "older" }],
  ])("passes over an instance that %s, and names the one that it takes", async (_case, first) => {
    runMembers();
    change(first, { version: agents.at("n1").control.serviceViews[0]?.version });
    expect(await covey(["-i", "db", "cat"], { typed: ["one"] })).toEqual({
      out: "one",
      err: "covey: a healthy instance of db is task db.n2 on n2\n",
      code: 0,
    });
    expect(commandsRun()).toEqual([0, 1]);
  });

  it.each([
    ["no instance is healthy", [], false],
    ["the primary is not healthy", ["primary"], true],
  ])("lists the tasks and runs nothing if %s", async (_case, names, healthy) => {
    runMembers(...names);
    change({ healthy }, { healthy });
    const { code, err } = await covey(["db", "true"], {});
    expect(err).toMatch(/several tasks: name one of them\nTASK +NODE\ndb.n1 +n1\ndb.n2 +n2/);
    expect([code, commandsRun()]).toEqual([2, [0, 0]]);
    expect((await covey(["-i", "db.n1", "cat"], {})).code).toBe(0);
  });
});
