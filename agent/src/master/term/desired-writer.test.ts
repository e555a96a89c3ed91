import { MemoryStore } from "../../../test/fakes/memory-store";
import { silentLog } from "../../../test/fakes/silent-log";
import { VirtualClock } from "../../../test/fakes/virtual-clock";
import { serviceSpec } from "../../../test/samples/specs";
import { emptyDesiredState } from "../../model/desired-state";
import { DesiredWriter } from "./desired-writer";

describe("the records of a built-in framework", () => {
  const clock = new VirtualClock();
  let store: MemoryStore;
  let heard: string[];

  beforeEach(() => {
    store = new MemoryStore(clock);
    heard = [];
  });

  function begin(term: number): DesiredWriter {
    const world = { clock, store: store.door("n1"), log: silentLog, members: () => [] };
    const writer = new DesiredWriter(world, term, emptyDesiredState, {
      loaded: () => heard.push("loaded"),
      committed: () => heard.push("committed"),
      unavailable: (reason) => heard.push(reason),
      fenced: (by) => heard.push(`fenced by ${by}`),
      setBack: () => heard.push("set back"),
    });
    writer.start();
    return writer;
  }

  /** Lets the time pass that the store needs to answer. */
  async function settled<T>(work: Promise<T>): Promise<PromiseSettledResult<T>> {
    const all = Promise.allSettled([work]);
    await clock.advanceSettled(100);
    return (await all)[0];
  }

  const refused = (fault: string, text: string) => ({
    status: "rejected",
    reason: { fault, message: expect.stringContaining(text) as string },
  });

  it("are read and written by few connections, which no other framework waits for", async () => {
    const door = store.door("n1");
    const open: string[] = [];
    const hang = (what: string) => new Promise<never>(() => open.push(what));
    jest.spyOn(store, "door").mockReturnValue({
      ...door,
      readRecords: (_term, folder) => hang(folder),
      writeRecords: () => hang("write"),
    });
    const writer = begin(1);
    const services = writer.records("services");
    for (let count = 0; count < 1000; count++)
      (count % 2 === 0 ? services.read("") : services.write(new Map())).catch(() => undefined);
    writer
      .records("jobs")
      .read("")
      .catch(() => undefined);
    await clock.advanceSettled(100);
    expect(open.length).toBeLessThan(20);
    expect(open).toContain("jobs/");
  });

  it("are its own: two frameworks may use the same names", async () => {
    const writer = begin(1);
    const [jobs, others] = [writer.records("jobs"), writer.records("others")];
    await settled(jobs.write(new Map([["state/a", "1"]])));
    await settled(others.write(new Map([["state/a", "2"]])));
    expect(await settled(jobs.read("state/"))).toMatchObject({
      value: new Map([["state/a", "1"]]),
    });
    expect(store.records).toEqual(
      new Map([
        ["jobs/state/a", "1"],
        ["others/state/a", "2"],
      ]),
    );
    expect(heard).toEqual(["loaded"]);
  });

  it("wait for the store's first answer", async () => {
    const read = begin(1).records("jobs").read("");
    expect(await settled(read)).toMatchObject({ value: new Map() });
  });

  it("of a deposed master are neither read nor written, and its term is over", async () => {
    const old = begin(1).records("jobs");
    await clock.advanceSettled(10);
    begin(2);
    await clock.advanceSettled(10);
    const write = old.write(new Map([["a", "1"]]));
    expect(await settled(write)).toMatchObject(refused("deposed", "term 2 has the store"));
    expect(store.records.size).toBe(0);
    expect(heard).toContain("fenced by 2");
  });

  it("are refused after the end of the term, though the store answers", async () => {
    const writer = begin(1);
    await clock.advanceSettled(10);
    const read = writer.records("jobs").read("");
    await clock.advanceSettled(0);
    writer.stop("another is the master");
    expect(await settled(read)).toMatchObject(refused("deposed", "another is the master"));
  });

  it("tell of an outage, and are there again after it", async () => {
    const records = begin(1).records("jobs");
    await clock.advanceSettled(10);
    store.away = "no leader";
    const changes = new Map([["a", "1"]]);
    const away = refused("store-unavailable", "no leader");
    expect(await settled(records.write(changes))).toMatchObject(away);
    expect(heard).toEqual(["loaded", "no leader"]);
    store.away = undefined;
    await clock.advanceSettled(1000);
    expect(await settled(records.write(changes))).toMatchObject({ status: "fulfilled" });
  });

  it("that Consul's policy forbids leave the state writable", async () => {
    const writer = begin(1);
    store.withoutRecords = "add the rule";
    const denied = refused("store-unavailable", "add the rule");
    expect(await settled(writer.records("jobs").read(""))).toMatchObject(denied);
    expect(
      await settled(writer.commit([{ kind: "put-service", spec: serviceSpec("web") }])),
    ).toMatchObject({ status: "fulfilled" });
    expect(heard).toEqual(["loaded", "committed"]);
  });
});
