/** The workflow of docs/guides/ci.md. The long test `pipeline` runs its commands. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describeWith } from "../agent/test/needs";
import { attempt } from "../scripts/command";
import { fromCondaForge, shellCheck } from "../scripts/program-checks/tools";
import { findProgram } from "../scripts/programs";
import { events, runFor, workflowText } from "./e2e/workflow";

const probe = (): string | undefined =>
  (findProgram("micromamba") ?? findProgram("actionlint"))
    ? undefined
    : "neither actionlint nor micromamba is on PATH";

describeWith("actionlint", probe, "actionlint", () => {
  const folder = mkdtempSync(join(tmpdir(), "covey-workflow-"));
  afterAll(() => rmSync(folder, { recursive: true, force: true }));

  async function lint(text: string): ReturnType<typeof attempt> {
    writeFileSync(join(folder, "deploy.yml"), text);
    const program = await fromCondaForge("actionlint", "1.7.12");
    return attempt(program, ["-shellcheck", await shellCheck(), "deploy.yml"], { cwd: folder });
  }

  it("accepts the workflow, and would refuse a branch's name in a script", async () => {
    expect(await lint(workflowText)).toMatchObject({ code: 0, stdout: "", stderr: "" });
    const faulty = workflowText.replace("npm ci", "echo ${{ github.head_ref }}");
    expect((await lint(faulty)).stdout).toContain("potentially untrusted");
  }, 600_000);
});

describe("the workflow", () => {
  it.each([
    ["a push", events.push, "prod", "covey deploy", "deploy-prod"],
    ["the schedule", events.schedule, "prod", "covey plan --check", "deploy-plan"],
    ["a new pull request", events.pullRequest("opened"), "pr-12", "covey deploy", "deploy-12"],
    ["a commit to it", events.pullRequest("synchronize"), "pr-12", "covey deploy", "deploy-12"],
    ["its end", events.pullRequest("closed"), "pr-12", "covey destroy", "deploy-12"],
    ["a start by hand", events.byHand(12), "pr-12", "covey destroy", "deploy-12"],
    ["a start by hand without a number", events.byHand(""), "prod", "covey deploy", "deploy-prod"],
    ["a start by hand with 0", events.byHand(0), "prod", "covey deploy", "deploy-prod"],
  ])("answers %s with one command for one stack", (...[, event, stage, command, group]) => {
    expect(runFor(event)).toMatchObject({
      group,
      environment: stage === "prod" ? "production" : "previews",
      env: { STAGE: stage },
      scripts: ["npm ci", expect.stringContaining(command)],
    });
  });

  it.each([{ from: "stranger/shop" }, { login: "dependabot[bot]" }])(
    "runs nothing for a pull request of %j",
    (who) => {
      expect(runFor(events.pullRequest("opened", who))).toBeUndefined();
    },
  );
});
