import { CommandLine } from "../../test/benches/command-line";
import { sampleNode, sampleService, sampleTask } from "../../test/samples/views";
import { setsByName } from "../model/sharing/item-set";
import { noResources } from "../model/sharing/resources";

const address = "127.77.5.4";
const spec = {
  name: "web",
  image: "nginx",
  instances: 3,
  cpus: 0.5,
  memMiB: 64,
  ports: [],
  network: "bridge",
  env: {},
  command: undefined,
  health: undefined,
  constraints: [],
  killGraceMs: 3000,
} as const;

let line: CommandLine;

beforeAll(async () => {
  line = await CommandLine.at(address);
});
beforeEach(() => line.start());
afterEach(() => line.close());

describe("a task's output", () => {
  test("logs: as it was said, with what was asked for", async () => {
    line.output.said.set("web.1", ["héllo\n"]);
    const { out, code } = await line.run(
      "logs",
      "--tail",
      "5",
      "--since",
      "2026-03-01",
      "--stderr",
      "web.1",
    );
    expect({ out, code }).toEqual({ out: "héllo\n", code: 0 });
    expect(line.output.queries).toEqual([
      { follow: false, tail: 5, sinceMs: Date.parse("2026-03-01"), stream: "stderr" },
    ]);
  });

  test("logs of a service are those of its only task", async () => {
    line.fake.taskViews = [
      sampleTask("web.1", "web"),
      { ...sampleTask("web.0", "web"), state: "TASK_FAILED" },
    ];
    line.output.said.set("web.1", ["hello\n"]);
    expect((await line.run("logs", "web")).out).toBe("hello\n");
  });

  test("logs of a service of several tasks are merged by time, with those of ended ones", async () => {
    line.fake.taskViews = [sampleTask("web.1", "web"), sampleTask("web.2", "web")];
    line.output.said.set("web.0", ["crashed"]);
    line.output.said.set("web.1", ["a", "b", "c"]);
    line.output.said.set("web.2", ["x", "y"]);
    const { code, out } = await line.run("logs", "web");
    expect([code, out.replaceAll(/ n\d \| /g, ":")]).toEqual([
      0,
      "1:a\n2:x\n0:crashed\n1:b\n2:y\n1:c\n",
    ]);
  });

  test("logs of a service fail after the rest if a running instance cannot be heard", async () => {
    line.fake.taskViews = [sampleTask("web.1", "web"), sampleTask("web.2", "web")];
    line.output.said.set("web.1", ["a"]);
    const { code, out, error } = await line.run("logs", "web");
    expect([code, out]).toEqual([1, "1 n1 | a\n"]);
    expect(error).toContain("no output of web.2");
  });

  test("logs of a task that cannot be had give the agent's reason", async () => {
    const { error } = await line.run("logs", "web.27x0gfcqw3cmn.55ec502f");
    expect(error).toContain("there is no task 'web.27x0gfcqw3cmn.55ec502f'");
  });

  test("logs of a service that crashes are those of the instance that ended last", async () => {
    line.fake.taskViews = [];
    line.output.said.set("web.0", ["no such module\n"]);
    expect((await line.run("logs", "web")).out).toBe("no such module\n");
  });

  test("logs of what is neither a task nor a service", async () => {
    expect(await line.run("logs", "wbe")).toMatchObject({
      code: 1,
      error: expect.stringContaining("there is no task 'wbe'") as string,
    });
  });

  test.each([
    ["--tail", "few", /number of lines/],
    ["--since", "soon", /must be a time such as 30m/],
  ])("logs %s %s is refused", async (option, value, words) => {
    const { code, error } = await line.run("logs", option, value, "web.1");
    expect(code).toBe(2);
    expect(error).toMatch(words);
  });

  test("top: what runs and what it uses; what cannot be asked is shown without", async () => {
    line.output.said.set("web.1", []);
    expect((await line.run("top")).out).toBe(
      [
        "TASK   SERVICE  NODE  CPUS  MEMORY    LIMIT   PROCESSES",
        "web.1  web      n1    0.50  12.3 MiB  64 MiB  3",
        "api.1  api      n1    -     -         -       -",
        "",
      ].join("\n"),
    );
  });
});

describe("each command shows a table", () => {
  test("status", async () => {
    expect((await line.run("status")).out).toBe(
      [
        "CLUSTER  demo (datacenter dc1)",
        "ASKED    n1, version 0.1.0",
        `MASTER   n1 at https://${address}:7440, term 7`,
        "VOTERS   3 of 3 alive: n1 alive, n2 alive, n3 alive",
        "MEMBERS  3 alive, 0 suspect, 0 dead, 0 left",
        "CONSUL   ok",
        "DOCKER   ok",
        "BACKUP   voters: none yet; no repository",
        "",
      ].join("\n"),
    );
  });

  test("nodes", async () => {
    const sick = {
      ...sampleNode("n2"),
      draining: true,
      deactivated: true,
      unhealthy: "docker is gone",
      attributes: {},
    };
    line.fake.nodeViews = [sampleNode("n1"), sick];
    expect((await line.run("nodes")).out).toBe(
      [
        "NODE  ADDRESS    STATUS  ROLE    CPUS   MEMORY         TASKS  ATTRIBUTES  REMARK",
        "n1    127.0.0.1  alive   master  1.5/4  1024/8192 MiB  2      rack=r1     -",
        "n2    127.0.0.1  alive   voter   1.5/4  1024/8192 MiB  2      -           draining; deactivated; docker is gone",
        "",
      ].join("\n"),
    );
  });

  test("nodes, and which are gone, drained or not", async () => {
    line.fake.nodeViews = [{ ...sampleNode("n1"), draining: true, gone: true }];
    expect((await line.run("nodes")).out).toMatch(/ gone$/m);
  });

  test("nodes, with how many items of their sets are taken", async () => {
    const { total = noResources, used = noResources, ...node } = sampleNode("n1");
    const { cpus, memMiB, diskMiB, gpus, ports } = total;
    const sets = setsByName({ licences: ["a", "b"], slots: ["s1"] });
    const taken = { ...used, sets: setsByName({ licences: ["b"] }) };
    // An older master, which does not know item sets, sends none.
    const older = { cpus, memMiB, diskMiB, gpus, ports };
    line.fake.nodeViews = [
      { ...node, total: { ...total, sets }, used: taken },
      { ...sampleNode("n2"), total: older as typeof total },
    ];
    const [head, first, second] = (await line.run("nodes")).out.split("\n");
    expect(head).toMatch(/MEMORY +SETS +TASKS/);
    expect(first).toMatch(/MiB +licences 1\/2, slots 0\/1 +2/);
    expect(second).toMatch(/MiB +- +2/);
  });

  test("nodes, without numbers of one that has yet to come back to a new master", async () => {
    const { name, address, voter, master, draining, deactivated, gone } = sampleNode("n2");
    const away = { name, address, voter, master, draining, deactivated, gone };
    line.fake.nodeViews = [
      sampleNode("n1"),
      { ...away, status: "alive", attached: false, unhealthy: undefined },
    ];
    expect((await line.run("nodes")).out.split("\n")[2]).toMatch(
      /^n2 .* alive +voter +- +- +- +- +not attached to the master$/,
    );
  });

  test("services", async () => {
    const failing = {
      ...sampleService(spec),
      phase: "failing",
      healthy: 1,
      problem: "exits with 1",
    };
    line.fake.serviceViews = [failing as ReturnType<typeof sampleService>];
    expect((await line.run("services")).out).toBe(
      [
        "SERVICE  IMAGE  PHASE    WANTED  RUNNING  HEALTHY  UPDATED  PROBLEM",
        "web      nginx  failing  3       3        1        3        exits with 1",
        "",
      ].join("\n"),
    );
  });

  test("services, with one that a deploy has retired", async () => {
    const retired = { users: ["service 'front'"], isLasting: false };
    line.fake.serviceViews = [{ ...sampleService(spec), retired }];
    expect((await line.run("services")).out).toContain(
      "retired by a deploy, still used by service 'front'",
    );
  });

  test("services, with a canary that is tried out, and what keeps a certificate away", async () => {
    const canary = { ready: 1, wanted: 1, state: "waits" } as const;
    const certificate = {
      domains: ["shop.example.org"],
      notAfterMs: undefined,
      delivered: false,
      problem: "the domain does not lead here",
    };
    line.fake.serviceViews = [
      { ...sampleService(spec), canary },
      { ...sampleService({ ...spec, name: "front" }), certificate },
    ];
    const [head, web, front] = (await line.run("services")).out.split("\n");
    expect(head).toMatch(/UPDATED +CANARY +PROBLEM$/);
    expect(web).toMatch(/3 +1\/1 waits for 'covey promote' +-$/);
    expect(front).toMatch(/3 +- +certificate: the domain does not lead here$/);
  });

  test("tasks, of all services or of one", async () => {
    line.fake.taskViews = [
      sampleTask("web.1", "web"),
      { ...sampleTask("api.1", "api"), healthy: undefined },
    ];
    const lines = [
      "TASK   SERVICE  NODE  STATE    HEALTHY  PORTS                 CONTAINER     MESSAGE",
      "web.1  web      n1    running  yes      http 127.0.0.1:31000  0123456789ab  -",
      "api.1  api      n1    running  -        http 127.0.0.1:31000  0123456789ab  -",
    ];
    expect((await line.run("tasks")).out).toBe(`${lines.join("\n")}\n`);
    expect((await line.run("tasks", "web")).out).toBe(`${lines.slice(0, 2).join("\n")}\n`);
  });

  test("members", async () => {
    expect((await line.run("members")).out).toBe(
      [
        "MEMBER  ADDRESS    STATUS  INCARNATION  VOTER",
        "n1      127.0.0.1  alive   3            yes",
        "n4      127.0.0.4  dead    1            no",
        "",
      ].join("\n"),
    );
  });

  test("why: the summary, then node by node, then what ended", async () => {
    expect((await line.run("why", "web")).out).toBe(
      [
        "web: 2 of 3 instances run: no node takes the next one",
        "2 of 3 instances are healthy",
        "",
        "NODE  RULE       WHY NOT",
        "n1    resources  needs 512 MiB of memory, 128 free",
        "n2    draining   is being drained",
        "",
        "ENDED                     TASK   NODE  HOW",
        "2023-11-14T22:13:20.000Z  web.0  n2    exited with 1",
        "",
      ].join("\n"),
    );
  });
});

test("why: an instance that ended is heard, as text and to people only", async () => {
  line.output.said.set("web.0", ["\u001B[31mno such module\u001B[0m\n", "at\u0007 main.js\n"]);
  const { out } = await line.run("why", "web");
  expect(out).toMatch(/\n\nlast output of web\.0:\n {2}no such module\n {2}at main\.js\n$/);
  expect((await line.run("why", "web", "--json")).out).not.toContain("last output");
});

test.each([
  [["status"], { cluster: "demo", term: 7 }],
  [["nodes"], [{ name: "n1" }, { name: "n2" }]],
  [["services"], []],
  [["tasks"], [{ id: "web.1" }, { id: "api.1" }]],
  [["members"], [{ name: "n1" }, { name: "n4" }]],
  [["why", "web"], { service: "web", wanted: 3 }],
  [["drain", "n2"], { node: "n2", draining: true, deadlineMs: 30_000 }],
  [["undrain", "n2"], { node: "n2", draining: false }],
])("%j with --json is the API's own answer", async (words, expected) => {
  const { code, out } = await line.run(...words, "--json");
  expect(code).toBe(0);
  expect(JSON.parse(out)).toMatchObject(expected);
});

test("on a node, the agent's own configuration says it all", async () => {
  line.env = { COVEY_CONFIG: "/agent.json" };
  expect((await line.run("status")).out).toContain("demo");
});

test("--help lists every command and ends with 0", async () => {
  const { code, out } = await line.run("--help");
  expect(code).toBe(0);
  for (const name of ["status", "nodes", "services", "tasks", "members", "why", "drain", "undrain"])
    expect(out).toContain(`  ${name} `);
  expect((await line.run("why", "--help")).out).toMatch(/--api <url>.*COVEY_API/s);
});
