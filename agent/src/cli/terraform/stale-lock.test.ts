import { isStale, lockIn, mayHold } from "./stale-lock";

const error = `Error: Error acquiring the state lock

Error message: ConditionalCheckFailedException
Lock Info:
  ID:        3e1b-77
  Path:      
  Operation: OperationTypeApply
  Who:       ann@laptop
  Version:   1.11.4
  Created:   2026-05-04 10:20:30.123456789 +0000 UTC
`;

test("the lock of another machine is read, and is never taken for stale", () => {
  const lock = {
    id: "3e1b-77",
    who: "ann@laptop",
    createdMs: Date.UTC(2026, 4, 4, 10, 20, 30, 123),
  };
  expect(lockIn(error)).toEqual(lock);
  expect(isStale(lock)).toBe(false);
  expect(lockIn("Error: no backend")).toBeUndefined();
});

test("the description of the refused attempt is not taken for the holder's", () => {
  const lock = lockIn(error.replace(/Cond\w+/, "HTTP remote state already locked: ID=held"));
  expect(lock).toMatchObject({ id: "held", who: undefined });
});

test.each([
  ["   02:00 terraform", true],
  ["1-00:00:01 /opt/my tools/tofu", true],
  ["   00:30 terraform", false],
  ["01:00:00 terraform-provi", false],
  ["01:00:00 node", false],
])("whether the process '%s' may hold a lock of 100 s is %s", (line, holds) => {
  expect(mayHold(`   05:00 sh\n${line}\n`, 100)).toBe(holds);
});
