import { tellRestoreNotes } from "./restore-notes";

it("tells the notes of the last restore only, as plain text", async () => {
  const run = (task: string, endedMs: number) => ({
    ...{ job: "restore-db", id: task, state: "succeeded", endedMs },
    attempts: [{ task, node: "n", number: 1, state: "TASK_FINISHED", startedMs: 1 }],
  });
  const client = {
    runs: () => Promise.resolve([run("present", 950), run("earlier", 899)]),
    logs: (task: string, { stream }: { stream: string }) =>
      Promise.resolve(stream === "stdout" ? [Buffer.from(`done\nnote: ${task}\u001b[2J\n`)] : []),
  };
  const volume = { spec: { name: "db" }, lastRestore: { atMs: 1000, tookMs: 100 } };
  const told: string[] = [];
  await tellRestoreNotes(client as never, volume as never, (line) => told.push(line));
  expect(told).toEqual([expect.stringMatching(/^note: present[ -~\uFFFD]*$/)]);
});
