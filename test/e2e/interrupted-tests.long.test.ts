/** `npm test` that is ended by Ctrl-C or SIGKILL while a test file has a running cluster. */
import { spawn, type ChildProcess } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describeWith, dockerProbe } from "../../agent/test/needs";
import { run } from "../../scripts/command";
import { repository } from "../../scripts/paths";
import { projectEnvironment } from "../../scripts/project-environment";
import { processesOfRun } from "../../scripts/test-run/run-processes";
import { waitFor } from "../../scripts/wait";

const temporary = mkdtempSync(join(tmpdir(), "covey-run-"));
/** The file deploys a cluster of this name. */
const [file, cluster] = ["e2e/shared-node", "shared"];
const filter = ["--filter", `label=covey.cluster=${cluster}`];

function startTests(...words: readonly string[]): ChildProcess {
  // Its own process group, as in a terminal.
  return spawn(process.execPath, ["--import", "tsx", "scripts/test.ts", ...words], {
    cwd: repository,
    env: { ...projectEnvironment(), TMPDIR: temporary },
    detached: true,
    stdio: "ignore",
  });
}

function runFolders(): readonly string[] {
  return readdirSync(temporary)
    .filter((name) => name.startsWith("covey-"))
    .map((name) => join(temporary, name));
}

async function inDocker(): Promise<readonly string[]> {
  const lists = [
    await run("docker", ["ps", "-aq", ...filter]),
    await run("docker", ["network", "ls", "-q", ...filter]),
  ];
  return lists.flatMap((list) => list.split("\n")).filter((line) => line !== "");
}

/** @returns the run's folder, as soon as its cluster has a container */
async function inTheMiddle(): Promise<string> {
  const middle = { what: "a container of the tests", deadlineMs: 120_000, everyMs: 50 };
  await waitFor(middle, async () => (await run("docker", ["ps", "-q", ...filter])) || undefined);
  const [folder = ""] = runFolders();
  expect(processesOfRun(folder)).not.toEqual([]);
  return folder;
}

describeWith("docker", dockerProbe, "a run of the tests", () => {
  afterAll(() => {
    rmSync(temporary, { recursive: true, force: true });
  });

  it("leaves nothing behind when it is interrupted", async () => {
    const tests = startTests(file);
    const ended = once(tests, "close");
    const folder = await inTheMiddle();
    process.kill(-(tests.pid ?? 0), "SIGINT");
    expect(await ended).toEqual([130, null]);
    expect(processesOfRun(folder)).toEqual([]);
    expect(await inDocker()).toEqual([]);
    expect(runFolders()).toEqual([]);
  }, 300_000);

  it("removes the remains of a run that was killed", async () => {
    const killed = startTests(file);
    const ended = once(killed, "close");
    const folder = await inTheMiddle();
    process.kill(-(killed.pid ?? 0), "SIGKILL");
    await ended;
    const next = startTests("scripts/paths.test.ts");
    expect(await once(next, "close")).toEqual([0, null]);
    expect(processesOfRun(folder)).toEqual([]);
    expect(await inDocker()).toEqual([]);
    expect(runFolders()).toEqual([]);
  }, 300_000);
});
