import timers from "node:timers/promises";
import { CommandLine } from "../../test/benches/command-line";
import { LogsBench } from "../../test/benches/logs-bench";
import { ThreeAgents } from "../../test/benches/three-agents";
import { samplePrincipal } from "../../test/fakes/principals";
import { member } from "../../test/samples/specs";
import type { LogSearchQuery } from "../contract/log-search";
import { LogPages, searchLogs } from "./log-search";

jest.setTimeout(60_000);

const since = ["--since", "2025-12-31"];
const time = "2026-01-01T00:00:00.000Z";
let line: CommandLine;
let bench: LogsBench;

beforeAll(async () => {
  line = await CommandLine.at("127.77.5.188");
});
beforeEach(() => line.start({ logSearch: (bench = new LogsBench()).search }));
afterEach(() => line.close());

async function ended(task: string, texts: readonly string[]): Promise<void> {
  const log = bench.n2.run(task);
  for (const text of texts) log.write(text);
  await bench.n2.remove(task);
}

const out = async (...words: string[]) => (await line.run("logs", ...words)).out;

it("shows matches with their context once, without a master, and names a dead node", async () => {
  await ended("web.v1.a", ["id=7", "a", "ID=7", "b", "c", "d", "id=7"]);
  bench.members.push(member("n3", "dead"));
  Object.assign(line.fake, { isMaster: false, knownMaster: undefined });
  const shown = await line.run("logs", "web", "--grep", "id=7", "-i", "-C", "1");
  expect(shown.out.replaceAll(`${time} web.v1.a n2 `, "")).toBe(
    "| id=7\n- a\n| ID=7\n- b\n--\n- d\n| id=7\n",
  );
  expect(shown.error).toContain("node n3 was not searched");
});

it("lets no text command the terminal, also in JSON", async () => {
  const text = "\x1b[31mred\x1b[0m\t\x1b]0;title\x07\u009b2J\u202e\r";
  await ended("web.v1.a", [text]);
  expect(await out("--grep", "red")).toBe(
    `${time} web.v1.a n2 | red\t\\u001b]0;title\\u0007\\u009b2J\\u202e\n`,
  );
  const json = await out("--grep", "red", "--json");
  expect(json).toMatch(/^[ -~]+\n$/);
  expect(JSON.parse(json)).toMatchObject({ text });
});

it("drops the codes that programs write beside colours", async () => {
  await ended("web.v1.a", ["\x1b[?1h\x1b=\x1b[38:5:9m\x1b[Kerror:\x1b(B\x1b[m\x1b[K no file"]);
  expect(await out("--grep", "error")).toBe(`${time} web.v1.a n2 | error: no file\n`);
});

it("searches a removed scope, one of its services, a run, or the last matches", async () => {
  for (const task of ["pr-db.v1.a", "pr-web.v1.a", "report.r1.0.1", "web.v1.a"])
    await ended(task, ["x"]);
  const owners = async (...words: string[]) =>
    (await out("--grep", "x", ...words)).match(/(?<=Z )[^.]+/g);
  expect(await owners("--scope", "pr")).toEqual(["pr-db", "pr-web"]);
  expect(await owners("--scope", "pr", "web")).toEqual(["pr-web"]);
  expect(await owners("report/r1")).toEqual(["report"]);
  expect(await owners("--tail", "2")).toEqual(["report", "web"]);
});

it("shows all lines of a removed container, or its last ones", async () => {
  const texts = Array.from({ length: 20_000 }, (_, index) => String(index));
  await ended("web.v1.a", texts);
  expect(await out("web.v1.a")).toBe(`${texts.join("\n")}\n`);
  expect(await out("web.v1.a", "--tail", "2")).toBe("19998\n19999\n");
});

it("shows a period of a removed service, however many instances it had", async () => {
  const ids = Array.from({ length: 300 }, (_, index) => String(100 + index));
  for (const id of ids) await ended(`pr-web.v1.${id}`, ["up"]);
  expect(await out("pr-web", ...since)).toBe(ids.map((id) => `${id} n2 | up\n`).join(""));
  expect(await out("--scope", "pr", ...since)).toBe(
    ids.map((id) => `web ${id} n2 | up\n`).join(""),
  );
});

it("follows a search without showing a line twice", async () => {
  bench.clock.setWallMs(Date.now());
  const log = bench.n1.run("web.v1.a");
  for (const text of ["x 1", "x 2"]) log.write(text);
  const tell = jest.fn();
  const client = { searchLogs: (query: LogSearchQuery) => bench.search.page(query) };
  const shown = searchLogs(
    new LogPages(client, {}, tell),
    { grep: "x" },
    { follow: true, tail: 1 },
    tell,
  );
  const next = async () => String((await shown.next()).value).match(/x \d/g);
  expect(await next()).toEqual(["x 2"]);
  bench.clock.advance(1);
  log.write("x 3");
  expect(await next()).toEqual(["x 3"]);
});

it.each(["dead", "silent"] as const)(
  "follows a search through the minutes in which a node is %s",
  async (cause) => {
    bench.clock.setWallMs(Date.now());
    const now = jest.spyOn(Date, "now").mockImplementation(() => bench.clock.wallMs());
    const sleep = jest.spyOn(timers, "setTimeout").mockResolvedValue(undefined);
    const logs = [bench.n1.run("web.v1.a"), bench.n2.run("web.v1.b")];
    const answer = jest.spyOn(bench.n2.agent.search, "answer");
    const tell = jest.fn();
    const searchLogsOf = jest.fn((query: LogSearchQuery) => bench.search.page(query));
    const pages = new LogPages({ searchLogs: searchLogsOf }, {}, tell);
    const shown = searchLogs(pages, { grep: "x" }, { follow: true }, tell);
    const minute = async (text: string) => {
      for (const log of logs) log.write(text);
      bench.clock.advance(1);
      const lines = String((await shown.next()).value).match(/n\d \| x\d/g);
      bench.clock.advance(60_000);
      return lines?.join();
    };
    try {
      expect(await minute("x1")).toBe("n1 | x1,n2 | x1");
      if (cause === "dead") bench.members[1] = member("n2", "dead");
      else answer.mockRejectedValue(new Error("unreachable"));
      for (const text of ["x2", "x3", "x4"]) expect(await minute(text)).toBe(`n1 | ${text}`);
      bench.members[1] = member("n2");
      answer.mockRestore();
      expect(await minute("x5")).toBe("n1 | x5");
      expect(await minute("x6")).toBe("n2 | x2,n2 | x3,n2 | x4,n2 | x5,n1 | x6,n2 | x6");
      expect(tell).toHaveBeenLastCalledWith(expect.stringContaining("n2 answers again"));
      expect(await minute("x7")).toBe("n1 | x7,n2 | x7");
      const sinceMs = Date.parse(searchLogsOf.mock.lastCall?.[0].since ?? "");
      expect(Date.now() - sinceMs).toBeLessThan(180_000);
    } finally {
      for (const spy of [now, sleep]) spy.mockRestore();
    }
  },
);

it.each([
  [["web", "--grep", "y"], "no line matches"],
  [["wbe", "--grep", "x"], "keep no output of 'wbe'"],
  [["web", "-C", "3"], "add --grep TEXT"],
  [["--until", "1h", "-f"], "leave out --follow or --until"],
  [["--since", "1d", "--until", "2d"], "must be before --until"],
  [["--grep", "x".repeat(251)], "at most 250 characters"],
  [["--grep", "y", "--grep", "x"], "takes one text"],
  [["--since", "Jan 3 18:00"], "must be a time such as"],
  [["--since", "5"], "must be a time such as"],
  [["--since", "3600"], "must be a time such as"],
  [["--grep", "a\nb"], "must be one line"],
  [["--grep", "x", "-C", "201"], "200"],
])("says why it shows nothing (%#)", async (words, why) => {
  await ended("web.v1.a", ["x"]);
  expect(await line.run("logs", ...words)).toMatchObject({
    out: "",
    error: expect.stringContaining(why) as string,
  });
});

it("gives a principal only the output of the roles that it may read", async () => {
  for (const task of ["web.v1.a", "report.r1.0.1"]) await ended(task, ["x"]);
  const agents = await ThreeAgents.start({ logSearch: bench.search });
  const as = (role: string) => agents.client("n3", `token-of-${role}`);
  const forbidden = { problem: { status: 403 } };
  try {
    agents.principals.take(
      ["services", "jobs", "spark"].map((role) => samplePrincipal(role, { read: [role] })),
    );
    expect(await as("jobs").searchLogs({})).toMatchObject({
      lines: [{ task: "report.r1.0.1" }],
      tasks: ["report.r1.0.1"],
    });
    await expect(as("spark").searchLogs({})).rejects.toMatchObject(forbidden);
    await expect(as("jobs").logs("web.v1.a", {})).rejects.toMatchObject(forbidden);
    await expect(as("services").logs("report.r1.0.1", {})).rejects.toMatchObject(forbidden);
  } finally {
    await agents.close();
  }
});
