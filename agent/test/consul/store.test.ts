import { type ChannelListener, subscribe, unsubscribe } from "node:diagnostics_channel";
import { mkdtempSync, rmSync } from "node:fs";
import type { IncomingMessage } from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { run } from "../../../scripts/command";
import { waitFor } from "../../../scripts/wait";
import { createConsulCall } from "../../src/adapters/consul/http";
import { ConsulContents } from "../../src/adapters/consul/store/contents";
import { watchPrincipals } from "../../src/adapters/consul/store/principals";
import { createConsulStore } from "../../src/adapters/consul/store/store";
import type { DesiredChange, DesiredState } from "../../src/model/desired-state";
import { applyChange, emptyDesiredState } from "../../src/model/desired-state";
import type { ServiceSpec } from "../../src/model/service";
import type { Store } from "../../src/ports/store";
import { describeWith } from "../needs";
import { serviceSpec } from "../samples/specs";
import { consulBinary, consulProbe } from "./consul-binary";
import { ManagedServers, net } from "./managed-servers";
import { storeContract } from "./store-contract";

jest.setTimeout(60_000);

const responses = "http.client.response.finish";

describeWith("consul", consulProbe, "the store in Consul", () => {
  const servers = new ManagedServers([`${net}.11`]);
  const address = servers.url(0);
  let clusters = 0;
  let cluster = "";
  const open = (
    change: { token?: string; address?: string; datacenter?: string; node?: string } = {},
  ): Store =>
    createConsulStore({
      address,
      token: servers.token,
      cluster,
      node: "n1",
      datacenter: "dc1",
      log: servers.recorded.log,
      ...change,
    });
  const write = (key: string, value: unknown, folder = cluster) =>
    createConsulCall({ address, token: servers.token })({
      method: "PUT",
      path: `/v1/kv/covey/${folder}/${key}`,
      body: value,
      deadlineMs: 5000,
    });

  const tokenWith = async (Rules: string): Promise<string> => {
    const call = createConsulCall({ address, token: servers.token });
    const make = (path: string, body: unknown) =>
      call({ method: "PUT", path: `/v1/acl/${path}`, body, deadlineMs: 5000 });
    await make("policy", { Name: cluster, Rules });
    const { text } = await make("token", { Policies: [{ Name: cluster }] });
    return (JSON.parse(text) as { readonly SecretID: string }).SecretID;
  };

  beforeAll(async () => {
    await servers.start(await servers.options(0));
    cluster = "first";
    await waitFor("a store", async () => (await open().claim(1)).kind === "claimed");
  });
  beforeEach(() => {
    cluster = `c${++clusters}`;
  });
  afterAll(() => servers.close());

  test.each(Object.entries(storeContract))("%s", (_, expectHeld) =>
    expectHeld((node) => open({ node })),
  );

  test("a store that was emptied under its master takes no writes until it is claimed again", async () => {
    const store = open();
    await store.claim(7);
    await write("term", { term: 2 });
    expect(await store.commit(7, [put(serviceSpec("web"))])).toMatchObject({
      kind: "unavailable",
      reason: expect.stringMatching(/set back to term 2.*claimed again/) as string,
    });
    expect((await store.claim(7)).kind).toBe("claimed");
    expect(await store.commit(7, [put(serviceSpec("web"))])).toEqual({ kind: "committed" });
  });

  describe("a restored snapshot", () => {
    const ends: AbortController[] = [];
    let folder = "";

    beforeAll(() => {
      folder = mkdtempSync(join(tmpdir(), "covey-snapshot-"));
    });
    afterAll(() => {
      for (const end of ends) end.abort();
      rmSync(folder, { recursive: true });
    });

    const snapshot = (verb: string): Promise<string> => {
      const env = { ...process.env, CONSUL_HTTP_ADDR: address, CONSUL_HTTP_TOKEN: servers.token };
      return run(consulBinary(), ["snapshot", verb, join(folder, "snapshot")], { env });
    };

    /** A store of its own, which its master and an earlier master follow. */
    async function followed(count: number, term: number, change: DesiredChange) {
      cluster = `c${++clusters}`;
      const [master, earlier] = [open(), open({ node: "n2" })];
      const told: string[] = [];
      const seen = new Map<Store, DesiredState>();
      const end = new AbortController();
      ends.push(end);
      for (const one of [master, earlier]) one.watch((state) => seen.set(one, state), end.signal);
      await earlier.claim(1, () => told.push("the earlier master"));
      await master.claim(2, () => told.push("term 2"));
      const services = Array.from({ length: count }, (_, at) => put(serviceSpec(`web-${at}`)));
      for (let at = 0; at < count; at += 50) await master.commit(2, services.slice(at, at + 50));
      const saved = services.reduce(applyChange, { ...emptyDesiredState, term: 2 });
      // A restore wakes no watch, so the answer comes when the wait of 25 s is over.
      const bothSee = (state: DesiredState) =>
        waitFor({ what: "the watches to follow", deadlineMs: 45_000, everyMs: 500 }, () => {
          expect([seen.get(master), seen.get(earlier)]).toEqual([state, state]);
          return true;
        });
      const goOn = async (): Promise<void> => {
        if (term > 2) {
          const claimed = await master.claim(term, () => told.push(`term ${term}`));
          expect(claimed).toEqual({ kind: "claimed", state: { ...saved, term } });
        }
        await master.commit(term, [change]);
        await bothSee({ ...applyChange(saved, change), term });
      };
      return { term, told, goOn, untilRestored: () => bothSee(saved) };
    }

    test("is reported to the master alone, whatever it lacks, in a small and a large store", async () => {
      const stores = [];
      for (const count of [1, 500])
        stores.push(
          await followed(count, 2, put(serviceSpec("new"))),
          await followed(count, 2, put(serviceSpec("web-0", { instances: 7 }))),
          await followed(count, 2, { kind: "delete-service", name: "web-0" }),
          await followed(count, 3, put(serviceSpec("new"))),
        );
      await snapshot("save");
      for (const { goOn } of stores) await goOn();
      expect(stores.flatMap(({ told }) => told)).toEqual([]);

      await snapshot("restore");
      for (const { untilRestored } of stores) await untilRestored();
      expect(stores.map(({ told }) => told)).toEqual(stores.map(({ term }) => [`term ${term}`]));
    }, 120_000);

    const record = (text?: string) => new Map([["jobs/state/a", text]]);
    type Write = (master: Store) => Promise<unknown>;
    const lost: Readonly<Record<string, Write>> = {
      "a changed record": (master) => master.writeRecords(1, record("2")),
      "a deleted record": (master) => master.writeRecords(1, record()),
      "records that were written side by side": (master) =>
        Promise.all(["2", "3", "4"].map((text) => master.writeRecords(1, record(text)))),
      "a service": (master) => master.commit(1, [put(serviceSpec("web"))]),
    };

    /** A master of a store of its own, with one record. It watches only if asked to. */
    async function masterOf(title: string) {
      cluster = `c${++clusters}`;
      const [master, successor] = [open(), open({ node: "n2" })];
      const told: string[] = [];
      await master.claim(1, () => told.push(title));
      await master.writeRecords(1, record("1"));
      const watch = (store = master): void => {
        ends.push(new AbortController());
        store.watch(() => undefined, ends.at(-1)!.signal);
      };
      return { title, master, successor, told, watch };
    }

    test("is reported if it lacks only records, or only a term, and nothing is written", async () => {
      const stores = await Promise.all(Object.keys(lost).map(masterOf));
      const [whole, later] = [await masterOf("nothing"), await masterOf("a term")];
      await snapshot("save");
      for (const { title, master } of stores) await lost[title]!(master);
      await later.successor.claim(2, () => later.told.push(later.title));
      await snapshot("restore");
      whole.watch();
      later.watch(later.successor);
      for (const { watch } of stores) watch();

      const all = [...stores, later];
      await waitFor("each master to hear of it", () => all.every(({ told }) => told.length > 0));
      expect(all.map(({ told }) => told)).toEqual(all.map(({ title }) => [title]));
      expect(await whole.master.writeRecords(1, record("2"))).toEqual({ kind: "committed" });
      expect(whole.told).toEqual([]);
    });

    test("takes no write or claim of a master that has not noticed it yet", async () => {
      const next: readonly Write[] = [
        (master) => master.writeRecords(1, record("9")),
        (master) => master.commit(1, [put(serviceSpec("late"))]),
        (master) => master.claim(1, () => undefined),
      ];
      const stores = await Promise.all(
        Object.keys(lost).flatMap((title) =>
          next.map(async (write) => ({ ...(await masterOf(title)), write })),
        ),
      );
      await snapshot("save");
      for (const { title, master } of stores) await lost[title]!(master);
      await snapshot("restore");
      for (const { title, master, successor, told, write } of stores) {
        expect([await write(master), told]).toMatchObject([{ kind: "unavailable" }, [title]]);
        expect(await successor.claim(2)).toEqual({
          kind: "claimed",
          state: { ...emptyDesiredState, term: 2 },
        });
        expect(await successor.readRecords(2, "jobs/")).toMatchObject({ records: record("1") });
      }
    });
  });

  test("a write whose answer was lost is no restored snapshot, and the next one succeeds", async () => {
    const store = open();
    const setBack = jest.fn();
    await store.claim(1, setBack);
    await store.commit(1, [put(serviceSpec("web"))]);
    await write(".receipts/0", "of that write", `${cluster}.records`);
    expect(await store.commit(1, [put(serviceSpec("next"))])).toEqual({ kind: "committed" });
    expect(setBack).not.toHaveBeenCalled();
  });

  test("a follower of a large store reads only the difference, however much it has missed", async () => {
    const [master, follower] = [open(), open({ node: "n2" })];
    await master.claim(1);
    for (let page = 0; page < 20; page++) {
      const names = Array.from({ length: 50 }, (_, at) => `web-${page * 50 + at}`);
      await master.commit(
        1,
        names.map((name) => put(serviceSpec(name))),
      );
    }
    const seen: DesiredState[] = [];
    const end = new AbortController();
    follower.watch((state) => seen.push(state), end.signal);
    await waitFor("the first state", () => seen.length === 1);
    await master.commit(1, [put(serviceSpec("web-1", { instances: 7 }))]);
    await waitFor("a change", () => seen.at(-1)?.services["web-1"]?.instances === 7).finally(() =>
      end.abort(),
    );
    await master.commit(1, [
      put(serviceSpec("web-512", { instances: 9 })),
      put(serviceSpec("new")),
      { kind: "delete-service", name: "web-77" },
    ]);
    await write("services/web-800", "damaged by hand");
    let answers = "";
    const count = ({ response }: { response: IncomingMessage }) =>
      void response.on("data", (piece: string) => (answers += piece));
    const claimBy = async (store: Store, term: number) => {
      answers = "";
      const claimed = await store.claim(term);
      const values = answers.split('"Value"').length - 1;
      return { values, state: claimed.kind === "claimed" ? claimed.state : undefined };
    };
    subscribe(responses, count as ChannelListener);
    const [ready, cold] = [await claimBy(follower, 2), await claimBy(open(), 3)];
    unsubscribe(responses, count as ChannelListener);
    const lastReadable = { "web-800": serviceSpec("web-800") };
    expect(ready.state?.services).toEqual({ ...cold.state?.services, ...lastReadable });
    expect(Object.keys(ready.state?.unread ?? {})).toEqual(["services/web-800"]);
    // Three of the changes each lie among 111 services.
    expect(ready.values).toBeLessThan(350);
    expect(cold.values).toBeGreaterThan(1000);
    for (const [store, term] of [
      [master, 1],
      [follower, 2],
    ] as const)
      expect(await store.commit(term, [put(serviceSpec("late"))])).toEqual({
        kind: "fenced",
        term: 3,
      });
  });

  test("a backup gets the services' keys without locks, and fails if its token cannot see the records", async () => {
    const options = {
      address,
      token: servers.token,
      cluster,
      node: "n1",
      log: servers.recorded.log,
    };
    const send = (path: string, query = {}) =>
      createConsulCall(options)({
        method: "PUT",
        path: `/v1/${path}`,
        query,
        body: { NodeChecks: [] },
        deadlineMs: 5000,
      });
    const store = open();
    await store.claim(1);
    await store.commit(1, [put(serviceSpec("web")), { kind: "want-voters", voters: ["n1"] }]);
    const runs = new Map(Array.from({ length: 40 }, (_, job) => [`jobs/runs/j${job}/0`, "é"]));
    await store.writeRecords(1, runs);
    await waitFor("the node's entry", async () => (await send("session/create")).status === 200);
    const { ID } = JSON.parse((await send("session/create")).text) as { ID: string };
    expect((await send(`kv/covey-services/${cluster}/web/leader`, { acquire: ID })).text).toBe(
      "true",
    );
    await send(`kv/covey-services/${cluster}/web/config`, { flags: "7" });
    const contents = new ConsulContents(options);
    const { state, records, keys } = await contents.read();
    expect([[...state.keys()], records, [...keys.keys()]]).toEqual([
      ["services/web"],
      runs,
      ["web/config"],
    ]);
    const copy = new Map([["web/copy", keys.get("web/config") ?? ""]]);
    await contents.add({ keys: copy, records: new Map() });
    await expect(contents.add({ keys: new Map(), records })).rejects.toThrow("jobs/runs/j0/0");
    expect((await contents.read()).keys.get("web/copy")).toBe(keys.get("web/config"));
    const token = await tokenWith(`key_prefix "covey/${cluster}/" { policy = "write" }`);
    await expect(new ConsulContents({ ...options, token }).read()).rejects.toThrow(/denied/i);
  });

  test("each agent gets principals and their changes, and nothing else", async () => {
    const store = open();
    await store.claim(1);
    const seen: string[] = [];
    const end = new AbortController();
    const options = { address, token: servers.token, cluster, node: "n9", datacenter: "dc1" };
    watchPrincipals(
      { ...options, log: servers.recorded.log },
      (all) => seen.push(all.map(({ name }) => name).join(" ")),
      end.signal,
    );
    await waitFor("that there are none", () => seen.length === 1);
    const principal = { name: "ann", rights: {}, tokens: [], certificates: [] };
    await store.commit(1, [put(serviceSpec("web"))]);
    await store.commit(1, [{ kind: "put-principal", principal }]);
    await waitFor("ann", () => seen.at(-1) === "ann");
    await write("principals/bob", "no principal");
    await store.commit(1, [{ kind: "delete-principal", name: "ann" }]);
    await waitFor("nobody", () => seen.at(-1) === "" && seen.length > 2);
    end.abort();
    expect(servers.recorded.text).toContain(`"path":"covey/${cluster}/principals/bob"`);
  });

  test("an unreadable value is named and not overwritten, and its last known value stays valid", async () => {
    const store = open();
    await store.claim(1);
    await store.commit(1, [put(serviceSpec("web")), put(serviceSpec("other"))]);
    const seen: DesiredState[] = [];
    const end = new AbortController();
    store.watch((state) => seen.push(state), end.signal);
    await waitFor("both", () => seen.length === 1);
    await write("services/web", { name: "web", image: 7 });
    await write("services/strange", "no object");
    await store.commit(1, [put({ ...serviceSpec("other"), instances: 9 })]);
    const state = await waitFor("the change", () => {
      const last = seen.at(-1);
      return last?.services["other"]?.instances === 9 && last;
    });
    end.abort();
    expect(state.services["web"]).toEqual(serviceSpec("web"));
    expect(state.services["strange"]).toBeUndefined();
    expect(servers.recorded.text).toContain(
      `"path":"covey/${cluster}/services/web","why":"image is not a string"`,
    );
  });

  test("a wrong token, a wrong datacenter and a wrong address are unavailable, saying which", async () => {
    const token = "00000000-1111-4222-8333-444444444444";
    expect(await open({ token }).claim(1)).toMatchObject({
      kind: "unavailable",
      reason: expect.stringMatching(/403.*check the Consul token/) as string,
    });
    expect(await open({ datacenter: "nowhere" }).claim(1)).toMatchObject({
      kind: "unavailable",
      reason: expect.stringMatching(/datacenter/) as string,
    });
    expect(await open({ address: `http://${net}.12:1` }).claim(1)).toEqual({
      kind: "unavailable",
      reason: `Consul at http://${net}.12:1 cannot be reached (ECONNREFUSED)`,
    });
    expect(servers.recorded.text).not.toContain(token);
  });

  test("a token that may write only the state gets no records, and the rule that its policy lacks", async () => {
    const management = open();
    await management.claim(1);
    await management.writeRecords(1, new Map([["jobs/a", "1"]]));
    const token = await tokenWith(`key_prefix "covey/${cluster}/" { policy = "write" }`);
    const store = open({ token });
    expect((await store.claim(2)).kind).toBe("claimed");
    const refused = {
      kind: "unavailable",
      onlyRecords: true,
      reason: expect.stringContaining(
        `add the rule  key_prefix "covey/${cluster}.records/" { policy = "write" }  to`,
      ) as string,
    };
    // Consul itself would say that the folder is empty.
    expect(await store.readRecords(2, "jobs/")).toEqual(refused);
    expect(await store.writeRecords(2, new Map([["jobs/a", "2"]]))).toEqual(refused);
    expect(await store.commit(2, [put(serviceSpec("web"))])).toEqual({ kind: "committed" });
  });

  // This test comes last because it stops Consul, which the others need.
  test("while Consul is away writes are unavailable; when it is back, claim, writes and watch go on", async () => {
    const store = open();
    await store.claim(1);
    const seen: DesiredState[] = [];
    const end = new AbortController();
    open().watch((state) => seen.push(state), end.signal);
    await waitFor("the first state", () => seen.length === 1);
    const consul = await servers.start(await servers.options(0));
    await consul.stop({ leave: false });
    expect(await store.commit(1, [put(serviceSpec("web"))])).toMatchObject({ kind: "unavailable" });
    await consul.start();
    await waitFor(
      "a write",
      async () => (await store.commit(1, [put(serviceSpec("web"))])).kind === "committed",
    );
    await waitFor("the watch", () => seen.at(-1)?.services["web"] !== undefined);
    end.abort();
    expect(seen.every((state) => state.term === 1)).toBe(true);
  });
});

function put(spec: ServiceSpec): DesiredChange {
  return { kind: "put-service", spec };
}
