import type { StandingProblem } from "../standing-problem";
import { missingLinks } from "./missing-links";

const problem = (name: string, cause: string): StandingProblem => ({
  kind: "service",
  name,
  cause,
  severity: "warning",
  message: `${name} ${cause}`,
});

it("tells only of the missing links of the named services and jobs", async () => {
  const all = [
    problem("web", "not-linked"),
    problem("web", "failing"),
    problem("api", "not-linked"),
  ];
  const client = { problems: () => Promise.resolve(all) };
  expect(await missingLinks(["web", undefined], client)).toBe("\n\nisolation: web not-linked");
});

it("does not hide the failure that it explains if the master is gone", async () => {
  expect(await missingLinks(["web"], { problems: () => Promise.reject(new Error("down")) })).toBe(
    "",
  );
});
