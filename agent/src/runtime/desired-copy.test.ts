import { MemoryDisk } from "../../test/fakes/memory-disk";
import { MemoryStore } from "../../test/fakes/memory-store";
import { silentLog } from "../../test/fakes/silent-log";
import { VirtualClock } from "../../test/fakes/virtual-clock";
import { serviceSpec } from "../../test/samples/specs";
import { type DesiredState, emptyDesiredState } from "../model/desired-state";
import { DesiredCopy } from "./desired-copy";

async function follow(count: number) {
  const clock = new VirtualClock();
  const disk = new MemoryDisk(clock);
  const names = Array.from({ length: count }, (_, at) => `web-${at}`);
  const services = Object.fromEntries(names.map((name) => [name, serviceSpec(name)]));
  const store = new MemoryStore(clock, 1, { ...emptyDesiredState, services }).door("n1");
  const parsed: number[] = [];
  function* readAhead({ term }: DesiredState) {
    yield;
    parsed.push(term);
  }
  const copy = new DesiredCopy({ clock, disk, store, log: silentLog, readAhead });
  copy.start();
  for (const term of [1, 2, 3]) await Promise.all([store.claim(term), clock.advanceSettled(100)]);
  const onDisk = () => (disk.read("desired") as DesiredState | undefined)?.term;
  return { clock, copy, parsed, onDisk };
}

it("writes a small state at once, and parses nothing in advance", async () => {
  const { clock, parsed, onDisk } = await follow(10);
  expect(onDisk()).toBe(3);
  await clock.advanceSettled(60_000);
  expect(parsed).toEqual([]);
});

it("writes and parses a large state once for several changes, and has it in memory at once", async () => {
  const { clock, copy, parsed, onDisk } = await follow(1000);
  expect([copy.last.term, onDisk()]).toEqual([3, undefined]);
  await clock.advanceSettled(5000);
  expect([parsed, onDisk()]).toEqual([[3], 3]);
});

it("writes a large state when the agent stops", async () => {
  const { clock, copy, onDisk } = await follow(1000);
  copy.stop();
  await clock.advanceSettled(1);
  expect(onDisk()).toBe(3);
});
