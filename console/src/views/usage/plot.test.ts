import { pathOf, ticksOf, topOf } from "./plot";

it("draws no line across a gap, and tells zero from nothing", () => {
  expect(pathOf([1, 2, undefined, 0], 4, "line")).toBe(
    "M0,75 0.5,75 1.5,50 2,50M3,100 3.5,100 4,100",
  );
  expect(pathOf([undefined], 4, "area")).toBe("");
});

it.each([
  [0, 10, 0.1],
  [4, 10, 5],
  [9, 10, 10],
  [512, 2, 768],
  [1900, 2, 2048],
] as const)("ends the scale for %d at a round number", (highest, base, top) => {
  expect(topOf(highest, 0.1, base)).toBeCloseTo(top);
});

it("marks each midnight of a week", () => {
  const noon = (day: number) => new Date(2026, 0, day, 12).getTime();
  expect(
    ticksOf(noon(4), noon(11))
      .map(({ label }) => label)
      .join(),
  ).toBe("Mon,Tue,Wed,Thu,Fri,Sat,Sun");
});

it("marks each quarter of an hour", () => {
  const at = (hour: number) => new Date(2026, 0, 5, hour, 10).getTime();
  expect(
    ticksOf(at(0), at(1))
      .map(({ label }) => label)
      .join(),
  ).toBe("00:15,00:30,00:45,01:00");
});
