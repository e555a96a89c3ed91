import { CommandLine } from "../../test/benches/command-line";
import { sampleJob } from "../../test/samples/jobs";
import { serviceSpec } from "../../test/samples/specs";
import { sampleService, sampleTask } from "../../test/samples/views";

let line: CommandLine;

beforeAll(async () => {
  line = await CommandLine.at("127.77.5.86");
});
afterEach(() => line.close());

/** Each name begins with `pr-1-`, but only the first two are in that scope. */
const scopes = {
  "pr-1-web": "pr-1",
  "pr-1-worker": "pr-1",
  "pr-1-b-web": "pr-1-b",
  "pr-1-tools": undefined,
};

beforeEach(async () => {
  await line.start();
  const { fake, output } = line;
  fake.serviceViews = Object.entries(scopes).map(([name, scope]) =>
    sampleService(serviceSpec(name, { scope })),
  );
  fake.taskViews = Object.keys(scopes).map((name) => sampleTask(`${name}.1`, name));
  for (const name of Object.keys(scopes)) output.said.set(`${name}.1`, [`I am ${name}\n`]);
  fake.jobs.views = [sampleJob("nightly-report", { scope: "nightly" }), sampleJob("clean")];
});

/** The first two columns. */
async function listed(...words: string[]): Promise<string[]> {
  const { out } = await line.run(...words);
  return out
    .trimEnd()
    .split("\n")
    .map((row) => row.split(/ +/, 2).join(" "));
}

it("lists a scope by what the cluster has stored, also under a branch's spelling", async () => {
  const rows = ["SERVICE SCOPE", "pr-1-web pr-1", "pr-1-worker pr-1"];
  expect(await listed("services", "--scope", "pr-1")).toEqual(rows);
  expect(await listed("services", "--scope", "PR/1")).toEqual(rows);
  expect(await listed("services")).toContain("pr-1-tools -");
  expect(await listed("jobs", "--scope", "nightly")).toEqual([
    "NAME SCOPE",
    "nightly-report nightly",
  ]);
});

it("filters the JSON too, and gives an empty list for a scope that has only other things", async () => {
  const json = async (...words: string[]): Promise<unknown> =>
    JSON.parse((await line.run(...words, "--json")).out);
  expect(await json("services", "--scope", "pr-1-b")).toMatchObject([
    { spec: { name: "pr-1-b-web" } },
  ]);
  expect(await json("services", "--scope", "nightly")).toEqual([]);
  expect(await json("volumes", "--scope", "nightly")).toEqual([]);
});

it.each([["services"], ["jobs"], ["volumes"], ["logs"], ["logs", "web"]])(
  "%s names the known scopes for an unknown one",
  async (...words) => {
    expect(await line.run(...words, "--scope", "pr")).toMatchObject({
      code: 2,
      error: "covey: there is no scope 'pr': the scopes are nightly, pr-1, pr-1-b\n",
    });
  },
);

it("merges the logs of a scope's services, and marks each line with its service", async () => {
  const { code, out } = await line.run("logs", "--scope", "pr-1");
  expect(code).toBe(0);
  expect(out).toContain("web 1 n1 | I am pr-1-web\n");
  expect(out).toContain("worker 1 n1 | I am pr-1-worker\n");
  expect(out).not.toMatch(/pr-1-b|tools/);
});

it.each(["web", "pr-1-web"])("shows the log of the scope's service %s", async (name) => {
  expect((await line.run("logs", "--scope", "pr-1", name)).out).toBe("I am pr-1-web\n");
});

it.each(["tools", "b-web"])("does not take %s for a service of the scope", async (name) => {
  expect((await line.run("logs", "--scope", "pr-1", name)).error).toBe(
    `covey: scope 'pr-1' has no service or job '${name}': it has web, worker\n`,
  );
});

it("finds a job of the scope, and asks for a name or a scope if both are missing", async () => {
  expect((await line.run("logs", "--scope", "nightly", "report")).error).toContain(
    "job 'nightly-report' has not run yet",
  );
  expect(await line.run("logs")).toMatchObject({
    code: 2,
    error: expect.stringContaining("or give --scope") as string,
  });
});
