import { MemoryDisk } from "../../../test/fakes/memory-disk";
import { silentLog } from "../../../test/fakes/silent-log";
import { VirtualClock } from "../../../test/fakes/virtual-clock";
import type { AuditReport } from "../../ports/control/watch";
import { AuditOutbox, outboxLimit } from "./audit-outbox";
import { audited } from "./audited";

const deed = { kind: "task", name: "web.1", text: "ran a command" } as const;
const doer = { cause: "token" } as const;

function bench(fault: () => Promise<void>) {
  const clock = new VirtualClock();
  const disk = new MemoryDisk(clock);
  const master = { isBack: false, stored: [] as AuditReport[] };
  const deliver = (reports: readonly AuditReport[]) =>
    master.isBack ? Promise.resolve(void master.stored.push(...reports)) : fault();
  const { keep } = new AuditOutbox({ clock, disk, log: silentLog, node: () => "n1", deliver });
  return { clock, disk, master, keep };
}

test("a master that hangs delays a command by a second, and the entry is on disk before it", async () => {
  const { clock, disk, keep } = bench(() => new Promise(() => undefined));
  const command = audited({ keep, doer }, deed, () => disk.read("audit-outbox"));
  await clock.advanceSettled(1010);
  expect(await command).toMatchObject({ reports: [{ ...deed, outcome: "unknown" }] });
});

test("a full disk stops no command, and a full outbox leaves an entry about the gap", async () => {
  const { clock, disk, master, keep } = bench(() => Promise.reject(new Error("no master")));
  disk.write = () => {
    throw new Error("ENOSPC");
  };
  const commands = Array.from({ length: outboxLimit + 5 }, () =>
    audited({ keep, doer }, deed, () => 0),
  );
  await clock.advanceSettled(2000);
  await Promise.all(commands);
  master.isBack = true;
  await clock.advanceSettled(120_000);
  expect(master.stored.filter(({ outcome }) => outcome === "done")).toHaveLength(outboxLimit + 1);
  expect(master.stored.at(-1)?.text).toContain("later ones are only in its agent's log");
}, 60_000);
