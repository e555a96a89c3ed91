import { waitFor } from "../../../scripts/wait";
import type { DesiredChange, DesiredState } from "../../src/model/desired-state";
import type { ServiceSpec } from "../../src/model/service";
import { recordLimits } from "../../src/ports/framework";
import type { Store } from "../../src/ports/store";
import { serviceSpec } from "../samples/specs";

/** Opens the running test's store, which starts empty, for one node. */
type Open = (node: string) => Store;

async function stored(open: Open): Promise<DesiredState> {
  const reader = await open("reader").claim(1_000_000);
  if (reader.kind !== "claimed") throw new Error(JSON.stringify(reader));
  return reader.state;
}

function put(spec: ServiceSpec): DesiredChange {
  return { kind: "put-service", spec };
}

function recordsOf<T extends string | undefined>(
  records: Readonly<Record<string, T>>,
): Map<string, T> {
  return new Map(Object.entries(records));
}

const rich: ServiceSpec = {
  ...serviceSpec("rich"),
  ports: [
    { name: "http", containerPort: 80, hostPort: undefined, protocol: "tcp" },
    { name: "dns", containerPort: 53, hostPort: 5353, protocol: "udp" },
  ],
  network: "host",
  env: { LANG: "de_DE.UTF-8", GREETING: "grüß dich" },
  command: ["httpd", "-f"],
  health: {
    kind: "http",
    port: "http",
    path: "/",
    intervalMs: 1000,
    timeoutMs: 500,
    graceMs: 0,
    maxFailures: 3,
  },
  constraints: [
    { attribute: "node", operator: "UNIQUE", value: undefined },
    { attribute: "rack", operator: "MAX_PER", value: "2" },
  ],
};

/** Tests of what masters rely on, for Consul's store and for the fake store of simulations. */
export const storeContract: Readonly<Record<string, (open: Open) => Promise<void>>> = {
  "a claim of an empty store gives the empty state of that term": async (open) => {
    expect(await open("n1").claim(3)).toEqual({
      kind: "claimed",
      state: { term: 3, nodes: {}, services: {} },
    });
  },

  "what was committed is there whole for the next to claim, optional fields too": async (open) => {
    const store = open("n1");
    await store.claim(1);
    const changes: DesiredChange[] = [
      put(serviceSpec("web")),
      put(rich),
      {
        kind: "put-node",
        node: { name: "n1", address: "10.0.0.1", voter: true, draining: false },
      },
    ];
    expect(await store.commit(1, changes)).toEqual({ kind: "committed" });
    expect(await store.commit(1, [{ kind: "delete-service", name: "gone" }])).toEqual({
      kind: "committed",
    });
    const next = await open("n1").claim(2);
    expect(next).toEqual({
      kind: "claimed",
      state: {
        term: 2,
        nodes: { n1: { name: "n1", address: "10.0.0.1", voter: true, draining: false } },
        services: { web: serviceSpec("web"), rich },
      },
    });
  },

  "of two masters only the higher term writes; nothing of the lower's transaction is applied":
    async (open) => {
      const old = open("n1");
      const next = open("n1");
      await old.claim(1);
      await old.commit(1, [put(serviceSpec("web"))]);
      await next.claim(2);
      const refused = await old.commit(1, [
        { kind: "delete-service", name: "web" },
        put(serviceSpec("other")),
      ]);
      expect(refused).toEqual({ kind: "fenced", term: 2 });
      expect(await next.commit(2, [put(serviceSpec("mine"))])).toEqual({ kind: "committed" });
      expect(Object.keys((await stored(open)).services).sort()).toEqual(["mine", "web"]);
    },

  "a lower term cannot claim what a higher has": async (open) => {
    await open("n1").claim(5);
    expect(await open("n1").claim(4)).toEqual({ kind: "fenced", term: 5 });
  },

  "a term belongs to the master that claimed it first, also against one of the same term": async (
    open,
  ) => {
    const [mine, other] = [open("n1"), open("n2")];
    expect(await mine.claim(7)).toMatchObject({ kind: "claimed" });
    expect(await other.claim(7)).toEqual({ kind: "fenced", term: 7 });
    expect(await mine.commit(7, [put(serviceSpec("web"))])).toEqual({ kind: "committed" });
    expect(await other.claim(8)).toMatchObject({ kind: "claimed" });
    expect(await mine.commit(7, [put(serviceSpec("api"))])).toEqual({ kind: "fenced", term: 8 });
  },

  "claiming one's own term again is allowed, and commits go on": async (open) => {
    const store = open("n1");
    await store.claim(5);
    const again = open("n1");
    expect((await again.claim(5)).kind).toBe("claimed");
    expect(await store.commit(5, [put(serviceSpec("web"))])).toEqual({ kind: "committed" });
    expect(await again.commit(5, [put(serviceSpec("web"))])).toEqual({ kind: "committed" });
  },

  "of many that claim different terms at once, the highest ends up with the store": async (
    open,
  ) => {
    const terms = [1, 2, 3, 4, 5, 6];
    const stores = terms.map((term) => ({ term, store: open("n1") }));
    const claims = await Promise.all(stores.map(({ term, store }) => store.claim(term)));
    expect(claims[5]?.kind).toBe("claimed");
    for (const { term, store } of stores.slice(0, 5))
      if (claims[term - 1]?.kind === "claimed")
        expect(await store.commit(term, [put(serviceSpec("web"))])).toEqual({
          kind: "fenced",
          term: 6,
        });
    expect((await stored(open)).services).toEqual({});
  },

  "what can never be written is refused with the limit and the thing": async (open) => {
    const store = open("n1");
    await store.claim(1);
    const many = Array.from({ length: 63 }, (_, index) => put(serviceSpec(`s${index}`)));
    await expect(store.commit(1, many)).rejects.toThrow(/63 changes in one write, but at most 62/);
    expect(await store.commit(1, many.slice(1))).toEqual({ kind: "committed" });
    const big = put({ ...serviceSpec("big"), env: { A: "x".repeat(600_000) } });
    await expect(store.commit(1, [big])).rejects.toThrow(
      /services\/big would hold 600\d\d\d bytes/,
    );
    await expect(store.commit(2, [])).rejects.toThrow(/without a claim/);
  },

  "records come back by folder; written together they are stored together, and undefined deletes":
    async (open) => {
      const store = open("n1");
      await store.claim(1);
      const written = { "jobs/runs/a/1": "grüß dich", "jobs/runs/a/2": "", "jobs/runs/ab/1": "3" };
      expect(await store.writeRecords(1, recordsOf(written))).toEqual({ kind: "committed" });
      expect(await store.readRecords(1, "jobs/runs/a/")).toEqual({
        kind: "read",
        records: recordsOf({ "jobs/runs/a/1": "grüß dich", "jobs/runs/a/2": "" }),
      });
      const changes = { "jobs/runs/a/1": undefined, "jobs/runs/ab/1": undefined, "jobs/x": "4" };
      await store.writeRecords(1, recordsOf(changes));
      expect(await store.readRecords(1, "jobs/")).toEqual({
        kind: "read",
        records: recordsOf({ "jobs/runs/a/2": "", "jobs/x": "4" }),
      });
      expect(await store.readRecords(1, "none/")).toEqual({ kind: "read", records: new Map() });
    },

  "records belong to the highest term: a lower one neither writes nor reads them": async (open) => {
    const [old, next] = [open("n1"), open("n1")];
    await old.claim(1);
    await old.writeRecords(1, recordsOf({ "jobs/a": "of 1" }));
    await next.claim(2);
    const changes = recordsOf({ "jobs/a": undefined, "jobs/b": "late" });
    expect(await old.writeRecords(1, changes)).toEqual({ kind: "fenced", term: 2 });
    expect(await old.readRecords(1, "jobs/")).toEqual({ kind: "fenced", term: 2 });
    const records = recordsOf({ "jobs/a": "of 1" });
    expect(await next.readRecords(2, "jobs/")).toEqual({ kind: "read", records });
    await expect(open("n1").writeRecords(2, changes)).rejects.toThrow(/without a claim/);
    await expect(open("n1").readRecords(2, "jobs/")).rejects.toThrow(/without a claim/);
  },

  "records of the greatest size that frameworks may write are taken, and more is refused": async (
    open,
  ) => {
    const store = open("n1");
    await store.claim(1);
    const { changes, bytes } = recordLimits;
    const names = Array.from({ length: changes }, (_, index) => `jobs/${"r".repeat(120)}/${index}`);
    const most = (size: number) => new Map(names.map((name) => [name, "x".repeat(size / changes)]));
    expect(await store.writeRecords(1, most(bytes))).toEqual({ kind: "committed" });
    await expect(store.writeRecords(1, most(2 * bytes))).rejects.toThrow(/write less at a time/);
    const found = await store.readRecords(1, "jobs/");
    expect(found).toEqual({ kind: "read", records: most(bytes) });
  },

  "neither a claim nor a watch sees records": async (open) => {
    const store = open("n1");
    await store.claim(1);
    const seen: DesiredState[] = [];
    const end = new AbortController();
    open("n1").watch((state) => seen.push(state), end.signal);
    await waitFor("the first state", () => seen.length === 1);
    await store.writeRecords(1, recordsOf({ "services/web": "{}", "jobs/a": "1" }));
    await store.commit(1, [put(serviceSpec("web"))]);
    await waitFor("web", () => seen.at(-1)?.services["web"] !== undefined);
    end.abort();
    expect(seen).toHaveLength(2);
    const state = await stored(open);
    expect({ ...state, term: 1 }).toEqual(seen.at(-1));
  },

  "a watch tells the state at first and after each change, and nothing after its end": async (
    open,
  ) => {
    const store = open("n1");
    await store.claim(1);
    const seen: DesiredState[] = [];
    const end = new AbortController();
    open("n1").watch((state) => seen.push(state), end.signal);
    await waitFor("the first state", () => seen.length === 1);
    await store.commit(1, [put(serviceSpec("web"))]);
    await waitFor("web", () => seen.at(-1)?.services["web"] !== undefined);
    await store.commit(1, [{ kind: "delete-service", name: "web" }]);
    await waitFor("no web", () => seen.at(-1)?.services["web"] === undefined);
    end.abort();
    const count = seen.length;
    await store.commit(1, [put(serviceSpec("later"))]);
    await stored(open);
    expect(seen).toHaveLength(count);
  },
};
