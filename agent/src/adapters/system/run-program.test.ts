import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { waitFor } from "../../../../scripts/wait";
import { programPath, runProgram } from "./run-program";

const deadlineMs = 60_000;
const usualPath = process.env["PATH"];
let folder: string;

beforeEach(() => (folder = mkdtempSync(join(tmpdir(), "covey-program-"))));
afterEach(() => {
  process.env["PATH"] = usualPath;
  rmSync(folder, { recursive: true });
});

it("feeds a program, and returns its output, its errors and its exit code", async () => {
  const input = "ä".repeat(200_000);
  const end = await runProgram(["sh", "-c", "cat; echo no >&2; exit 3"], { deadlineMs, input });
  expect(end).toMatchObject({ code: 3, output: input, errors: "no", isMissing: false });
});

it("looks in the agent's folders, then in the system's, and never in the working directory", () => {
  process.env["PATH"] = ":/opt/tools:.:/bin";
  expect(programPath()).toBe(
    "/opt/tools:/bin:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin",
  );
});

it.each([false, true])(
  "knows which program is missing (outlivesAgent: %s)",
  async (outlivesAgent) => {
    const options = { deadlineMs, outlivesAgent };
    expect(await runProgram(["no-such-program"], options)).toMatchObject({ isMissing: true });
    const end = await runProgram(["sh", "-c", "no-such-program"], options);
    expect(end).toMatchObject({ code: 127, isMissing: false });
  },
);

it("fails at the deadline, although the program has ended with 0 and its child holds the output", async () => {
  const script = 'while [ -d "$0" ]; do sleep 0.1; done &';
  const end = await runProgram(["sh", "-c", script, folder], { deadlineMs: 200 });
  expect(end).toMatchObject({ code: null, isLate: true });
});

it("stops a program that prints without end", async () => {
  const end = await runProgram(["cat", "/dev/zero"], { deadlineMs });
  expect([end.code, end.errors]).toEqual([null, "it printed more than 67108864 bytes"]);
});

describe("a program of a real process", () => {
  /** The process raises its priority where it may, as an agent does. */
  const agent = `try { require("node:os").setPriority(-5); } catch {}
    const [file, options, ...words] = process.argv.slice(1);
    require(file).runProgram(words, JSON.parse(options));`;
  const program = `trap 'echo stopped >"$0/end"; exit' TERM
    until [ "$(nice)" -ge 0 ]; do sleep 0.1; done
    touch "$0/started"
    while [ -d "$0" ] && [ ! -e "$0/finish" ]; do sleep 0.1; done
    echo finished >"$0/end"`;
  const textOf = (name: string): string | undefined =>
    existsSync(join(folder, name)) ? readFileSync(join(folder, name), "utf8") : undefined;

  it.each([
    [{}, "stopped\n"],
    [{ outlivesAgent: true }, "finished\n"],
  ])(
    "has the usual priority, and with %j it is %j when the process is killed",
    async (options, end) => {
      const words = [
        join(__dirname, "run-program.ts"),
        JSON.stringify(options),
        "sh",
        "-c",
        program,
        folder,
      ];
      const child = spawn(process.execPath, ["--import", "tsx", "-e", agent, ...words]);
      const exit = once(child, "exit");
      await waitFor("its start", deadlineMs, () => textOf("started") === "").finally(() =>
        child.kill("SIGKILL"),
      );
      await exit;
      writeFileSync(join(folder, "finish"), "");
      await waitFor("its end", deadlineMs, () => textOf("end")?.endsWith("\n"));
      expect(textOf("end")).toBe(end);
    },
    2 * deadlineMs,
  );
});
