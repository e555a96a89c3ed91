/** What the master expects of every provider. */
/* eslint-disable jest/no-export -- the test of each provider runs these */
import { changedValuesMost, type DnsZone, type RecordSet } from "../../src/ports/dns-zone";

/** So many A records, `filler-N`, are in the zone before the tests: they need several pages. */
export const fillers = 2100;

export function set(name: string, type: string, ...values: string[]): RecordSet {
  return { name: `${name}.example.test`, type, ttlSeconds: 60, values: values.sort() };
}

const create = (...sets: RecordSet[]) => sets.map((after) => ({ before: undefined, after }));

async function foundIn(zone: DnsZone, ...wanted: RecordSet[]): Promise<RecordSet[]> {
  const all = await zone.read();
  return wanted.flatMap(({ name, type }) =>
    all
      .filter((one) => one.name === name && one.type === type)
      .map((one) => ({ ...one, values: one.values.toSorted() })),
  );
}

/** @param open makes another client of the same zone */
export function keepsTheContract(open: () => DnsZone): void {
  it("reads a zone of several pages", async () => {
    const names = (await open().read()).map(({ name }) => name);
    expect(new Set(names.filter((name) => name.startsWith("filler-"))).size).toBe(fillers);
  });

  it("makes, changes and deletes addresses, a wildcard and several texts", async () => {
    const zone = open();
    const before = [
      set("shop", "A", "203.0.113.1", "203.0.113.2"),
      set("shop", "AAAA", "2001:db8::1", "2001:db8:0:1:2:3:4:5"),
      set("*.pr", "A", "203.0.113.1"),
      set("_acme-challenge.pr", "TXT", '"a b=<&>"', '"two" "parts"'),
    ];
    await zone.change(create(...before));
    expect(await foundIn(open(), ...before)).toEqual(before);
    const after = [
      set("shop", "A", "203.0.113.2", "203.0.113.3"),
      { ...before[1]!, ttlSeconds: 120 },
      undefined,
      set("_acme-challenge.pr", "TXT", '"a b=<&>"'),
    ];
    await zone.change(before.map((one, index) => ({ before: one, after: after[index] })));
    expect(await foundIn(open(), ...before)).toEqual(after.filter(Boolean));
  });

  it("changes nothing if a set has other values than expected", async () => {
    const [zone, there, added] = [open(), set("there", "TXT", '"1"'), set("added", "TXT", '"1"')];
    await zone.change(create(there));
    const stale = { before: { ...there, values: ['"2"'] }, after: undefined };
    await expect(zone.change([...create(added), stale])).rejects.toMatchObject({ isRefusal: true });
    expect(await foundIn(open(), there, added)).toEqual([there]);
  });

  it("takes the largest change", async () => {
    const sets = Array.from({ length: changedValuesMost }, (_, n) =>
      set(`${n}.${"long-name.".repeat(5)}x`, "TXT", `"${"x".repeat(80)}"`),
    );
    await open().change(create(...sets));
    expect(await foundIn(open(), ...sets)).toEqual(sets);
  });
}

export function fencesMasters(open: () => DnsZone): void {
  it("changes nothing for a master whose fence a successor has replaced", async () => {
    const [first, second] = [open(), open()];
    const fence = (text: string) => set("_fence", "TXT", `"${text}"`);
    const [own, next] = [fence("first 2"), fence("second 1")];
    const [early, late] = [set("early", "A", "203.0.113.1"), set("late", "A", "203.0.113.1")];
    await first.change(create(fence("first 1")));
    await first.change([{ before: fence("first 1"), after: own }, ...create(early)]);
    await second.read();
    await second.change([{ before: own, after: next }]);
    await expect(
      first.change([{ before: own, after: fence("first 3") }, ...create(late)]),
    ).rejects.toMatchObject({ isRefusal: true });
    expect(await foundIn(open(), own, early, late)).toEqual([next, early]);
  });
}
