import { SeededRandom } from "../../../agent/test/fakes/seeded-random";
import { SeededRun } from "../seeded-run";
import { faultsOf, type Observation, type Plan } from "./checker";
import { editOf, edits } from "./kinds";
import { firstShop, type Names, type Shop } from "./shop";

const empty: Plan = { errors: [], warnings: [], changes: [], effects: {} };
const said = (summary: string) => [{ summary, detail: "" }];
const warning = (summary: string): Plan => ({ ...empty, warnings: said(summary) });
const refusal = (summary: string): Plan => ({ ...empty, errors: said(summary) });
const renamed = (names: Partial<Names>): Shop => ({
  ...firstShop,
  names: { ...firstShop.names, ...names },
});
const moved: Shop = { ...firstShop, layout: { ...firstShop.layout, scopes: ["inner"] } };

function brokenRules(seen: Partial<Observation>): string[] {
  const harmless: Observation = {
    before: firstShop,
    after: renamed({ balancer: "door" }),
    plan: empty,
    breakdowns: [],
    failedRequests: [],
    missing: { database: [], files: [] },
    answers: [{ stage: "production", from: "web", text: "production first" }],
    stopped: [],
    nextPlans: [empty],
  };
  return faultsOf({ ...harmless, ...seen }).map(({ rule }) => rule);
}

it("accepts an edit without harm, also one that replaces containers", () => {
  expect(brokenRules({ stopped: ["front"] })).toEqual([]);
});

describe("a failed request", () => {
  const failedRequests = [{ at: "balancer", error: "refused" }] as const;

  it.each(["front", "door"])("is excused by a warning for the part's name '%s'", (name) => {
    const plan = warning(`Load balancer '${name}' may fail requests`);
    expect(brokenRules({ failedRequests, plan })).toEqual([]);
  });

  it.each([
    ["no warning", empty],
    ["a warning for another part", warning("Service 'web' may fail requests")],
    ["a warning for a longer name", warning("Load balancer 'front-2' may fail requests")],
    ["a warning of another harm", warning("Service 'front' gets an empty volume at /data")],
    [
      "the warning of a plan that refuses",
      { ...warning("Load balancer 'front' may fail requests"), errors: said("No 'door'") },
    ],
  ])("is a fault with %s", (_, plan) => {
    expect(brokenRules({ failedRequests, plan })).toEqual(["requests"]);
  });

  it("is excused by an effect only if the instances of that service end first", () => {
    const rulesWith = (effects: Plan["effects"]) =>
      brokenRules({ failedRequests: [{ at: "files", error: "" }], plan: { ...empty, effects } });
    const endsFirst = "each instance ends first, then starts, because image changes";
    expect(rulesWith({ files: endsFirst })).toEqual([]);
    expect(rulesWith({ db: endsFirst })).toEqual(["requests"]);
    expect(rulesWith({ files: "instances are replaced one by one" })).toEqual(["requests"]);
  });
});

it("excuses missing data by no warning", () => {
  const plan = warning("Service 'files' gets an empty volume at /data");
  expect(brokenRules({ plan, missing: { database: [], files: ["a"] } })).toEqual(["data"]);
  expect(brokenRules({ plan, missing: { database: ["a"], files: [] } })).toEqual(["data"]);
});

it("wants the planned code, and the stage of the stack that was asked", () => {
  const after = { ...firstShop, code: "second" };
  const rulesWith = (text: string, plan = empty) =>
    brokenRules({ after, plan, answers: [{ stage: "production", from: "web", text }] });
  expect(rulesWith("production second")).toEqual([]);
  expect(rulesWith("production first")).toEqual(["code"]);
  expect(rulesWith("staging second")).toEqual(["code"]);
  expect(rulesWith("production first", refusal("Image 'storefront' is refused"))).toEqual([]);
  expect(rulesWith("production second", refusal("Image 'storefront' is refused"))).toEqual([
    "code",
  ]);
});

it("lets an edit that means the same stop no container", () => {
  expect(brokenRules({ after: moved })).toEqual([]);
  expect(brokenRules({ after: moved, stopped: ["web"] })).toEqual(["containers"]);
});

describe("a refusal", () => {
  const plan = refusal("Load balancer 'door' cannot be created");

  it("is right if it names what the edit changes, and nothing stops", () => {
    expect(brokenRules({ plan })).toEqual([]);
    expect(brokenRules({ plan, stopped: ["front"] })).toEqual(["containers"]);
  });

  it("is a fault if it names something else or nothing, or if the edit means the same", () => {
    expect(brokenRules({ plan: refusal("Service 'web' is wrong") })).toEqual(["refusal"]);
    expect(brokenRules({ plan: refusal("Plugin did not respond") })).toEqual(["refusal"]);
    const ofMove = refusal("This plan would destroy and create service 'web'");
    expect(brokenRules({ after: moved, plan: ofMove })).toEqual(["refusal"]);
  });
});

it("excuses neither a failed deploy nor a next plan with changes or errors", () => {
  const plan = warning("Load balancer 'front' may fail requests");
  const changes = { ...empty, changes: ["update covey_service.web"] };
  expect(brokenRules({ plan, breakdowns: ["Error: no place"] })).toEqual(["deploy"]);
  expect(brokenRules({ plan, nextPlans: [empty, changes] })).toEqual(["next plan"]);
  expect(brokenRules({ plan, nextPlans: [refusal("No")] })).toEqual(["next plan"]);
});

describe("the edits of a run", () => {
  const kindsOf = (seed: number, count?: number) =>
    new SeededRun(edits, { COVEY_SEED: `${seed}`, COVEY_EDITS: count?.toString() }).steps.map(
      ([, kind]) => kind,
    );

  it("are the same 60 in an order that the seed chooses, and a short run is their beginning", () => {
    expect(kindsOf(1)).toHaveLength(60);
    expect(kindsOf(2)).not.toEqual(kindsOf(1));
    expect(kindsOf(2).sort()).toEqual(kindsOf(1).sort());
    expect(kindsOf(1, 7)).toEqual(kindsOf(1).slice(0, 7));
  });

  it.each([...new Set(kindsOf(1))])("'%s' changes the program", (kind) => {
    const moment = { shop: firstShop, former: moved, random: new SeededRandom(1) };
    expect(editOf(kind, moment).shop).not.toEqual(firstShop);
  });
});
