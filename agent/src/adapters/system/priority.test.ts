import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { getPriority } from "node:os";
import { describeWith } from "../../../test/needs";
import { ownsSession, raisePriority } from "./priority";

test.each([
  ["it leads", "70 (consul) S 1 70 70 0 -1", true],
  ["its supervisor leads", "71 (node) S 70 70 70 0 -1", true],
  ["its supervisor leads, whatever its name", "71 (a) S 5 (b) S 70 70 70 0 -1", true],
  ["a shell leads in a terminal", "71 (node) S 70 71 70 34816 71", false],
  ["another program leads", "71 (node) S 70 70 12 0 -1", false],
])("a process whose session %s: %s owns it: %s", (_, stat, owns) => {
  expect(ownsSession(stat)).toBe(owns);
});

const mayRaise = () =>
  process.getuid?.() === 0 && getPriority() === 0 ? undefined : "it needs root, and no `nice`";

describeWith("root", mayRaise, "the priority of a process", () => {
  test.each([
    [true, -15],
    [false, -5],
  ])("is raised for all its threads and its session (voter: %s)", async (isVoter, value) => {
    const program = "console.log('runs'); process.stdin.resume()";
    const child = spawn(process.execPath, ["-e", program], { detached: true });
    const pid = Number(child.pid);
    try {
      await once(child.stdout, "data");
      raisePriority(pid, isVoter);
      const threads = readdirSync(`/proc/${pid}/task`).map(Number);
      expect(threads.length).toBeGreaterThan(1);
      expect(threads.map((thread) => getPriority(thread))).toEqual(threads.map(() => value));
      const file = `/proc/${pid}/autogroup`;
      const group = existsSync(file) ? readFileSync(file, "utf8") : `nice ${value}`;
      expect(group).toContain(`nice ${value}`);
    } finally {
      child.kill();
      await once(child, "close");
    }
    expect(() => raisePriority(pid, isVoter)).not.toThrow();
  });
});
