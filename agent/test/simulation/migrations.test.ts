/** The stores and the backups of all releases, on their way to today's format. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { decode } from "../../src/adapters/backups/format";
import { leastVersion } from "../../src/contract/version";
import { jobsFramework } from "../../src/frameworks/jobs/jobs";
import { stateRecords } from "../../src/frameworks/jobs/records";
import { specVersion } from "../../src/frameworks/services/versions/version";
import { formatIn, migrated, storeFormat } from "../../src/migrations/index";
import { below } from "../../src/model/backup/contents";
import { certificateSecrets } from "../../src/model/service";
import { StoredState } from "../../src/model/stored/state";
import type { Store } from "../../src/ports/store";
import { MigratingStore } from "../../src/runtime/migrating-store";
import { MasterBench, servicesOf } from "../benches/master-bench";
import { silentLog } from "../fakes/silent-log";

interface Recorded {
  readonly values: Readonly<Record<string, unknown>>;
  readonly records?: Readonly<Record<string, string>>;
}

const fileOf = (name: string): Buffer => readFileSync(join(__dirname, "../stored", name));
const recordingOf = (name: string): Recorded =>
  JSON.parse(fileOf(`${name}.json`).toString()) as Recorded;

function benchOn({ values, records = {} }: Recorded): MasterBench {
  const stored = new StoredState();
  for (const [place, value] of Object.entries(values)) stored.takeValue(place, value);
  const bench = new MasterBench(...Object.keys(stored.state(100).nodes));
  bench.store.state = stored.state(100);
  for (const [key, text] of Object.entries(records)) bench.store.records.set(key, text);
  return bench;
}

const formatOf = ({ store }: MasterBench): number => formatIn(store.state.items?.["store/format"]);
const contentOf = ({ store }: MasterBench): unknown => [
  { ...store.state, term: 0 },
  Object.fromEntries(store.records),
];

/** The store as the master of the next term gets it. */
async function claim(bench: MasterBench, backUp = jest.fn(), door?: Store) {
  const members = () => [...bench.members.values()];
  const store = new MigratingStore({
    ...{ store: door ?? bench.store.door("h1"), log: silentLog, members, backUp },
  });
  const term = bench.store.state.term + 1;
  return { store, term, result: await bench.settled(store.claim(term)) };
}

const inUse = ["0.2.0", "0.3.0", "0.4.0", "0.5.0"].map((release) => `${release}-in-use`);

describe.each(["0.1.0", "0.2.0", "0.3.0", "0.4.0", "0.5.0", ...inUse])("the store %s", (name) => {
  const recorded = recordingOf(name);

  it("gets today's format, and its master has every service in its version and every job", async () => {
    const bench = benchOn(recorded);
    const { services, items = {} } = bench.store.state;
    // The recording has no private keys, so the account's thumbprint cannot be computed.
    const secrets = services["front"]?.provision?.secrets ?? [];
    const thumbprint = secrets.find((one) => one.name === certificateSecrets.thumbprint);
    bench.authority.thumbprint = () => thumbprint?.value ?? "";
    bench.beforeMigration = () => Promise.resolve();
    const master = bench.master([...bench.members.keys()][0]!);
    master.start(101);
    await bench.clock.advanceSettled(500);
    expect(formatOf(bench)).toBe(storeFormat);
    expect(bench.store.state).toMatchObject({ services });
    const shown = servicesOf(master.control).services();
    expect(shown.map(({ version }) => version).sort()).toEqual(
      Object.values(services).map(specVersion).sort(),
    );
    const jobs = [...master.control.commandsOf(jobsFramework).jobs()];
    expect(jobs).toHaveLength(Object.keys(items).filter((key) => key.startsWith("jobs/")).length);
    expect(JSON.stringify(jobs)).not.toContain("cannot read");
    expect([bench.store.state.unread, master.control.storeProblems()]).toEqual([undefined, []]);
  });

  it("stays as it is while a node runs the release before", async () => {
    const bench = benchOn(recorded);
    const [node, one] = [...bench.members].at(-1)!;
    bench.members.set(node, { ...one, record: { ...one.record, version: leastVersion } });
    const before = contentOf(bench);
    const { store, term } = await claim(bench);
    const seen = await bench.settled(store.readRecords(term, ""));
    expect(contentOf(bench)).toEqual(before);

    const upgraded = benchOn(recorded);
    await claim(upgraded);
    expect(seen).toEqual({ kind: "read", records: upgraded.store.records });
  });
});

describe("a store whose records change", () => {
  const recorded = recordingOf("0.2.0-in-use");

  it("is backed up first, and only once", async () => {
    const bench = benchOn(recorded);
    const before = contentOf(bench);
    const saved: unknown[] = [];
    const backUp = jest.fn(() => Promise.resolve(void saved.push(contentOf(bench))));
    await claim(bench, backUp);
    await claim(bench, backUp);
    expect(saved).toEqual([before]);
  });

  it("keeps its format if the backup fails", async () => {
    const bench = benchOn(recorded);
    const before = contentOf(bench);
    const { result } = await claim(bench, jest.fn().mockRejectedValue(new Error("disk full")));
    expect([result.kind, contentOf(bench)]).toEqual(["claimed", before]);
  });

  it("keeps its format, and gives its services, where Consul's policy forbids records", async () => {
    const bench = benchOn(recorded);
    bench.store.withoutRecords = "permission denied";
    const { result } = await claim(bench);
    expect([result, formatOf(bench)]).toEqual([{ kind: "claimed", state: bench.store.state }, 0]);
  });

  it("keeps every entry of its activity", async () => {
    const bench = benchOn(recorded);
    const textOf = (entry: unknown): string => (entry as { text: string }).text;
    const valuesIn = (folder: string): unknown[] =>
      below(bench.store.records, folder).map(([, text]): unknown => JSON.parse(text));
    const before = valuesIn("activity/").map(textOf);
    await claim(bench);
    expect(before.length).toBeGreaterThan(15);
    expect(valuesIn("audit/pages/").flat().map(textOf)).toEqual(before);
    expect(valuesIn("activity/")).toEqual([]);
  });

  it("ends the same, whichever write was a master's last", async () => {
    const whole = benchOn(recorded);
    await claim(whole);
    let written = 0;
    for (let isCut = true; isCut; written++) {
      const bench = benchOn(recorded);
      await claim(bench, jest.fn(), dyingAfter(written, bench.store.door("h1")));
      isCut = formatOf(bench) === 0;
      await claim(bench);
      expect(contentOf(bench)).toEqual(contentOf(whole));
    }
    expect(written).toBeGreaterThan(20);
  });
});

/** Takes so many records, and then no write. */
function dyingAfter(records: number, door: Store): Store {
  const away = { kind: "unavailable", reason: "the master has died" } as const;
  let left = records;
  return {
    ...door,
    writeRecords: async (term, changes) => {
      await door.writeRecords(term, new Map([...changes].slice(0, left)));
      left -= changes.size;
      return left < 0 ? away : { kind: "committed" };
    },
  };
}

it("a service that 0.5.0 has marked with 'keepsHost' keeps its version", () => {
  const { values } = recordingOf("0.1.0");
  const marked = Object.entries(values).map(([place, value]) => [
    place,
    place.startsWith("services/") ? { ...(value as object), keepsHost: true } : value,
  ]);
  const { state } = benchOn({ values: Object.fromEntries(marked) as Recorded["values"] }).store;
  expect(state).toEqual(benchOn({ values }).store.state);
});

it.each(["0.3.0", "0.4.0", "0.5.0"])("the cluster's backup of %s opens whole", async (release) => {
  const backup = await decode(fileOf(`${release}-cluster.backup`));
  const { state, records } = migrated(backup);
  const stored = new StoredState();
  for (const [place, text] of state) expect(stored.take(place, text)).toBeUndefined();
  expect([[...state.keys()], [...records.keys()]]).toEqual([
    [...backup.state.keys()],
    [...backup.records.keys()],
  ]);
  const jobs = below(records, "jobs/state/");
  expect(jobs.map(([, text]) => stateRecords.read(JSON.parse(text)))).not.toEqual([]);
});
