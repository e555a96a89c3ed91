/** Only the real Terraform shows what a plan prints, and what the provider gets of an unprinted value. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import * as covey from "../../../constructs/src/index";
import { printed } from "../../../constructs/test/synthesized";
import { bundleProvider } from "../../../scripts/bundle";
import { providerSource } from "../../../scripts/paths";
import { terraformAvailable, TerraformWorkspace } from "../../src/plugin/testing";
import { accessKey } from "./driver";
import { everySystem, linesOfPrograms, usersLine } from "./every-system";
import { FakeCluster } from "./fake-cluster";
import { FakeThings } from "./fake-things";

jest.setTimeout(600_000);

const withTerraform = terraformAvailable() ? describe : describe.skip;

withTerraform("Covey's own programs in the plans of the real terraform", () => {
  const folder = mkdtempSync(join(tmpdir(), "covey-digest-"));
  let stack: TerraformWorkspace;
  let cluster: FakeCluster;
  let program: ReturnType<typeof everySystem>;
  const ofPrograms = linesOfPrograms();

  beforeAll(async () => {
    const bundle = join(folder, "terraform-provider-covey");
    await bundleProvider(bundle);
    cluster = await FakeCluster.make();
    cluster.things = new FakeThings();
    program = everySystem(covey, accessKey([await cluster.listen()]));
    const files = [join(folder, "lib")];
    const environment = { TF_LOG_CORE: "", TF_LOG_PROVIDER: "" };
    stack = new TerraformWorkspace({ bundle, files, address: providerSource, environment });
    stack.configure(program);
    await stack.init();
  });
  afterAll(async () => {
    await cluster.close();
    stack.remove();
    rmSync(folder, { recursive: true, force: true });
  });

  /** The text of the plan, which is saved as `plan.bin`. It has no line of Covey's programs. */
  async function plan(...flags: string[]): Promise<string> {
    const { stdout, stderr } = await stack.run(["plan", "-no-color", "-out=plan.bin", ...flags]);
    expect(stderr).toBe("");
    const lines = stdout.split("\n").map((line) => line.replace(/^\s*[-+]?\s*/, ""));
    expect(lines.filter((line) => ofPrograms.has(line))).toEqual([]);
    return stdout;
  }

  /** The program as 0.5.0 wrote it. */
  const plain = (edit = (text: string) => text): typeof program =>
    JSON.parse(JSON.stringify(printed(program)), (key, value: unknown) => {
      if (key === "program_digest") return undefined;
      return key === "text" ? edit(value as string) : value;
    }) as typeof program;
  const sent = () => JSON.stringify([[...cluster.services].sort(), [...cluster.jobs].sort()]);

  it("are a digest in the first plan, and the user's files are readable", async () => {
    const text = await plan();
    expect(text).toMatch(/program_digest += "[0-9a-f]{12}"/);
    expect(text).toContain(usersLine);
  });

  it("do not print the earlier text of a state that has it in the clear", async () => {
    stack.configure(plain((text) => `${text}\n`));
    await stack.apply();
    stack.configure(program);
    expect(await plan()).toContain("because files changes");
  });

  it("reach the cluster byte for byte, restart nothing and run no job again", async () => {
    stack.configure(plain());
    await stack.apply();
    const [before, runs] = [sent(), cluster.fakeJobs.runs.length];
    stack.configure(program);
    const effects = (await plan()).match(/(?<=effect += ").*(?=")/g);
    expect(new Set(effects)).toEqual(new Set(["nothing restarts"]));
    await stack.apply("plan.bin");
    expect(sent()).toBe(before);
    expect(cluster.fakeJobs.runs).toHaveLength(runs);
    expect(await stack.plan()).toEqual({});
  });

  it("are put back when somebody has changed them in the cluster", async () => {
    const before = sent();
    const edited = JSON.stringify(cluster.services.get("postgres")).replace("import ", "import  ");
    cluster.services.set("postgres", JSON.parse(edited) as Record<string, unknown>);
    expect(await plan()).toMatch(/because files changes[^]* 1 to change/);
    await stack.apply("plan.bin");
    expect(sent()).toBe(before);
  });

  it("are not printed by a destroy", async () => {
    expect(await plan("-destroy")).toContain("program_digest");
  });
});
