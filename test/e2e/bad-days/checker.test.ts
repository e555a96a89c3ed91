import { type Deploy, faultsOf, type Observation, type Pursuit, type Sight } from "./checker";
import { firstShop as shop, type Shop } from "./shop";

const [page, oldPage] = ["production first plain", "production earlier plain"];
const web = { service: "web", text: page };
const worker = { service: "worker", text: page };
const living = ["h1", "h2", "h3"];
const frontsOn = (hosts: string[]) => hosts.map((host) => ({ host, text: page }));
const whole: Sight = {
  living,
  instances: [web, web, worker],
  fronts: frontsOn(living),
  schema: 1,
  members: 3,
};
const green = (sight: Partial<Sight> = {}): Deploy => ({ shop, atSuccess: { ...whole, ...sight } });
const red: Deploy = { shop, atSuccess: undefined };

function brokenRules(pursuit: Partial<Pursuit>, more: Partial<Observation> = {}): string[] {
  const good = { shop, sight: whole, openPlans: [], deploys: [green()], isFlawless: false };
  const faults = faultsOf({
    pursuits: [{ ...good, ...pursuit }],
    losesInstances: false,
    afterwards: undefined,
    confirmedWrites: 100,
    missing: [],
    earlyStarts: [],
    migrations: 1,
    ...more,
  });
  return [...new Set(faults.map(({ rule }) => rule))];
}

const untrue: [string, Partial<Sight>][] = [
  ["an old web serves", { instances: [web, web, { ...web, text: oldPage }, worker] }],
  ["the worker is old", { instances: [web, web, { ...worker, text: oldPage }] }],
  ["the worker is silent", { instances: [web, web, { ...worker, text: undefined }] }],
  ["web has staging's code", { instances: [{ ...web, text: "staging first trial" }, worker] }],
  ["no front has the new listener", { fronts: living.map((host) => ({ host, text: undefined })) }],
  ["the schema is old", { schema: 0 }],
  ["the schema cannot be read", { schema: undefined }],
];
const incomplete: [string, Partial<Sight>][] = [
  ["an instance is missing", { instances: [web, worker] }],
  ["a front is missing", { fronts: frontsOn(["h1", "h2"]) }],
];
const unsettled: [string, Partial<Sight>][] = [
  ["a silent container is left", { instances: [web, web, { ...web, text: undefined }, worker] }],
  ["a member is missing", { members: 2 }],
];

describe("the declared state", () => {
  it("may take three steps, but not four", () => {
    expect(brokenRules({ deploys: [red, red, red, green()] })).toEqual([]);
    expect(brokenRules({ deploys: [red, red, red, red, green()] })).toEqual(["state"]);
  });

  it("is not reached while the deploy fails, even if all runs", () => {
    expect(brokenRules({ deploys: [red, red, red, red] })).toEqual(["state"]);
  });

  it.each([...untrue, ...incomplete, ...unsettled])("is not reached if %s", (_, seen) => {
    const sight = { ...whole, ...seen };
    expect(brokenRules({ sight }, { losesInstances: true })).toEqual(["state"]);
    expect(brokenRules({}, { afterwards: { shop, sight, openPlans: [] } })).toEqual(["state"]);
  });

  it("needs no front and no member on a dead server", () => {
    const two = { living: ["h1", "h2"], fronts: frontsOn(["h1", "h2"]), members: 2 };
    expect(brokenRules({ sight: { ...whole, ...two }, deploys: [green(two)] })).toEqual([]);
  });
});

describe("a reported success", () => {
  it.each(untrue)("is false if %s, though it comes true later", (_, seen) => {
    const deploys = [green(seen), green()];
    expect(brokenRules({ deploys }, { losesInstances: true })).toEqual(["verdict"]);
  });

  it.each(incomplete)("is false if %s, unless a server is in trouble", (_, seen) => {
    expect(brokenRules({ deploys: [green(seen)] })).toEqual(["verdict"]);
    expect(brokenRules({ deploys: [green(seen)] }, { losesInstances: true })).toEqual([]);
  });

  it.each(unsettled)("may come while %s", (_, seen) => {
    expect(brokenRules({ deploys: [green(seen)] })).toEqual([]);
  });

  it("is judged by the program of its own deploy", () => {
    const other = { ...green(), shop: { ...shop, setting: "other" } };
    expect(brokenRules({ deploys: [other, green()] })).toEqual(["verdict"]);
  });

  it("must come at once if nothing is wrong", () => {
    expect(brokenRules({ deploys: [red, green()], isFlawless: true })).toEqual(["verdict"]);
  });
});

describe("a second stack", () => {
  const staged = (suffix: string, instances: Sight["instances"]) => {
    const both: Shop = { ...shop, staging: { release: shop.release, suffix } };
    const sight = { ...whole, instances };
    return brokenRules({ shop: both, sight, deploys: [{ shop: both, atSuccess: sight }] });
  };
  const staging = { service: "web-staging", text: "staging first trial" };

  it("runs its own code beside production", () => {
    expect(staged("-staging", [web, web, worker, staging])).toEqual([]);
    expect(staged("-staging", [web, web, worker])).toEqual(["state", "verdict"]);
  });

  it("cannot succeed with the name of production's service", () => {
    expect(staged("", [web, web, worker])).toEqual(["state", "verdict"]);
    expect(staged("", [{ ...staging, service: "web" }, worker])).toEqual(["state", "verdict"]);
  });
});

it("lets no instance start before its schema", () => {
  expect(brokenRules({}, { earlyStarts: ["worker needs schema 2"] })).toEqual(["migration"]);
});

it("lets the migration succeed at most once for each deploy", () => {
  expect(brokenRules({}, { migrations: 2 })).toEqual(["migration"]);
  expect(brokenRules({ deploys: [red, green()] }, { migrations: 2 })).toEqual([]);
});

it("lets the migration succeed once more only if its release comes back after another", () => {
  const same = { shop, sight: whole, openPlans: [], deploys: [green()], isFlawless: true };
  const other = { ...same, shop: { ...shop, release: { ...shop.release, code: "other" } } };
  const back = [same, other, same];
  expect(brokenRules({}, { pursuits: back, migrations: 2 })).not.toContain("migration");
  expect(brokenRules({}, { pursuits: back, migrations: 3 })).toContain("migration");
  expect(brokenRules({}, { pursuits: [same, same], migrations: 2 })).toContain("migration");
});

it.each([{ missing: ["an id"] }, { missing: undefined }, { confirmedWrites: 0 }])(
  "does not call the data safe with %j",
  (seen) => {
    expect(brokenRules({}, seen)).toEqual(["data"]);
  },
);

it("wants an empty plan, also after the end of the trouble", () => {
  const openPlans = ["covey_image.app will be updated"];
  expect(brokenRules({ openPlans })).toEqual(["next plan"]);
  expect(brokenRules({}, { afterwards: { shop, sight: whole, openPlans } })).toEqual(["next plan"]);
});
