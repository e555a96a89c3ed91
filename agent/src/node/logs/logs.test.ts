import { randomBytes } from "node:crypto";
import { LogsBench } from "../../../test/benches/logs-bench";
import { SeededRandom } from "../../../test/fakes/seeded-random";
import { member } from "../../../test/samples/specs";
import { someOf } from "../../../test/share";
import { dayMs } from "../../ports/history";
import { outputTimeOf } from "../../ports/output-copies";

jest.setTimeout(60_000);

const web = "web.v1.a";
let bench: LogsBench;
beforeEach(() => {
  bench = new LogsBench();
});

const pass = (ms: number) => bench.clock.advanceSettled(ms);
const heldBytes = () =>
  [...bench.n1.shelf.files.values()].reduce((sum, { data }) => sum + data.length, 0);

function flood(task: string, mib: number): void {
  const log = bench.n1.run(task);
  for (let line = 0; line < mib * 128; line++)
    log.write(`${line} ${randomBytes(8192).toString("hex")}`);
}

describe("keeping", () => {
  it.each(Array.from({ length: someOf(40) }, (_, seed) => seed))(
    "gives each line once, whatever fails and however it is paged (seed %i)",
    async (seed) => {
      const random = new SeededRandom(seed);
      const nodes = [bench.n1, bench.n2];
      const logs = ["a", "ab", "b", "c"].map((id) => random.pick(nodes).run(`web.v1.${id}`));
      for (let line = 0; line < 400; line++) {
        const time = outputTimeOf(bench.clock.wallMs() - random.pick([0, 0, 3]));
        const padding = " ".repeat(random.pick([0, 0, 40_000]));
        random.pick(logs).write(`${line} ${random.pick(["hit", "miss"])}${padding}`, { time });
        const node = random.pick(nodes);
        if (random.chance(0.02)) await node.restart();
        // The data is written, but not committed.
        if (random.chance(0.02))
          jest.spyOn(node.shelf, "rename").mockRejectedValueOnce(new Error("crash"));
        if (random.chance(0.2)) await pass(random.pick([1, 70_000]));
      }
      jest.restoreAllMocks();
      bench.n2.unpackMs = random.pick([0, 200]);
      const question = { grep: "hit", limit: random.integer(5, 300) };
      const { lines, gaps } = await bench.find(question);
      expect(gaps).toEqual([]);
      for (const log of logs) {
        const written = log.lines.map(({ text }) => text.toString().trim());
        const own = lines.filter(({ task }) => task === log.spec.id);
        expect(own.map(({ text }) => text.trim())).toEqual(
          written.filter((text) => text.endsWith("hit")),
        );
      }
      const times = lines.map(({ time }) => time);
      expect(times).toEqual([...times].sort());
      expect((await bench.find({ ...question, order: "newest" })).lines).toEqual(lines.reverse());
    },
  );

  it("reads a silent container once, and a talkative one once a minute", async () => {
    const [silent, talkative] = [bench.n1.run(web), bench.n1.run("web.v1.b")];
    for (let second = 0; second < 600; second++) {
      talkative.write("hello");
      await pass(1000);
    }
    expect(talkative.reads).toBe(10);
    await bench.find();
    expect(silent.reads).toBe(1);
  });

  it("spends a fifth of its time on floods", async () => {
    const logs = ["a", "b", "c"].map((id) =>
      Object.assign(bench.n1.run(`web.v1.${id}`), { isFlood: true, readMs: 1000 }),
    );
    for (let second = 0; second < 150; second++) {
      for (const log of logs) log.write("more");
      await pass(1000);
    }
    for (const { reads } of logs) expect([9, 10]).toContain(reads);
  });

  it("reads a container before its removal, and one that ended under an earlier agent", async () => {
    bench.n1.run(web).write("last words");
    await bench.n1.remove(web);
    Object.assign(bench.n1.run("web.v1.b"), { state: "TASK_FAILED" }).write("unheard");
    Object.assign(bench.n1.run("web.v1.c", "spark"), { state: "TASK_FAILED" }).write("foreign");
    await bench.n1.restart();
    expect((await bench.find()).texts).toEqual(["last words", "unheard"]);
  });

  it("keeps lines for a week", async () => {
    const log = bench.n1.run(web);
    for (const text of ["first", "second"]) {
      log.write(text);
      await pass(3.4 * dayMs);
    }
    expect((await bench.find()).texts).toEqual(["first", "second"]);
    await pass(dayMs);
    expect(await bench.find()).toMatchObject({ texts: ["second"], gaps: [] });
  });

  it("cuts only the noisy service to the budget, and says so also after a restart", async () => {
    bench.n1.budgetMiB = 2;
    await bench.n1.restart();
    bench.n1.run(web).write("old and small");
    await pass(5000);
    flood("noisy.v1.a", 6);
    await pass(5000);
    await bench.n1.restart();
    expect(heldBytes()).toBeLessThan(2 * 2 ** 20);
    expect(await bench.find({ names: "web" })).toMatchObject({
      texts: ["old and small"],
      gaps: [],
    });
    expect(await bench.find({ grep: "767 " })).toMatchObject({
      lines: [{ task: "noisy.v1.a" }],
      gaps: [expect.stringMatching(/^lines of 'noisy' on n1 are missing .* raise `logs.budget`/)],
    });
    expect((await bench.find({ since: outputTimeOf(bench.clock.wallMs()) })).gaps).toEqual([]);
  });

  it("gives way when the disk fills", async () => {
    flood(web, 2);
    await pass(5000);
    bench.n1.shelf.free = 0;
    await pass(600_000);
    expect(heldBytes()).toBeLessThan(2 ** 20);
    expect((await bench.find()).gaps).toEqual([expect.stringContaining("disk is nearly full")]);
  });

  it("says that lines are unread while they cannot be stored, and stores them later", async () => {
    bench.n1.shelf.fails = new Error("ENOSPC");
    bench.n1.run(web).write("late");
    expect((await bench.find()).gaps).toEqual([expect.stringContaining("have not been read yet")]);
    bench.n1.shelf.fails = undefined;
    expect(await bench.find()).toMatchObject({ texts: ["late"], gaps: [] });
  });

  it("says that lines are missing if their container went before they could be stored", async () => {
    bench.n1.shelf.fails = new Error("ENOSPC");
    bench.n1.run(web).write("lost");
    await bench.n1.remove(web);
    bench.n1.shelf.fails = undefined;
    expect((await bench.find()).gaps).toEqual([expect.stringContaining("Docker dropped them")]);
  });

  it("reads what a faulty disk has left of a file, and goes on in another", async () => {
    const log = bench.n1.run(web);
    log.write("safe");
    await bench.find();
    const bytes = heldBytes();
    log.write("spoilt");
    await bench.find();
    for (const path of bench.n1.shelf.files.keys()) await bench.n1.shelf.truncate(path, bytes + 20);
    await bench.n1.restart();
    log.write("new");
    expect(await bench.find()).toMatchObject({
      texts: ["safe", "new"],
      gaps: [expect.stringContaining("damaged")],
    });
  });

  it("keeps the true times after the clock was set back", async () => {
    const log = bench.n1.run(web);
    log.write("ahead", { time: outputTimeOf(bench.clock.wallMs() + 3_600_000) });
    log.write("right");
    await bench.find();
    await bench.n1.restart();
    expect((await bench.find()).texts).toEqual(["right", "ahead"]);
  });
});

describe("searching", () => {
  it.each([
    [{ grep: "(a+)+$" }, ["(a+)+$"]],
    [{ grep: "stdout" }, ["to stdout"]],
    [{ grep: "error" }, []],
    [{ grep: "error", ignoreCase: true }, ["İİ ERROR Ärger"]],
    [{ grep: "Ärger" }, ["İİ ERROR Ärger"]],
    [{ grep: "äRGER", ignoreCase: true }, ["İİ ERROR Ärger"]],
    [{ grep: "two parts" }, ["two parts"]],
    [{ stream: "stderr" }, [""]],
  ] as const)("takes %j literally", async (question, texts) => {
    const log = bench.n1.run(web);
    for (const text of ["aaa", "(a+)+$", "İİ ERROR Ärger", "to stdout", "", "x"]) log.write(text);
    log.write("two p", { isEnd: false });
    log.write("arts");
    log.write("", { stream: "stderr" });
    expect((await bench.find(question)).texts).toEqual(texts);
  });

  it.each([
    [{ names: "web" }, [web]],
    [{ names: "pr-*,web", except: `pr-1-db,${web}` }, ["pr-web.v1.a"]],
    [{ scopes: ["pr-*"] }, ["pr-1-db.v1.a"]],
    [{ scopes: ["pr-*"], names: "web" }, []],
    [{ task: "report.r1" }, ["report.r1.0.1"]],
    [{ roles: ["jobs"] }, ["report.r1.0.1", "report.r12.0.1"]],
    [{ since: "2026-01-01T00:00:01Z", until: "2026-01-01T01:00:02+01:00" }, ["pr-web.v1.a"]],
  ])("chooses by %j", async (question, tasks) => {
    for (const task of [web, "pr-web.v1.a", "pr-1-db.v1.a", "report.r1.0.1", "report.r12.0.1"]) {
      bench.n2.run(task).write(task);
      await pass(1000);
    }
    expect((await bench.find(question)).texts).toEqual(tasks);
  });

  it("finds a text across changes of colour, and nothing in their codes", async () => {
    const texts = ["\x1b[31mslow\x1b[0m", "\x1b[3mUser\x1b[0m\x1b[2;1m=42", "User=42 took 31ms"];
    const log = bench.n1.run(web);
    for (const text of texts) log.write(text);
    for (const question of [{ grep: "User=42" }, { grep: "user=42", ignoreCase: true }])
      expect((await bench.find(question)).texts).toEqual(texts.slice(1));
    expect((await bench.find({ grep: "31m" })).texts).toEqual(texts.slice(2));
  });

  it.each([
    ["gcc and grep", "\x1b[01;31m\x1b[K"],
    ["tput sgr0", "\x1b(B\x1b[m"],
    ["a colour with colons", "\x1b[38:5:196m"],
    [".NET", "\x1b[?1h\x1b="],
    ["a progress bar", "\x1b[?25l\x1b7\x1b[2K\x1b[1G\x1b8"],
  ])("finds a text across the terminal codes of %s", async (_, code) => {
    const texts = ["cut off \x1b[1;", `${code}error:${code} no file`];
    const log = bench.n1.run(web);
    for (const text of texts) log.write(text);
    expect((await bench.find({ grep: "error: no" })).texts).toEqual(texts.slice(1));
  });

  it.each([
    ["Müller", "M\\u00fcller"],
    ["Müller", "M\\u00FCller"],
    ["内部", "\\u5185\\u90e8"],
    ["a😀", "a\\ud83d\\ude00"],
    ["/café/内😀", "/caf%C3%A9/%e5%86%85%F0%9F%98%80"],
    ["é%C3%A9", "%C3%A9é"],
  ])("finds %s also as %s", async (grep, escaped) => {
    const texts = ["\\u000a %0A \\ud83d %C3 %FF%80 \\u00f", `1 ${escaped}`, "other", `2 ${grep}`];
    const log = bench.n1.run(web);
    for (const text of texts) log.write(text);
    for (const question of [{ grep }, { grep: grep.toUpperCase(), ignoreCase: true }])
      expect((await bench.find(question)).texts).toEqual([texts[1], texts[3]]);
    expect((await bench.find({ grep: escaped })).texts).toContain(texts[1]);
  });

  it("takes the context from the same task, across its files", async () => {
    const [log, other] = [bench.n1.run(web), bench.n1.run("web.v1.b")];
    for (const text of ["1", "2", "3", "hit", "4", "hit", "5"]) {
      log.write(text);
      other.write("other");
      await pass(dayMs / 2);
    }
    const { lines } = await bench.find({ grep: "hit", context: 2 });
    expect(lines).toMatchObject([
      { before: [{ text: "2" }, { text: "3" }], after: [{ text: "4" }] },
      { before: [{ text: "4" }], after: [{ text: "5" }] },
    ]);
  });

  it("splits a long search into calls that a node answers in time", async () => {
    flood(web, 5);
    bench.n1.unpackMs = 500;
    const { lines, gaps, pages } = await bench.find({ grep: "639 " });
    expect([lines.length, gaps, pages > 4]).toEqual([1, [], true]);
  });

  it("names the nodes that it could not search, and waits for a silent one once", async () => {
    bench.members.push(member("mute"), member("gone", "dead"));
    const log = bench.n2.run(web);
    for (const text of ["a", "b", "c"]) log.write(text);
    expect(await bench.find({ limit: 1 })).toMatchObject({
      texts: ["a", "b", "c"],
      gaps: [/gone .* dead/, /mute .* not answer/].map((one): unknown =>
        expect.stringMatching(one),
      ),
    });
    expect(bench.clock.nowMs()).toBeLessThan(5000);
  });

  it("names dead nodes that the mesh has forgotten: a voter always, and others for a week", async () => {
    const named = async () => (await bench.search.page({})).gaps.map(({ node }) => node);
    bench.members.pop();
    bench.search.memberChanged("n3", "dead");
    expect(await named()).toEqual(["n2", "n3"]);
    await pass(8 * dayMs);
    expect(await named()).toEqual(["n2"]);
  });

  it("finds the newest matches, and refuses a search beyond the limit at once", async () => {
    const log = bench.n2.run(web);
    for (const text of ["a", "b", "c"]) log.write(text);
    const searches = Array.from({ length: 64 }, () =>
      bench.search.page({ order: "newest", limit: 2 }),
    );
    await expect(bench.search.page({})).rejects.toThrow("runs 64 searches");
    expect((await Promise.all(searches))[63]?.lines).toMatchObject([{ text: "c" }, { text: "b" }]);
    expect((await bench.find()).lines).toHaveLength(3);
  });
});
