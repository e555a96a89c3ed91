import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { constants, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { run } from "../../../../scripts/command";
import { processes, signalProcess } from "../../../../scripts/demo/processes";
import { pauseAgent, pauseAgentCommand, watchdogCommand } from "../../../../scripts/lab/agents";
import { findProgram } from "../../../../scripts/programs";
import { waitFor } from "../../../../scripts/wait";
import { describeWith } from "../../../test/needs";

const deadlineMs = 60_000;
const program = join(__dirname, "../../../test/fakes/watched-process.ts");
const started: ChildProcess[] = [];
let folder: string;

beforeEach(() => (folder = mkdtempSync(join(tmpdir(), "covey-watchdog-"))));
afterEach(() => {
  for (const child of started.splice(0)) child.kill("SIGKILL");
  rmSync(folder, { recursive: true });
});

/** `folder` comes first in its PATH. */
function startWatched() {
  const child = spawn(process.execPath, ["--import", "tsx", program], {
    env: { ...process.env, PATH: `${folder}:${process.env["PATH"]}` },
    stdio: ["pipe", "pipe", "inherit"],
  });
  started.push(child);
  const lines = createInterface(child.stdout)[Symbol.asyncIterator]();
  const nextLine = async () => (await lines.next()).value;
  const ask = (order: string) => (child.stdin.write(`${order}\n`), nextLine());
  const pid = child.pid ?? 0;
  const watchdog = () =>
    waitFor("a watchdog", deadlineMs, () =>
      processes().find(({ parent, command }) => parent === pid && watchdogCommand.test(command)),
    ).then((one) => one.pid);
  return { child, pid, ask, nextLine, watchdog, ended: once(child, "close") };
}

/** Lasts as long as a watchdog needs to kill. */
async function killOfAnother(): Promise<void> {
  expect(await startWatched().ask("stop")).toContain("killed");
}

it.each([
  ["stop", "T", "[34]"],
  ["block", "S", "[34]"],
  ["spin", "R", "12"],
])("kills a process that hangs (%s), and logs why", async (order, state, times) => {
  const { pid, ask, ended } = startWatched();
  expect(await ask(order)).toMatch(
    new RegExp(`Z watchdog: killed process ${pid}, .* state ${state} .* heartbeat ${times} times$`),
  );
  expect(await ended).toEqual([null, "SIGKILL"]);
});

const busybox = findProgram("busybox");
const busyboxProbe = () => (busybox ? undefined : "busybox is not on PATH; install busybox-static");

describeWith("BusyBox", busyboxProbe, "with the programs of a node in a container", () => {
  it("kills only the process that hangs", async () => {
    for (const name of ["sh", "timeout"]) symlinkSync(busybox!, join(folder, name));
    const well = startWatched();
    await well.watchdog();
    await killOfAnother();
    expect(await well.ask("answer")).toBe("here");
  });
});

it("spares a process that runs, one that was frozen with its watchdog, and those that tests pause", async () => {
  const all = [startWatched(), startWatched(), startWatched(), startWatched()] as const;
  const [, frozen, paused, pausedByShell] = all;
  await Promise.all(all.map(({ watchdog }) => watchdog()));
  const both = [await frozen.watchdog(), frozen.pid];
  for (const pid of both) signalProcess(pid, "SIGSTOP");
  try {
    pauseAgent(paused.pid);
    await run("sh", ["-c", pauseAgentCommand(String(pausedByShell.pid))]);
    await killOfAnother();
  } finally {
    for (const pid of [...both, paused.pid, pausedByShell.pid]) signalProcess(pid, "SIGCONT");
  }
  await killOfAnother();
  for (const { ask } of all) expect(await ask("answer")).toBe("here");
});

it("replaces a watchdog that was killed", async () => {
  const { ask, watchdog } = startWatched();
  const first = await watchdog();
  signalProcess(first, "SIGKILL");
  await waitFor("another watchdog", deadlineMs, async () => (await watchdog()) !== first);
  expect(await ask("stop")).toContain("killed");
});

it("ends without a word when the process ends", async () => {
  const { child, watchdog, nextLine } = startWatched();
  await watchdog();
  child.kill("SIGKILL");
  // The output ends only when the watchdog and its children have closed it too.
  expect(await nextLine()).toBeUndefined();
});

it("leaves the log non-blocking", async () => {
  const { pid, watchdog } = startWatched();
  await watchdog();
  const [, flags = ""] = /flags:\s*(\d+)/.exec(readFileSync(`/proc/${pid}/fdinfo/1`, "utf8")) ?? [];
  expect(parseInt(flags, 8) & constants.O_NONBLOCK).toBe(constants.O_NONBLOCK);
});

it("warns, and kills nothing, where `timeout` does not work", async () => {
  writeFileSync(join(folder, "timeout"), "exit 127", { mode: 0o700 });
  const { ask, nextLine } = startWatched();
  expect(await nextLine()).toContain("install the program 'timeout'");
  expect(await ask("answer")).toBe("here");
});
