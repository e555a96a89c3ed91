import { MemoryDisk } from "../../../test/fakes/memory-disk";
import { SeededRandom } from "../../../test/fakes/seeded-random";
import { silentLog } from "../../../test/fakes/silent-log";
import { VirtualClock } from "../../../test/fakes/virtual-clock";
import { taskAddressesOf } from "../../model/node/cluster-network";
import { AddressBook } from "./address-book";

const subnet = "10.216.4.0/22";

function bench() {
  const clock = new VirtualClock();
  const world = { clock, disk: new MemoryDisk(clock), log: silentLog };
  const held = new Map<string, string>();
  let book = new AddressBook(world);
  return {
    clock,
    held,
    restart: () => void (book = new AddressBook(world)),
    take: (owner: string): string | undefined => {
      const address = book.take(subnet, owner, held);
      if (address !== undefined) held.set(address, owner);
      return address;
    },
  };
}

it("lets a freed address rest two minutes, and then returns it to its service, also after a restart", async () => {
  const { clock, held, take, restart } = bench();
  expect([take("web"), take("db")]).toEqual(["10.216.4.3", "10.216.4.4"]);
  held.clear();
  await clock.advanceSettled(119_000);
  expect(take("db")).toBe("10.216.4.5");
  restart();
  await clock.advanceSettled(120_000);
  expect([take("new"), take("db"), take("web")]).toEqual([
    "10.216.4.6",
    "10.216.4.4",
    "10.216.4.3",
  ]);
});

it("gives the longest unused address to another service only when the subnet is used up", async () => {
  const { clock, held, take } = bench();
  const all = taskAddressesOf(subnet);
  expect(all.map((_, index) => take(`old-${index}`))).toEqual(all);
  expect(take("web")).toBeUndefined();
  held.delete(all[7] ?? "");
  take("old-0");
  held.delete(all[9] ?? "");
  await clock.advanceSettled(1000);
  held.delete(all[3] ?? "");
  expect([take("old-3"), take("web")]).toEqual([all[3], all[9]]);
});

it.each([1, 2, 3])(
  "never gives an address twice, or to another service, in a long life (seed %i)",
  async (seed) => {
    const random = new SeededRandom(seed);
    const { clock, held, take, restart } = bench();
    const owners = new Map<string | undefined, string>();
    for (let step = 0; step < 600; step++) {
      const [owner, before] = [random.pick(["a", "b", "c", "d"]), new Set(held.keys())];
      const address = take(owner);
      expect(before.has(address ?? "")).toBe(false);
      expect(owners.get(address) ?? owner).toBe(owner);
      owners.set(address, owner);
      if (held.size > 20) held.delete(random.pick([...held.keys()]));
      await clock.advanceSettled(random.between(1000, 5000));
      if (step % 200 === 199) restart();
    }
    expect(owners.size).toBeLessThan(200);
  },
);
