import { inBrief } from "./brief";

it.each([
  [
    "no node has 512 MiB of memory for one instance: n1: needs 512 MiB of memory, 64 free; n2: needs 512 MiB of memory, 0 free. Lower 'memMiB', or add a node that has it",
    "no node has 512 MiB of memory for one instance. On n1: needs 512 MiB of memory, 64 free",
  ],
  [
    "no node has 2 cpus for one instance: n1: needs 2 cpus, 0.5 free. Lower 'cpus', or add a node that has it",
    "no node has 2 cpus for one instance. On n1: needs 2 cpus, 0.5 free",
  ],
  [
    "instances of 'web' end again and again, 4 so far; the last: ended with exit code 9 (task web.v.1 on n2); see its log, then change the service",
    "instances end again and again, 4 so far. The last, on n2: ended with exit code 9",
  ],
  [
    "run 20260101T020000Z failed: ended with exit code 2",
    "its last run failed: ended with exit code 2",
  ],
])("shortens: %s", (whole, brief) => {
  expect(inBrief(whole)).toBe(brief);
});

it("leaves a sentence of another form whole", () => {
  const text = "no node is there to take an instance of 'web': add a node, or wait for one";
  expect(inBrief(text)).toBe(text);
});
