/** Today's master on the store that a cluster of each release left behind (scripts/record-in-use.ts). */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { JobView, RunView, ServiceVersionView, VolumeView } from "../../src/contract/index";
import { leastVersion } from "../../src/contract/version";
import { jobsFramework } from "../../src/frameworks/jobs/jobs";
import { certificatesFramework } from "../../src/frameworks/certificates/certificates";
import { CertificateRecords } from "../../src/frameworks/certificates/records";
import { volumesFramework } from "../../src/frameworks/volumes/volumes";
import type { Master } from "../../src/master/master";
import { certificateSecrets } from "../../src/model/service";
import { StoredState } from "../../src/model/stored/state";
import { MasterBench, servicesOf } from "../benches/master-bench";
import { silentLog } from "../fakes/silent-log";

interface Recorded {
  readonly values: Readonly<Record<string, unknown>>;
  readonly records: Readonly<Record<string, string>>;
  /** The answers of that cluster's API. */
  readonly answers: {
    readonly versions: Readonly<Record<string, string>>;
    readonly history: readonly ServiceVersionView[];
    readonly jobs: readonly JobView[];
    readonly runs: Readonly<Record<string, readonly RunView[]>>;
    readonly volumes: readonly VolumeView[];
  };
}

const releases = ["0.2.0", "0.3.0", "0.4.0", "0.5.0"];

describe.each(releases)("a master on what %s has stored, before its nodes are back", (release) => {
  const file = join(__dirname, `../stored/${release}-in-use.json`);
  const { values, records, answers } = JSON.parse(readFileSync(file, "utf8")) as Recorded;
  const bench = new MasterBench("h1", "h2", "h3");
  let master: Master;

  beforeAll(async () => {
    const stored = new StoredState();
    for (const [place, value] of Object.entries(values)) stored.takeValue(place, value);
    bench.store.state = stored.state(100);
    for (const [name, text] of Object.entries(records)) bench.store.records.set(name, text);
    // The record has no private keys, so the account's thumbprint cannot be computed.
    const secrets = bench.store.state.services["front"]?.provision?.secrets ?? [];
    const thumbprint = secrets.find(({ name }) => name === certificateSecrets.thumbprint);
    bench.authority.thumbprint = () => thumbprint?.value ?? "";
    // The nodes still run the release before this one.
    for (const [name, one] of bench.members)
      bench.members.set(name, { ...one, record: { ...one.record, version: leastVersion } });
    bench.beforeMigration = () => Promise.resolve();
    master = bench.master("h1");
    master.start(101);
    await bench.clock.advanceSettled(500);
  });

  it("reads every value, and changes none", () => {
    expect(bench.store.state.unread).toBeUndefined();
    expect(bench.store.written).toEqual([]);
  });

  it("has the services in their versions, and their history", async () => {
    const services = servicesOf(master.control);
    const versions = services.services().map(({ spec, version }) => [spec.name, version]);
    expect(Object.fromEntries(versions)).toEqual(answers.versions);
    expect(await bench.settled(services.serviceHistory("web"))).toMatchObject(answers.history);
  });

  it("has the jobs as they were, the paused one too", () => {
    const before = answers.jobs.map(({ spec, paused, open, failures }) => ({
      spec,
      paused,
      open,
      failures,
    }));
    expect([...master.control.commandsOf(jobsFramework).jobs()]).toMatchObject(before);
  });

  it.each(Object.entries(answers.runs))("has the runs of job %s", async (job, runs) => {
    const found = await bench.settled(master.control.commandsOf(jobsFramework).runs(job));
    const before = runs.map(({ id, cause, nominalMs, endedMs, state, attempts }) => ({
      id,
      cause,
      nominalMs,
      attempts: attempts.map(({ task, node }) => ({ task, node })),
      ...(endedMs !== undefined && { endedMs, state, attempts }),
    }));
    expect(found).toMatchObject(before);
  });

  it.each(answers.volumes)(
    "has volume $spec.name with its snapshots and old copies",
    async (before) => {
      // Volumes are shown once the master has stopped waiting for the nodes.
      await bench.clock.advanceSettled(20_000);
      const members = before.members.map(({ node, form, epoch, snapshots, oldCopies }) => ({
        ...{ node, form, epoch, snapshots, oldCopies },
      }));
      const found = master.control.commandsOf(volumesFramework).volume(before.spec.name);
      expect(found).toMatchObject({ spec: before.spec, uid: before.uid, members });
      expect(found.lastBackupMs).toBe(before.lastBackupMs);
    },
  );

  it("reads every record, and ignores the fields of a newer version", async () => {
    const newer = new MasterBench("h1", "h2", "h3");
    newer.store.state = bench.store.state;
    for (const [name, text] of Object.entries(records))
      newer.store.records.set(
        name,
        text.replace(
          /\{"(id|key|version|directory|decidedMs|digest|name)":/g,
          '{"later":"field","$1":',
        ),
      );
    newer.beforeMigration = bench.beforeMigration;
    const next = newer.master("h1");
    next.start(200);
    await newer.clock.advanceSettled(500);
    for (const [one, { control }] of [
      [bench, master],
      [newer, next],
    ] as const) {
      const jobs = control.commandsOf(jobsFramework);
      for (const name of Object.keys(answers.versions))
        expect(await one.settled(servicesOf(control).serviceHistory(name))).not.toEqual([]);
      for (const { spec } of answers.jobs) await one.settled(jobs.runs(spec.name));
      expect(JSON.stringify([...jobs.jobs()])).not.toContain("cannot read");
      expect(control.storeProblems()).toEqual([]);
    }
  });

  it("has the certificate and the account", async () => {
    const read = (folder: string) => {
      const found = [...bench.store.records].flatMap(([name, text]) =>
        name.startsWith(`services/${folder}`)
          ? [[name.slice("services/".length), text] as const]
          : [],
      );
      return Promise.resolve(new Map(found));
    };
    const write = () => Promise.reject(new Error("only reads"));
    const { accounts, certificates } = await new CertificateRecords(
      { records: { read, write }, clock: bench.clock, after: jest.fn(), log: silentLog },
      bench.authority,
    ).read();
    const before = Object.entries(records).filter(([name]) => name.includes("/certificate/"));
    expect([...certificates.values()]).toEqual(before.map(([, text]): unknown => JSON.parse(text)));
    expect([accounts.length, certificates.size]).toEqual([1, 1]);
    const { notAfterMs } = [...certificates.values()][0]?.issued ?? { notAfterMs: NaN };
    expect(master.control.commandsOf(certificatesFramework).certificates()).toMatchObject([
      { service: "front", notAfterMs, delivered: true },
    ]);
  });
});
