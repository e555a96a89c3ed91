import { join } from "node:path";
import { describeWith, pythonProbe } from "../../agent/test/needs";
import { attempt } from "../../scripts/command";

const cwd = join(__dirname, "../src/systems/postgres/program");

describeWith("Python", pythonProbe, "the program of PostgreSQL's members", () => {
  it("loads, and passes its own tests", async () => {
    const { code, stderr } = await attempt(
      "python3",
      [
        "-B",
        "-m",
        "unittest",
        "start",
        "stop",
        "check_copy",
        "mark",
        "unlogged",
        "archive_test",
        "data_test",
        "early_stop_test",
        "query_test",
        "wal_test",
        "rules_test",
        "health_test",
        "handover_test",
        "succession_test",
      ],
      { cwd },
    );
    expect(stderr).toMatch(/^Ran [1-9]\d* tests.*\n\nOK$/m);
    expect(code).toBe(0);
  });
});
