import * as fc from "fast-check";
import { arbitraryOf } from "../../../../test/samples/defined";
import { reservedPortion } from "../../../../test/samples/reserved-portion";
import type { DesiredState } from "../../../model/desired-state";
import { serviceFields } from "../../../model/service";
import type { ServiceSpec } from "../../../model/service";
import { places } from "../../../model/stored/places";
import type { StoredPair } from "./layout";
import { decodeState, encodeChange, encodeTerm, layoutOf, parsePairs } from "./layout";
import { checkSize } from "./transaction";

const layout = layoutOf("prod");

function pair(key: string, value: string): StoredPair {
  return { key, modifyIndex: 9, value: Buffer.from(value).toString("base64") };
}

const name = fc.stringMatching(/^[a-z]([a-z0-9-]{0,10}[a-z0-9])?$/);
const service = arbitraryOf(serviceFields).chain((spec) =>
  name.map((name): ServiceSpec => ({ ...spec, name })),
);

describe("the desired state as keys and values", () => {
  test("every service comes back as it was written", async () => {
    await fc.assert(
      fc.property(service, (spec) => {
        const { key, value } = encodeChange(layout, { kind: "put-service", spec });
        const decoded = decodeState(layout, [
          pair(layout.term, encodeTerm(4, "n1")),
          pair(key, value ?? ""),
        ]);
        expect(decoded.unreadable).toEqual([]);
        expect(decoded.state).toStrictEqual({
          term: 4,
          nodes: {},
          services: { [spec.name]: spec },
        });
      }),
    );
  });

  test("values that are kept from the last answer give the state that reading all would give", async () => {
    const stored = fc.oneof(
      service.map((spec) =>
        encodeChange(layout, { kind: "put-service", spec: { ...spec, name: "a" } }),
      ),
      fc
        .tuple(fc.constantFrom("x", "y"), fc.nat(2))
        .map(([name, version]) =>
          encodeChange(layout, { kind: "put-item", framework: "jobs", name, item: { version } }),
        ),
      fc
        .constantFrom(places.service("a"), places.item("jobs/x"), places.voters, "later/kind")
        .map((place) => ({ key: layout.prefix + place, value: "damaged" })),
    );
    const step = fc.record({ change: stored, isDeleted: fc.nat(4).map((one) => one === 0) });
    await fc.assert(
      fc.property(fc.array(step, { maxLength: 12 }), (steps) => {
        const store = new Map([[layout.term, pair(layout.term, encodeTerm(4, "n1"))]]);
        let known: DesiredState | undefined;
        for (const { change, isDeleted } of steps) {
          const from = new Map([...store].map(([key, { value }]) => [key, value]));
          if (isDeleted) store.delete(change.key);
          else store.set(change.key, pair(change.key, change.value ?? ""));
          const quick = decodeState(layout, [...store.values()], known, from);
          expect(quick).toStrictEqual(decodeState(layout, [...store.values()], known));
          for (const [name, item] of Object.entries(quick.state.items ?? {}))
            if (layout.prefix + places.item(name) !== change.key)
              expect(item).toBe(known?.items?.[name]);
          known = quick.state;
        }
      }),
    );
  });

  test("the voters that are wanted, and those there are, come back; damaged they stand as last read", () => {
    const electorate = { term: 4, version: 2, voters: ["n1", "n4"] };
    const pairs = [
      encodeChange(layout, { kind: "want-voters", voters: ["n1", "n4", "n5"] }),
      encodeChange(layout, { kind: "put-electorate", electorate }),
    ].map(({ key, value }) => pair(key, value ?? ""));
    const { state } = decodeState(layout, pairs);
    expect(state).toMatchObject({ wantedVoters: ["n1", "n4", "n5"], electorate });
    const hurt = [
      pair(layout.prefix + places.voters, '{"wanted":["n1","n1"]}'),
      pair(layout.prefix + places.electorate, "{}"),
    ];
    const again = decodeState(layout, hurt, state);
    expect(again.state).toMatchObject({ wantedVoters: ["n1", "n4", "n5"], electorate });
    expect(again.unreadable.map(({ why }) => why)).toEqual([
      "wanted is not a list of 1 to 7 different names",
      "is no electorate: term, version, and 1 to 7 different voters",
    ]);
  });

  test("what is reserved on a node comes back as it was written", async () => {
    await fc.assert(
      fc.property(fc.array(reservedPortion, { maxLength: 3 }), (portions) => {
        const done = [{ framework: "f", id: "o", change: "grow" }] as const;
        const reserved = { node: "n1", version: 3, portions, discarded: ["3-1"], done };
        const { key, value } = encodeChange(layout, { kind: "put-reserved", node: "n1", reserved });
        const { state, unreadable } = decodeState(layout, [pair(key, value ?? "")]);
        expect(unreadable).toEqual([]);
        expect(state.reserved).toEqual({ n1: reserved });
      }),
    );
  });

  test("the kills of a page come back; without any the page goes", () => {
    const kill = { taskId: "f.a", framework: "f", reason: "done" };
    const kills = [kill, { ...kill, taskId: "f.b", node: "n1", graceMs: 7 }];
    const { key, value = "" } = encodeChange(layout, { kind: "put-kills", page: "3", kills });
    const { state } = decodeState(layout, [pair(key, value)]);
    expect(state.kills).toEqual({ "3": kills });
    const hurt = decodeState(layout, [pair(key, '[{"taskId":"f.a"}]')], state);
    expect(hurt.state.kills).toEqual({ "3": kills });
    expect(encodeChange(layout, { kind: "put-kills", page: "3", kills: [] })).toEqual({ key });
  });

  test.each(["when-empty", "now"] as const)("a drained node that is gone %s comes back", (gone) => {
    const admitted = { name: "n1", address: "10.0.0.1", voter: false };
    const node = { ...admitted, draining: true, drainedByMs: 7, gone };
    const { key, value = "" } = encodeChange(layout, { kind: "put-node", node });
    expect(decodeState(layout, [pair(key, value)]).state.nodes).toEqual({ n1: node });
  });

  test("a node that is drained until its agent is another one comes back", () => {
    const admitted = { name: "n1", address: "10.0.0.1", voter: false };
    const node = { ...admitted, draining: true, drainedByMs: 7, untilRestartOf: 5 };
    const { key, value = "" } = encodeChange(layout, { kind: "put-node", node });
    expect(decodeState(layout, [pair(key, value)]).state.nodes).toEqual({ n1: node });
  });

  test("a node that was declared gone comes back; damaged it is gone all the same", () => {
    const node = { name: "n1", atMs: 7 };
    const { key, value = "" } = encodeChange(layout, { kind: "put-gone", node });
    expect(decodeState(layout, [pair(key, value)]).state.gone).toEqual({ n1: node });
    expect(decodeState(layout, [pair(key, "{")]).state.gone).toEqual({
      n1: { name: "n1", atMs: 0 },
    });
    expect(encodeChange(layout, { kind: "delete-gone", name: "n1" })).toEqual({ key });
  });

  test("principals come back; rights of a newer version are not given", () => {
    const ann = {
      name: "ann",
      rights: { register: ["eng"], read: ["/"] },
      tokens: ["a"],
      certificates: ["b"],
      rate: { callsPerSecond: 0.5, queue: 3 },
      commandImage: "tools:1",
    } as const;
    const { key, value = "" } = encodeChange(layout, { kind: "put-principal", principal: ann });
    expect(decodeState(layout, [pair(key, value)]).state.principals).toEqual({ ann });
    const newer = JSON.stringify({ ...ann, rights: { ...ann.rights, fly: ["/"] } });
    expect(decodeState(layout, [pair(key, newer)]).state.principals).toEqual({ ann });
    expect(encodeChange(layout, { kind: "delete-principal", name: "ann" }).value).toBeUndefined();
  });

  test("nothing that may lie in a value makes reading fail; it is reported with its key", async () => {
    await fc.assert(
      fc.property(fc.oneof(fc.string(), fc.json()), (value) => {
        const key = layout.prefix + places.service("web");
        const decoded = decodeState(layout, [pair(key, value)]);
        expect(decoded.unreadable.map((fault) => fault.key)).toEqual([key]);
        expect(decoded.state.services).toEqual({});
      }),
    );
  });

  test("what cannot be read stands as it was last read; what is gone is gone", () => {
    const node = { name: "n1", address: "10.0.0.1", voter: true, draining: false };
    const known: DesiredState = {
      term: 1,
      nodes: { n1: node, n2: { ...node, name: "n2" } },
      services: {},
    };
    const { state } = decodeState(layout, [pair(layout.prefix + places.node("n1"), "{")], known);
    expect(state.nodes).toEqual({ n1: node });
  });

  test("a value that names another thing than its key is no value of that key", () => {
    const node = { name: "n2", address: "10.0.0.2", voter: true, draining: false };
    const decoded = decodeState(layout, [
      pair(layout.prefix + places.node("n1"), JSON.stringify(node)),
    ]);
    expect(decoded.unreadable[0]?.why).toBe("its name is 'n2', its key says 'n1'");
  });

  test("keys of others under the same prefix are passed over", () => {
    const decoded = decodeState(layout, [pair("covey/prod/notes/x", "?"), pair("covey/prod/", "")]);
    expect(decoded.unreadable).toEqual([]);
    expect(decoded.term).toBeUndefined();
  });

  test("a listing that is none is empty", () => {
    expect(parsePairs(null)).toEqual([]);
    expect(parsePairs([7, null, {}, { Key: 1, ModifyIndex: 2 }])).toEqual([]);
  });
});

describe("size of a transaction", () => {
  test("is bounded as a whole, naming the largest part", () => {
    const set = (key: string, bytes: number) => ({
      verb: "set" as const,
      key,
      value: "x".repeat(bytes),
    });
    expect(() => checkSize([set("a", 1000), set("b", 380_000)])).not.toThrow();
    expect(() => checkSize([set("a", 200_000), set("b", 250_000)])).toThrow(
      /largest value is b with 250000/,
    );
  });
});
