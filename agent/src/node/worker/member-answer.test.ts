import { Semaphore } from "../../model/semaphore";
import { answerFor } from "./member-answer";
import type { ProbeWorld } from "./probe";
import type { Task } from "./task";

const check = { kind: "command", command: ["leads"], timeoutMs: 5000 };
const spec = { dnsNames: [{ name: "primary", check }], mayStop: check };
const task = { reported: "TASK_RUNNING", containerId: "c", spec } as unknown as Task;
const asked = { taskId: "db.0", timeoutMs: 5000 };

/** @param exitCode undefined: the command does not end in time */
function worldWith(exitCode: number | undefined): ProbeWorld {
  const containers = { exec: () => Promise.resolve({ exitCode, output: "" }) };
  return { containers, commands: new Semaphore(1) } as unknown as ProbeWorld;
}

it("says that a member lacks a name only if its check has said so", async () => {
  const hasName = (exitCode: number | undefined) =>
    answerFor(task, { ...asked, kind: "has-name", name: "primary" }, worldWith(exitCode));
  expect(await hasName(0)).toEqual({ refusal: undefined });
  expect(await hasName(1)).toEqual({ refusal: "ended with exit code 1" });
  await expect(hasName(undefined)).rejects.toThrow("has not ended within 5000 ms");
});

it("refuses a stop whose command does not end in time", async () => {
  const question = { ...asked, kind: "mayStop", reason: "update" } as const;
  expect(await answerFor(task, question, worldWith(undefined))).toEqual({
    refusal: "has not ended within 5000 ms",
  });
});
