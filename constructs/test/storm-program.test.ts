import { join } from "node:path";
import { describeWith, pythonProbe } from "../../agent/test/needs";
import { attempt } from "../../scripts/command";

const cwd = join(__dirname, "../src/systems/storm/program");

describeWith("Python", pythonProbe, "the programs of Storm's containers", () => {
  it("pass their own tests", async () => {
    const words = ["-B", "-m", "unittest", "storm_test"];
    const { code, stderr } = await attempt("python3", words, { cwd });
    expect(stderr).toMatch(/^Ran [1-9]\d* tests.*\n\nOK$/m);
    expect(code).toBe(0);
  });
});
