import { mkdtempSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { coveyCli } from "./covey";

function answering(stdout: string, code = 0) {
  const launch = jest.fn(() => Promise.resolve({ code, stdout, stderr: "a remark" }));
  return { launch, covey: coveyCli({ launch }) };
}

it("parses only standard output, and appends the flags", async () => {
  const { covey, launch } = answering('{"members":[]}');
  const patient = covey.with({ flags: ["--wait", "60"], text: ({ stderr }) => stderr });
  expect((await patient.json("volumes why", "data")).members).toEqual([]);
  expect(launch).toHaveBeenCalledWith(["volumes", "why", "data", "--json", "--wait", "60"]);
  expect(await patient("status")).toBe("a remark");
  expect(await covey("status")).toBe('{"members":[]}');
});

it("reads the audit log line by line", async () => {
  expect(await answering('{"a":1}\n{"a":2}\n').covey.json("audit")).toEqual([{ a: 1 }, { a: 2 }]);
  expect(await answering("").covey.json("audit")).toEqual([]);
});

it("rejects for an exit code, unless it only tries or asks the doctor", async () => {
  const { covey } = answering("[]", 3);
  await expect(covey("nodes")).rejects.toThrow("`covey nodes` ended with 3:\na remark");
  await expect(covey.json("nodes")).rejects.toThrow("ended with 3");
  expect((await covey.tries("nodes")).code).toBe(3);
  expect(await covey.json("doctor")).toEqual([]);
});

it("reads its options for each command, and adds variables to the project's", async () => {
  const folder = mkdtempSync(join(tmpdir(), "covey-cli-"));
  try {
    symlinkSync("/bin/sh", join(folder, "covey"));
    let first = "early";
    const covey = coveyCli(() => ({ env: { PATH: folder, A: first } })).with({ env: { B: "b" } });
    first = "late";
    expect(await covey("-c", "echo $A $B $CHECKPOINT_DISABLE")).toBe("late b 1\n");
  } finally {
    rmSync(folder, { recursive: true });
  }
});
