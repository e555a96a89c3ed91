import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { chronosProgram } from "./chronos-program";

const exported = [
  {
    name: "Report",
    parents: ["db_export"],
    command: "report --all",
    shell: true,
    container: { type: "DOCKER", image: "report:9" },
    disabled: false,
    retries: 0,
  },
  {
    name: "db_export",
    schedule: "R/2014-03-08T20:00:00.000Z/PT24H",
    command: "export.sh",
    owner: "bob@example.com",
    description: "Exports\nthe database",
    mem: 1024,
    cpus: 1,
    constraints: [["rack", "EQUALS", "rack-1"]],
    maxCompletionTime: 1800,
    environmentVariables: [{ name: "JVMOPTS", value: "-Xmx1000m" }],
    container: {
      type: "DOCKER",
      image: "etl:4",
      network: "BRIDGE",
      forcePullImage: true,
      volumes: [{ containerPath: "/var/log/", hostPath: "/logs/", mode: "RW" }],
    },
  },
  { name: "old", schedule: "R/2014-03-08T20:00:00Z/PT7M", command: "df", executor: "mine" },
  { name: "after-old", parents: ["old"], command: "df" },
];

const program = `import { type Cluster, Constraint, Schedule } from "covey";

export function addJobs(cluster: Cluster): void {
  // Exports the database
  // bob@example.com
  // TODO Chronos would run it at once, because its start has passed: 'covey run db-export' does
  // that.
  // TODO constraints: give the nodes the attribute 'rack'
  const dbExportJob = cluster.addJob("db-export", {
    image: "etl:4",
    command: ["export.sh"],
    cpus: 1,
    memory: "1GiB",
    constraints: [Constraint.cluster("rack", "rack-1")],
    env: { JVMOPTS: "-Xmx1000m" },
    retries: 2,
    retryDelay: "1m",
    timeout: "30m",
    container: {
      volumes: [{ source: "/logs/", target: "/var/log/", readOnly: false }],
      entrypoint: ["/bin/sh", "-c"],
    },
    pull: "always",
    schedule: Schedule.cron("0 20 * * *"),
  });

  cluster.addJob("report", {
    image: "report:9",
    command: ["report --all"],
    cpus: 0.1,
    memory: "128MiB",
    network: "host",
    container: { entrypoint: ["/bin/sh", "-c"] },
    after: [dbExportJob],
  });

  // TODO old is left out: executor: own executors do not exist here: give the job a command and a
  // container instead
  // TODO after-old is left out: it follows old, which is not imported
}
`;

let folder: string;

beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), "covey-import-"));
});
afterAll(() => rmSync(folder, { recursive: true }));

function importFile(content: string | Buffer): ReturnType<typeof chronosProgram> {
  const file = join(folder, "jobs.json");
  writeFileSync(file, content);
  return chronosProgram(file, Date.parse("2026-06-01T12:00:00Z"));
}

it("makes a program with the jobs of Chronos, and names those that it leaves out", () => {
  const made = importFile(JSON.stringify(exported));
  expect(made.program).toBe(program);
  expect(made.summary).toEqual([
    expect.stringMatching(/^TODO db_export: Chronos would run it at once/),
    "TODO db_export: constraints: give the nodes the attribute 'rack'",
    expect.stringMatching(/^TODO old is left out: executor/),
    "TODO after-old is left out: it follows old, which is not imported",
  ]);
});

it("takes one job, with the files of an agent, a limited schedule and arguments", () => {
  const { program: out } = importFile(
    JSON.stringify({
      name: "camus",
      command: "/srv/run.sh",
      shell: false,
      arguments: ["-v"],
      retries: 0,
      schedule: "R3/2100-01-01T02:00:00Z/P1D",
      scheduleTimeZone: "Europe/Berlin",
      fetch: [{ uri: "https://files.example/run.sh", executable: true }],
    }),
  );
  expect(out).toContain('const commandImage = "debian:12";\n');
  expect(out).toContain("image: commandImage,");
  expect(out).toContain('entrypoint: ["/srv/run.sh"]');
  expect(out).toContain('Schedule.repeat("R3/2100-01-01T02:00:00/P1D", "Europe/Berlin")');
  expect(out).toMatch(/path: "\/mnt\/mesos\/sandbox\/run.sh",\s+mode: "755"/);
});

const programWith = (...jobs: object[]): string =>
  importFile(JSON.stringify(jobs.map((job) => ({ name: "a", command: "x", ...job })))).program;

it("keeps Terraform from reading any text of a job as a template", () => {
  const out = programWith({
    command: "set -- x; echo ${1} ${name}",
    environmentVariables: [{ name: "FORMAT", value: "%{http_code}" }],
    constraints: [["rack", "LIKE", "a${2}"]],
  });
  expect(out).toContain("Constraint, literal }");
  expect(out).toContain('command: [literal("set -- x; echo ${1} ${name}")]');
  expect(out).toContain('FORMAT: literal("%{http_code}")');
  expect(out).toContain('Constraint.like("rack", literal("a${2}"))');
});

it.each([
  [{}, "// TODO It has no image"],
  [{ uris: ["http://a/b"] }, "// TODO A node fetches each URL once"],
  [{ fetch: [{ uri: "http://a/b?token=hunter", output_file: "b" }] }, "?token=${aFetchPassword}`"],
  [{ constraints: [["hostname", "EQUALS", "a.org"]] }, "// TODO constraints: write the node's"],
  [{ constraints: [["hostname", "EQUALS", "10.0.0.1"]] }, "Constraint.atAddress("],
  [{ environmentVariables: [{ name: "__proto__", value: "a" }] }, "// TODO env.__proto__: CDKTF"],
  [{ command: "echo ${TfToken[TOKEN.2]}" }, "// TODO command: CDKTF"],
  [{ shell: false, command: "redis-cli", arguments: ["-a", "hunter"] }, '["-a", aCommandPassword]'],
  [{ gpus: 1 }, "gpus: 1,"],
  [{ epsilon: "PT15M" }, 'missedWithin: "15m",'],
  [{ schedule: "R1//PT2M" }, "// Its schedule has no time left, so it runs on request."],
  [{ schedule: "R1//PT2M" }, "// TODO Chronos would run it at once"],
  [{ schedule: "R3/2012-01-01T00:00:00Z/PT5H" }, 'Schedule.repeat("R3/2026-06-01T'],
  [{ schedule: "R/2014-01-01T02:00:00Z/P1D", scheduleTimeZone: "PST" }, '"America/Los_Angeles")'],
  [{ async: false, errorCount: 3, cpu: 2 }, "// Covey does not know these fields: cpu.\n"],
])("carries %j over, or says what it does instead", (fields, said) => {
  expect(programWith(fields)).toContain(said);
});

it("keeps similar names apart", () => {
  const out = programWith(
    ...["db_export", "db-export", "step-1", "step1"].map((name) => ({ name })),
    { name: "report", parents: ["db-export"] },
    { name: "last", parents: ["step-1", "step1"] },
  );
  expect(out).toContain("// TODO report is left out: it follows db-export, which is not imported");
  expect(out).toContain("after: [step1Job, step1Job2]");
});

describe("a file that people or Windows have saved", () => {
  const text = JSON.stringify(exported, undefined, 2);
  it.each([
    ["with a byte-order mark", `\uFEFF${text}`],
    ["with line ends of Windows", text.replaceAll("\n", "\r\n")],
    ["in UTF-16", Buffer.from(`\uFEFF${text}`, "utf16le")],
    ["in UTF-16 without a mark", Buffer.from(text, "utf16le")],
    ["in UTF-16 of the other order", Buffer.from(`\uFEFF${text}`, "utf16le").swap16()],
    ["with a comma too many", text.replace(/\n\]$/, ",\n]")],
    ["with a comment", `// exported today\n${text}`],
  ])("%s is read", (_, content) => {
    expect(importFile(content).program).toBe(program);
  });

  it.each([
    ["is cut off", text.slice(0, -20), /jobs\.json is not JSON: invalid end of input at \d+:\d+/],
    ["is a page", "<html>", /jobs\.json is not JSON: invalid character '<' at 1:1/],
    ["is Latin-1", Buffer.from('{"name":"\xe4"}', "latin1"), /save it as UTF-8/],
    ["is empty", "[]", /it has no job to import: export the jobs/],
    [
      "has only a faulty job",
      '[{"name":"a","command":"b","cpus":"n/a"}]',
      /no job to import: a is left out: cpus/,
    ],
    ["is a summary", '{"jobs":[]}', /entry 1 has no name: export the jobs with GET/],
  ])("%s: the message says so", (_, content, message) => {
    expect(() => importFile(content)).toThrow(message);
  });
});
