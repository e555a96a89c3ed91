import { BusyMaster, failOver, master } from "../../test/benches/busy-master";
import { MemoryDisk } from "../../test/fakes/memory-disk";
import { SeededRandom } from "../../test/fakes/seeded-random";
import { silentLog } from "../../test/fakes/silent-log";
import { nodeInfo } from "../../test/samples/specs";
import { VirtualClock } from "../../test/fakes/virtual-clock";
import { Attachment } from "./attachment";

const { term } = master;

describe("agents that follow a new master", () => {
  it("connect at once if they are few", () => {
    expect(failOver(5, 3)).toMatchObject({ dials: 5 });
    expect(failOver(5, 3).tookMs).toBeLessThan(50);
  });

  it.each([
    { agents: 1000, handshakeMs: 2.5, within: 4000 },
    { agents: 5000, handshakeMs: 2.5, within: 20_000 },
    { agents: 3000, handshakeMs: 6, within: 20_000 },
    { agents: 500, handshakeMs: 20, within: 11_000 },
    { agents: 1000, handshakeMs: 12, within: 13_000 },
    { agents: 5000, handshakeMs: 12, within: 65_000 },
  ])(
    "are $agents, each $handshakeMs ms of its core, and all attach within $within ms",
    ({ agents, handshakeMs, within }) => {
      const { tookMs, dials } = failOver(agents, handshakeMs);
      expect(tookMs).toBeLessThan(within);
      expect(dials).toBe(agents);
    },
  );

  it("are patient only with a master that they have not reached yet", () => {
    const clock = new VirtualClock();
    const dialer = new BusyMaster(clock, 1);
    const dial = jest.spyOn(dialer, "dial");
    const attachment = new Attachment(
      { clock, random: new SeededRandom(1), dialer, disk: new MemoryDisk(clock), log: silentLog },
      { members: () => 1000, tasks: () => [], obey: () => undefined, info: () => nodeInfo("n1") },
    );
    attachment.start();
    attachment.follow(master);
    clock.advance(4000);
    dialer.work(1);
    dial.mock.calls[0]?.[2].closed("the network failed");
    clock.advance(4000);
    attachment.follow({ ...master, term: term + 1 });
    clock.advance(4000);
    expect(dial.mock.calls.map((call) => call[3])).toEqual([30_000, 0, 30_000]);
  });
});

it.each([
  ["Docker hangs", undefined],
  [undefined, "Docker hangs"],
])("tells a change of health from %s to %s that happens while it attaches", (before, after) => {
  const clock = new VirtualClock();
  const dialer = new BusyMaster(clock, 1);
  const dial = dialer.dial.bind(dialer);
  const send = jest.fn();
  dialer.dial = (...where) => ({ ...dial(...where), send });
  let unhealthy = before;
  const attachment = new Attachment(
    { clock, random: new SeededRandom(1), dialer, disk: new MemoryDisk(clock), log: silentLog },
    {
      members: () => 1,
      tasks: () => [],
      obey: () => undefined,
      info: () => ({ ...nodeInfo("n1"), unhealthy }),
    },
  );
  attachment.start();
  attachment.follow(master);
  clock.advance(100);
  unhealthy = after;
  dialer.work(1);
  expect(send).toHaveBeenLastCalledWith({ kind: "health", unhealthy: after });
});
