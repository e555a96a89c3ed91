import { execFileSync, spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { programInParts } from "./program-parts";

describe("a program in parts", () => {
  const folder = mkdtempSync(join(tmpdir(), "covey-parts-"));
  const file = join(folder, "covey.js");
  const command = join(folder, "command.js");
  const sources = {
    "main.ts": `
      const [, , what] = process.argv;
      const run = async () => {
        if (what === "text") console.log(JSON.stringify((await import("./part-text")).said));
        if (what === "twice") console.log((await import("./part-text")).said === (await import("./part-text")).said);
        if (what === "fail") await import("./part-fails");
        // V8's cache of compiled scripts keeps the file for six collections, or until this one.
        if (what === "memory") { gc({ type: "major", flavor: "last-resort" }); gc(); console.log(process.memoryUsage().heapUsed + process.memoryUsage().external); }
      };
      if (process.argv[3] !== "later") setImmediate(run);
      else { console.error("runs"); process.stdin.resume().on("end", () => run().catch((error) => console.log(error.message))); }`,
    "part-text.ts": "export const said = [`one\n// two\n//\n*/ ü €`, /^[µμ]+$/.test('μµ')];",
    "part-fails.ts": "export {}; throw new Error('broken');",
    "part-large.ts": `export const large = "${"x".repeat(20_000_000)}";`,
  };
  let built: string;

  beforeAll(async () => {
    sources["main.ts"] += `if (what === "large") void import("./part-large");`;
    for (let number = 0; number < 20; number++) {
      writeFileSync(join(folder, `part-${number}.ts`), `export const number = ${number};`);
      sources["main.ts"] += `if (what === "many") void import("./part-${number}");`;
    }
    for (const [name, source] of Object.entries(sources)) writeFileSync(join(folder, name), source);
    const options = {
      bundle: true,
      platform: "node",
      format: "cjs",
      minifyWhitespace: true,
    } as const;
    const made = await programInParts(join(folder, "main.ts"), /part-\w+\.ts$/, options);
    built = made.whole;
    writeFileSync(command, made.command);
  });
  beforeEach(() => writeFileSync(file, built));
  afterAll(() => rmSync(folder, { recursive: true, force: true }));

  const run = (what: string, start = file, env: NodeJS.ProcessEnv = {}) =>
    execFileSync(process.execPath, ["--expose-gc", start, what], {
      env,
      encoding: "utf8",
      stdio: "pipe",
    });
  const said = ["one\n// two\n//\n*/ ü €", true];

  async function runAfter(change: () => void) {
    const child = spawn(process.execPath, [file, "text", "later"]);
    await once(child.stderr, "data");
    change();
    child.stdin.end();
    return text(child.stdout);
  }

  it("keeps texts and regular expressions as they are, in a file of ASCII", () => {
    expect(JSON.parse(run("text"))).toEqual(said);
    expect(Buffer.byteLength(built)).toBe(built.length);
  });

  it("runs a part once", () => {
    expect(run("twice")).toBe("true\n");
  });

  it("does not keep the text of a part that it has not used", () => {
    expect(Number(run("memory"))).toBeLessThan(15_000_000);
  });

  it("names the line of the file in which an error was thrown", () => {
    const line =
      readFileSync(file, "utf8")
        .split("\n")
        .findIndex((one) => one.includes("broken")) + 1;
    expect(() => run("fail")).toThrow(`${file}:${line}:`);
  });

  describe("from its small starter", () => {
    const newHome = () => mkdtempSync(join(folder, "home-"));
    /** How many runs have added to each file of compiled code. */
    const runsIn = (home: string) =>
      readdirSync(home, { recursive: true, withFileTypes: true })
        .filter((one) => one.isFile())
        .map((one) => readFileSync(join(one.parentPath, one.name)).readUInt8());

    it("runs the same program, and V8 accepts the compiled code of the run before", () => {
      const HOME = newHome();
      for (const runs of [1, 2, 3]) {
        expect(JSON.parse(run("text", command, { HOME }))).toEqual(said);
        expect(runsIn(HOME)).toEqual([runs, runs]);
      }
    });

    it("names the whole file and its line in an error, also from compiled code", () => {
      const HOME = newHome();
      const line = built.split("\n").findIndex((one) => one.includes("broken")) + 1;
      for (let runs = 0; runs < 2; runs++)
        expect(() => run("fail", command, { HOME })).toThrow(`${file}:${line}:`);
    });

    it("keeps the code of many parts without a warning of Node.js", () => {
      const env = { HOME: newHome() };
      const { stderr } = spawnSync(process.execPath, [command, "many"], { env, encoding: "utf8" });
      expect(stderr).toBe("");
      expect(runsIn(env.HOME)).toHaveLength(21);
    });

    it("alone keeps compiled code, and not under sudo", () => {
      const HOME = newHome();
      run("text", file, { HOME });
      run("text", command, { HOME, SUDO_UID: "501" });
      expect(readdirSync(HOME)).toEqual([]);
    });
  });

  it("loads its own part after an upgrade has replaced the file", async () => {
    const output = await runAfter(() => {
      writeFileSync(`${file}.new`, "// another version");
      renameSync(`${file}.new`, file);
    });
    expect(JSON.parse(output)).toEqual(said);
  });

  it.each(["// short", `// longer\n${"/".repeat(21_000_000)}`])(
    "says that the file was overwritten (%#)",
    async (content) => {
      const output = await runAfter(() => writeFileSync(file, content));
      expect(output).toContain("was overwritten while it ran: start it again");
    },
  );
});
