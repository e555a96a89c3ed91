/**
 * A program that follows the manual of the last release keeps working. `npm run check` compiles
 * released/manual.ts. Each program is planned, or is refused with a step of the changelog. Defaults may change,
 * so no test compares the attributes of resources.
 */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import ts from "typescript";
import { namespacesProbe, describeWith } from "../../agent/test/needs";
import { authority, token } from "../../provider/test/resources/driver";
import { FakeCluster } from "../../provider/test/resources/fake-cluster";
import { run } from "../../scripts/command";
import { coveyDir, repository } from "../../scripts/paths";
import { lastRelease, unpackRelease } from "../../scripts/released";
import * as covey from "../src/index";
import { manual } from "./released/manual";
import { Plans } from "./released/plans";
import recorded from "./released/resources.json";
import { resourcesOf, stacksOf } from "./released/surroundings";

/** By program and address: the image of a resource that has volumes, and otherwise "". */
const released: Readonly<Record<string, Readonly<Record<string, string>>>> = recorded;

it.each(Object.entries(manual))(
  "the program in %s keeps its resources, and the images of its data",
  (title, program) => {
    const today = resourcesOf(program, covey);
    const before = Object.entries(released[title]!);
    // Terraform would destroy a resource whose address is missing.
    expect(before.filter(([address]) => !today.has(address))).toEqual([]);
    // A changed default belongs into `former` of default-images.ts, unless it only brings fixes.
    const seriesOf = (image: unknown) => String(image).replace(/(:\d+\.\d+)\.\d+/, "$1");
    const moved = before.filter(([address, old]) => {
      const { image, former_images: former = [] } = today.get(address) ?? {};
      return old !== "" && ![image, former].flat().map(seriesOf).includes(seriesOf(old));
    });
    expect(moved).toEqual([]);
  },
);

// In the repository, so that the imports find its packages.
mkdirSync(coveyDir, { recursive: true });
const tree = mkdtempSync(join(coveyDir, "released-examples-"));
const examples = join(tree, "examples");
beforeAll(() => unpackRelease(lastRelease, tree, ["examples"]));
afterAll(() => rmSync(tree, { recursive: true, force: true }));

it("the examples of the last release compile", () => {
  const files = ts.sys.readDirectory(examples, [".ts"]);
  const program = ts.createProgram(files, {
    strict: true,
    noUncheckedIndexedAccess: true,
    exactOptionalPropertyTypes: true,
    module: ts.ModuleKind.Node20,
    lib: ["lib.es2025.d.ts"],
    types: ["node"],
    paths: { "@covey/constructs": [join(__dirname, "../src/index.ts")] },
  });
  const errors = files.flatMap((file) =>
    program
      .getSemanticDiagnostics(program.getSourceFile(file))
      .map(({ messageText }) => `${file}: ${ts.flattenDiagnosticMessageText(messageText, " ")}`),
  );
  expect(files.length).toBeGreaterThan(1);
  expect(errors).toEqual([]);
}, 240_000);

const changelog = readFileSync(join(repository, "CHANGELOG.md"), "utf8");

/** These breaks refuse programs of the manual. A step consists of props of the cluster. */
const breaks = [
  {
    refusal: /^Volume '.*' has no backup: .*backup: \{ repository/s,
    inChangelog: "Step: give the cluster a `backup`",
    step: { backup: { repository: "s3:s3.example.org/cluster", password: "one's own password" } },
  },
  {
    refusal: /The cluster has no network, .* set 'network: false'/,
    inChangelog: "a second scope or stack needs `network: false`",
    step: { network: false },
  },
];

describeWith("namespaces", namespacesProbe, "today's plan", () => {
  let plans: Plans;
  let fake: FakeCluster;

  beforeAll(async () => {
    fake = await FakeCluster.make();
    plans = new Plans({ endpoints: [await fake.listen()], ca: authority.certificate, token });
    await plans.init();
  });
  afterAll(async () => {
    plans.remove();
    await fake.close();
  });

  /**
   * Plans until nothing is refused, and takes the step of each break on the way.
   * @param stacks synthesizes the program with further props of its cluster
   */
  async function expectPlanned(stacks: (steps: object) => Promise<string[]>): Promise<void> {
    const open = new Set(breaks);
    for (let steps = {}; ;) {
      const errors: string[] = [];
      for (const stack of await stacks(steps)) errors.push(...(await plans.ofStack(stack)));
      const met = [...open].find(({ refusal }) => errors.some((one) => refusal.test(one)));
      expect(met ? [] : errors).toEqual([]);
      if (!met) return;
      expect(changelog).toContain(met.inChangelog);
      open.delete(met);
      steps = { ...steps, ...met.step };
    }
  }

  it.each(Object.entries(manual))("takes the program in %s", (_, program) =>
    expectPlanned((step) => Promise.resolve(stacksOf(program, withProps(step), plans.folder))),
  );

  it.each(["hello", "lab-cluster", "own-system", "data-platform"])(
    "takes the example %s",
    (name) => expectPlanned(async (step) => [await synthesizedExample(name, step)]),
    240_000,
  );

  it("takes each example in HCL", async () => {
    const files = ts.sys.readDirectory(examples, [".tf"]);
    const errors: string[] = [];
    for (const file of files)
      for (const one of await plans.ofHcl(readFileSync(file, "utf8")))
        errors.push(`${file}: ${one}`);
    expect(files.length).toBeGreaterThan(1);
    expect(errors).toEqual([]);
  }, 240_000);

  it("takes an output of haproxy_config after the changelog's step", async () => {
    const example = readFileSync(
      join(examples, "resources/covey_load_balancer/resource.tf"),
      "utf8",
    );
    const withOutput = (step: string) =>
      plans.ofHcl(
        `${example}\noutput "a" {\nvalue = covey_load_balancer.front.haproxy_config\n${step}\n}`,
      );
    expect(await withOutput("")).toEqual([expect.stringContaining("refers to sensitive values")]);
    expect(changelog).toContain("give the output `sensitive: true`");
    expect(await withOutput("sensitive = true")).toEqual([]);
  }, 240_000);
});

/** Today's constructs, whose clusters have these props unless the program sets them. */
function withProps(more: object): typeof covey {
  type Given<Kind extends abstract new (...all: never[]) => unknown> = ConstructorParameters<Kind>;
  class Cluster extends covey.Cluster {
    constructor(...[scope, id, props]: Given<typeof covey.Cluster>) {
      super(scope, id, { ...more, ...props });
    }
  }
  class ExistingCluster extends covey.ExistingCluster {
    constructor(...[scope, id, props]: Given<typeof covey.ExistingCluster>) {
      super(scope, id, { ...more, ...props });
    }
  }
  return { ...covey, Cluster, ExistingCluster };
}

/** Runs an example with further props of its cluster, for a lab that does not exist. */
async function synthesizedExample(name: string, more: object): Promise<string> {
  const cwd = join(examples, name);
  const [main, LAB_STATE] = [join(cwd, "edited.ts"), join(cwd, "lab.json")];
  const text = readFileSync(join(cwd, "main.ts"), "utf8");
  writeFileSync(main, text.replace("voters:", `...${JSON.stringify(more)}, $&`));
  const hosts = [1, 2, 3, 4, 5].map((end) => ({ address: `192.0.2.${end}` }));
  writeFileSync(LAB_STATE, JSON.stringify({ registry: "192.0.2.9:5000", hosts }));
  const env = { ...process.env, LAB_STATE, CDKTF_OUTDIR: "cdktf.out" };
  await run(process.execPath, ["--import", "tsx", main], { cwd, env });
  return readFileSync(join(cwd, `cdktf.out/stacks/${name}/cdk.tf.json`), "utf8");
}
