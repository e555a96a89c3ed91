import { countedDeploys, type Deploy, deployNear, deploysIn } from "./deploys";

const minute = (minutes: number): number => new Date(2026, 0, 5, 0, minutes).getTime();
const day = { fromMs: minute(0), toMs: minute(1440), stepMs: 300_000 };

function deploy(minutes: number, ...changed: string[]): Deploy {
  return {
    atMs: minute(minutes),
    version: `v${minutes}`,
    changed,
    by: "ann",
    state: "replaced",
    kind: "deploy",
  };
}

it("marks the new versions of the period, and no change of the number of instances", () => {
  const history = [
    deploy(30, "instances"),
    deploy(20, "image", "instances"),
    deploy(10),
    deploy(-1),
  ];
  expect(deploysIn(day, history).map(({ version }) => version)).toEqual(["v20", "v10"]);
});

it("reaches each of several deploys that are close together", () => {
  const deploys = [deploy(600), deploy(67), deploy(61)];
  expect([12, 13, 30, 121].map((step) => deployNear(step, day, deploys))).toEqual([
    "deploy v61 at 01:01 by ann (+1)",
    "deploy v67 at 01:07 by ann (+1)",
    undefined,
    "deploy v600 at 10:00 by ann",
  ]);
});

it("calls a rollback a rollback", () => {
  const marks = deploysIn(day, [deploy(600), { ...deploy(20), state: "bad" }, deploy(10)]);
  expect(countedDeploys(marks)).toBe("2 deploys and 1 rollback");
  expect(deployNear(120, day, marks)).toBe("rollback to v600 at 10:00 by ann");
});
