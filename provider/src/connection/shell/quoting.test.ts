import { execFileSync } from "node:child_process";
import { withVariables } from "./quoting";

test.each(["", "it's", "$(echo no) `echo no` $& \\", "two\nlines"])(
  "a script gets the value %j as it is",
  (value) => {
    const script = withVariables('printf %s "$VALUE"', { VALUE: value });
    expect(execFileSync("sh", ["-c", script], { encoding: "utf8" })).toBe(value);
  },
);

test("the #! line stays first", () => {
  expect(withVariables("#!/bin/sh\nexit $A\n", { A: 3 })).toBe("#!/bin/sh\nA='3'\nexit $A\n");
});
