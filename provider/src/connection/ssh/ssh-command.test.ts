import { spawnSync } from "node:child_process";
import * as fc from "fast-check";
import { commandLine, shellCommand, whySudoRefused } from "./ssh-command";

test("whatever the parameters, the script gets them as they are", async () => {
  const text = fc.string({ unit: "grapheme" }).filter((one) => !one.includes("\0"));
  await fc.assert(
    fc.property(fc.array(text, { maxLength: 4 }), (args) => {
      const line = commandLine('printf \'%s\\n\' "$#" "$@"', args);
      const { stdout } = spawnSync("/bin/sh", ["-c", line], { encoding: "utf8" });
      expect(stdout).toBe([String(args.length), ...args, ""].join("\n"));
    }),
    { numRuns: 25 },
  );
});

test("sudo never asks", () => {
  expect(shellCommand(true)).toBe("sudo -n -- sh");
});

test.each<[number, string, RegExp]>([
  [1, "sudo: a password is required\n", /user bob must be allowed .*bob ALL=\(ALL\) NOPASSWD: ALL/],
  [1, "Sorry, user bob is not allowed to execute '/bin/sh' as root\n", /must be allowed/],
  [
    1,
    "Welcome!\nsudo: sorry, you must have a tty to run sudo\n",
    /^sudo refuses \(sudo: sorry, .* run sudo\).*'Defaults:bob !requiretty' >> /,
  ],
  [127, "bash: line 1: sudo: command not found\n", /sudo is not installed/],
  [1, "sudo: Command not found.\n", /sudo is not installed/],
  [127, "fish: Unknown command: sudo\n", /sudo is not installed/],
])("what sudo refuses is explained: %d %s", (code, stderr, message) => {
  expect(whySudoRefused(code, stderr, "bob")).toMatch(message);
});

test.each<[number, string]>([
  [0, ""],
  [1, "cat: /x: Permission denied\n"],
  [66, "sudo: something\n"],
])("what a script itself ends with is not sudo's: %d %s", (code, stderr) => {
  expect(whySudoRefused(code, stderr, "bob")).toBeUndefined();
});

test.each([
  "sudo-rs: interactive authentication is required",
  "sudo-rs: I'm sorry ana. I'm afraid I can't do that",
])("'%s' gets the advice about NOPASSWD", (said) => {
  expect(whySudoRefused(1, `${said}\n`, "ana")).toContain("ana ALL=(ALL) NOPASSWD: ALL");
});

test("a warning of sudo is no refusal, and hides none", () => {
  const warning = "sudo: unable to resolve host a: Name or service not known\n";
  expect(whySudoRefused(1, warning, "ana")).toBeUndefined();
  expect(whySudoRefused(1, `${warning}sudo: a password is required`, "ana")).toContain(
    "(sudo: a password",
  );
});
