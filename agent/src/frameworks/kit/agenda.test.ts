import { Agenda } from "./agenda";

test("a crowd on the agenda comes in small groups, each name once", () => {
  const agenda = new Agenda();
  const names = Array.from({ length: 10_000 }, (_, index) => `web-${index}`);
  for (const name of names) agenda.touch(name);
  const groups: string[][] = [];
  for (let atMs: number | undefined = 0; atMs !== undefined; atMs = agenda.nextMs())
    groups.push([...agenda.takeAtMost(200, atMs)].sort());
  expect(groups).toEqual(groups.map((_, at) => names.slice(at * 200, (at + 1) * 200).sort()));
  expect(groups).toHaveLength(50);
});

test("a name that was put off is taken at once if something happens to it", () => {
  const agenda = new Agenda();
  for (const name of ["a", "b", "c"]) agenda.touch(name);
  expect([...agenda.takeAtMost(1, 0)]).toEqual(["a"]);
  expect([...agenda.takeAtMost(1, 0)]).toEqual([]);
  agenda.touch("c");
  expect([...agenda.takeAtMost(1, 0)]).toEqual(["c"]);
  expect([...agenda.putOff]).toEqual(["b"]);
});
