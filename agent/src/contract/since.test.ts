import { readFileSync } from "node:fs";
import { join } from "node:path";
import { knownParts } from "../../test/samples/known-parts";
import { newestPart, olderAgents, since } from "./since";
import { version } from "./version";
import { isOlder } from "../model/node/version-order";

/** Values that agents of 0.1.0 stored with every option in use, and all parts that 0.1.0 knew. */
function read(name: string): unknown {
  return JSON.parse(readFileSync(join(__dirname, "../../test/stored", name), "utf8"));
}
const { values } = read("0.1.0.json") as { readonly values: Readonly<Record<string, unknown>> };
const knownAtFirst = read("0.1.0-parts.json") as readonly string[];

describe("the table of versions", () => {
  it("has every part that 0.1.0 did not know: add those that are missing to contract/since.ts", () => {
    const parts = knownParts(values);
    // A field inside of a newer part needs no line of its own.
    const isListed = (part: string): boolean =>
      Object.keys(since).some(
        (one) => part === one || (/^[.=[]/.test(part.slice(one.length)) && part.startsWith(one)),
      );
    const missing = parts.filter((part) => !knownAtFirst.includes(part) && !isListed(part));
    expect(missing.map((part) => `"${part}": "${version}",`)).toEqual([]);
    const ofThen = Object.keys(since).filter((part) => (part.split(".")[0] ?? "") in values);
    expect(ofThen.filter((part) => !parts.includes(part))).toEqual([]);
  });

  it("says no version that is still to come", () => {
    const firsts = Object.values(since).map((one) => (typeof one === "string" ? one : one.since));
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
