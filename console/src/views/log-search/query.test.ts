import type { LogSearchFields } from "../../route/links";
import { pinned, questionOf } from "./query";

const empty = { grep: "", name: "", scope: "", since: "", until: "", context: "", ignoreCase: "" };
const march = (day: number, hour: number, minute = 0): Date => new Date(2026, 2, day, hour, minute);
const workloads = [
  { name: "prod-web", scope: "prod" },
  { name: "prod-eu-web", scope: "prod-eu" },
  { name: "prod-tools" },
  { name: "mail" },
];
const ask = (fields: LogSearchFields) =>
  questionOf({ ...empty, ...fields }, workloads, march(5, 18).getTime());

it("sends the text as it is, and no empty field", () => {
  expect(ask({ grep: " a&b ", name: "web" }).query).toEqual({
    grep: " a&b ",
    names: "web",
    order: "newest",
  });
});

it("leaves out of a scope what only begins with its name", () => {
  expect(ask({ scope: "prod" }).query).toMatchObject({
    names: "prod-*",
    except: "prod-eu-web,prod-tools",
  });
});

it.each([
  ["30m", march(5, 17, 30)],
  [" 2 hours ago", march(5, 16)],
  ["now", march(5, 18)],
  ["1h30m", march(5, 16, 30)],
  ["3d", march(2, 18)],
  ["9:05", march(5, 9, 5)],
  ["2026-03-01", march(1, 0)],
  ["2026-03-01 14:05", march(1, 14, 5)],
  ["2026-03-01T14:05:00.123456789+02:00", new Date("2026-03-01T12:05:00.123Z")],
])("reads the time '%s'", (since, time) => {
  expect(new Date(ask({ since }).query["since"] ?? "")).toEqual(time);
});

it.each(["3", "3 months", "25:00", "web 1"])("refuses the time '%s'", (until) => {
  expect(() => ask({ until })).toThrow(`Until is '${until}', but must be a time such as 30m`);
});

it("refuses a day that the calendar lacks", () => {
  expect(() => ask({ until: "2026-13-01" })).toThrow("but the calendar has no day 2026-13-01");
});

it("refuses a period that ends before it begins", () => {
  expect(() => ask({ since: "1h", until: "2h" })).toThrow(
    "Since (2026-03-05 17:00) must be earlier than Until (2026-03-05 16:00)",
  );
});

it("pins typed times, so that they mean the same later", () => {
  const first = pinned({ ...empty, since: "2h", until: "17:00" }, march(5, 18).getTime());
  expect([first.since, first.until]).toEqual(Array(2).fill(expect.stringMatching(/:00Z$/)));
  expect(pinned(first, march(9, 3).getTime())).toEqual(first);
});

it("asks for fewer matches if each brings many lines", () => {
  expect(["", "30", "200"].map((context) => ask({ context }).matchesAtOnce)).toEqual([200, 17, 3]);
});
