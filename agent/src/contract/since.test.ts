import { readFileSync } from "node:fs";
import { join } from "node:path";
import { knownParts } from "../../test/samples/known-parts";
import { newestPart, olderAgents, since } from "./since";
import { leastVersion, version } from "./version";
import { isOlder } from "../model/node/version-order";

/** Values that released agents stored with every option in use, and all parts that they knew. */
function read(name: string): unknown {
  return JSON.parse(readFileSync(join(__dirname, "../../test/stored", name), "utf8"));
}
const { values } = read("0.1.0.json") as { readonly values: Readonly<Record<string, unknown>> };
const parts = knownParts(values);
const firstOf = (one: (typeof since)[string]): string =>
  typeof one === "string" ? one : one.since;
const kindOf = (part: string): string => part.split(/[.=[]/)[0] ?? "";

describe.each([leastVersion])("the table of versions, compared with release %s", (release) => {
  const knownThen = read(`${release}-parts.json`) as readonly string[];
  const newer = Object.entries(since)
    .filter(([, one]) => isOlder(release, firstOf(one)))
    .map(([part]) => part);

  it("has every newer part: give those that are missing a 'since' in their definition", () => {
    // A field inside of a newer part needs no line of its own, and neither does a newer kind.
    const isListed = (part: string): boolean =>
      newer.some(
        (one) =>
          part === one ||
          one === `${kindOf(part)}.name` ||
          (/^[.=[]/.test(part.slice(one.length)) && part.startsWith(one)),
      );
    const missing = parts.filter((part) => !knownThen.includes(part) && !isListed(part));
    expect(missing.map((part) => `"${part}": "${version}",`)).toEqual([]);
  });

  it("calls no part newer that the release knew", () => {
    expect(newer.filter((part) => knownThen.includes(part))).toEqual([]);
  });
});

it("today's agents know every part that the last release knew", () => {
  const knownThen = read(`${leastVersion}-parts.json`) as readonly string[];
  // Readers ignore it.
  const dropped = ["services.keepsHost"];
  expect(knownThen.filter((part) => ![...parts, ...dropped].includes(part))).toEqual([]);
});

describe("the table of versions", () => {
  it("says no version that is still to come", () => {
    const firsts = Object.values(since).map(firstOf);
    expect(firsts.filter((first) => isOlder(version, first))).toEqual([]);
  });
});

describe("a value", () => {
  const table = {
    "services.health.headers": "0.2.0",
    "services.constraints[].operator=AT_LEAST": "0.3.0",
    "services.tags": { since: "0.4.0", without: "it has none" },
  };
  const constraints = [{ attribute: "a", operator: "UNIQUE" }];
  const headers = { health: { headers: { host: "a" } } };

  it("needs the version of the newest part that it has", () => {
    expect(newestPart("services", { constraints, health: { headers: undefined } }, table)).toBe(
      undefined,
    );
    expect(newestPart("services", { constraints, ...headers }, table)).toEqual({
      part: "services.health.headers",
      since: "0.2.0",
    });
    const newest = {
      ...headers,
      tags: ["a"],
      constraints: [...constraints, { operator: "AT_LEAST" }],
    };
    expect(newestPart("services", newest, table)?.since).toBe("0.3.0");
    expect(newestPart("roles", newest, table)).toBeUndefined();
  });

  it.each(["services", "jobs"])("of %s needs new agents past the limits of old ones", (kind) => {
    const list = (length: number) => Array.from({ length }, () => ({}));
    const map = (length: number) => Object.fromEntries(list(length).entries());
    const limits = { [`${kind}.volumes>8`]: "0.4.0", [`${kind}.links>32`]: "0.5.0" };
    const all = [{ volumes: list(8), links: map(32) }, { volumes: list(9) }, { links: map(33) }];
    const needed = all.map((one) => newestPart(kind, one, limits)?.since);
    expect(needed).toEqual([undefined, "0.4.0", "0.5.0"]);
  });

  it("waits for older agents, by name; of a version that is none nothing is known", () => {
    const part = { part: "services.health.headers", since: "0.10.0" };
    const agents = [
      { name: "n2", version: "0.9.9" },
      { name: "n1", version: "0.2.0" },
      { name: "n3", version: "0.10.0" },
      { name: "n4", version: "devel" },
    ];
    expect(olderAgents(part, agents)).toMatch(/0\.10\.0.*agents of n1 \(0.2.0\), n2 \(0.9.9\)$/);
    expect(olderAgents(part, agents.slice(2))).toBeUndefined();
  });
});
