import { join } from "node:path";
import { describeWith, pythonProbe } from "../../agent/test/needs";
import { attempt } from "../../scripts/command";

describeWith("Python", pythonProbe, "the programs of a system's containers", () => {
  it.each(["storm", "ceph"])("pass their own tests in %s", async (system) => {
    const cwd = join(__dirname, `../src/systems/${system}/program`);
    const words = ["-B", "-m", "unittest", `${system}_test`];
    const { code, stderr } = await attempt("python3", words, { cwd });
    expect(stderr).toMatch(/^Ran [1-9]\d* tests.*\n\nOK$/m);
    expect(code).toBe(0);
  });
});
