import { linesOfProblem, pageOfCommand } from "./problem-text";

const pageOf = (name: string, tab = "page"): string => `${tab} of ${name}`;

it("breaks a message after sentences and items, and finds its commands", () => {
  expect(
    linesOfProblem("1.5 % of 'web' fail. GET /a.b;c; GET /d. It's in 'covey why web'."),
  ).toEqual([
    ["1.5 % of 'web' fail."],
    ["GET /a.b;c;"],
    ["GET /d."],
    ["It's in ", "covey why web", "."],
  ]);
});

it.each([
  ["covey logs web --grep a&b --context 30", "/console/logs?name=web&grep=a%26b&context=30"],
  ["covey logs --since 3d", "/console/logs?since=3d"],
  ["covey logs web --grep a --stderr", undefined],
  ["covey rollback web", undefined],
  [
    "covey logs restore-db/20270105T150300Z-drill1",
    "/console/jobs/restore-db/runs/20270105T150300Z-drill1",
  ],
  ["covey logs web", "logs of web"],
  ["covey why web", "page of web"],
  ["covey volumes why db", "/console/volumes/db"],
])("links '%s' only to a page that means the same", (command, page) => {
  expect(pageOfCommand(command, pageOf)).toBe(page);
});

it("gives a second command its own line, and keeps a quoted word in it", () => {
  const search = "covey logs web --grep 'a+b' --context 30";
  expect(linesOfProblem(`'covey why web' says why, and '${search}' the app's lines`)).toEqual([
    ["", "covey why web", " says why,"],
    ["and ", search, " the app's lines"],
  ]);
  expect(pageOfCommand(search, pageOf)).toContain("grep=a%2Bb&");
});
