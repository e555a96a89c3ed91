import { resolve } from "node:path";
import { CommandLine } from "../../test/benches/command-line";
import { recoveryText } from "../contract/index";

const address = "127.77.5.31";
const project = "/home/me/project";
const node = "/var/lib/covey/demo/n1/agent.json";

let line: CommandLine;

beforeAll(async () => {
  line = await CommandLine.at(address);
});
beforeEach(async () => {
  await line.start();
  line.files = {};
  line.pulled = {};
  line.env = {};
});
afterEach(() => line.close());

const nowhere = { endpoints: ["https://127.77.5.31:1"], ca_certificate: "another authority" };

describe("without a word about it, the cluster is found", () => {
  test.each([
    ["a CDKTF stack here", `${project}/terraform.shop.tfstate`],
    ["a CDKTF stack of a folder above", "/home/me/terraform.shop.tfstate"],
    ["plain Terraform", `${project}/terraform.tfstate`],
  ])("in the state of %s", async (_what, file) => {
    line.files = { [file]: line.state("demo") };
    expect((await line.run("status")).out).toContain("CLUSTER  demo");
  });

  test.each([project, `${project}/cdktf.out/stacks/shop`])(
    "in a state that Terraform keeps elsewhere, for %s",
    async (root) => {
      line.files = { [`${root}/.terraform/terraform.tfstate`]: '{"backend":{"type":"s3"}}' };
      line.pulled = { [root]: line.state("demo") };
      expect((await line.run("status")).out).toContain("CLUSTER  demo");
    },
  );

  test.each([
    [project, `${project}/terraform.tfstate`],
    [`${project}/cdktf.out/stacks/shop`, `${project}/terraform.shop.tfstate`],
  ])(
    "in the workspace that is selected in %s, and never in the default one",
    async (root, file) => {
      line.files = {
        [`${project}/cdktf.json`]: "{}",
        [file]: line.state("other", nowhere),
        [`${root}/.terraform/environment`]: "staging",
      };
      expect((await line.run("status")).error).toContain("of the selected workspace 'staging'");
      line.files[`${root}/terraform.tfstate.d/staging/terraform.tfstate`] = line.state("demo");
      expect((await line.run("status")).out).toContain("CLUSTER  demo");
    },
  );

  test("in the configuration of an agent on this machine", async () => {
    line.files = { [node]: line.configuration() };
    expect((await line.run("status")).out).toContain("CLUSTER  demo");
  });

  test.each(["cdktf.json", "terraform.tfstate", "main.tf"])(
    "but only by its name in a project that has %s and no cluster",
    async (file) => {
      line.files = { [`${project}/${file}`]: "{}", [node]: line.configuration() };
      const { code, error } = await line.run("status");
      expect(code).toBe(2);
      expect(error).toContain("a cluster of this machine is used only with --cluster NAME");
      expect((await line.run("status", "--cluster", "demo")).code).toBe(0);
    },
  );

  test("and the project's goes before what else is on this machine", async () => {
    const other = line.state("other", nowhere);
    line.files = { [`${project}/terraform.a.tfstate`]: other, [node]: line.configuration() };
    expect((await line.run("status")).error).toContain("127.77.5.31:1: connection refused");
  });

  test("and the nearest project's before that of a folder above", async () => {
    line.files = {
      [`${project}/terraform.a.tfstate`]: line.state("demo"),
      "/home/me/terraform.b.tfstate": line.state("other", nowhere),
    };
    expect((await line.run("status")).code).toBe(0);
  });
});

describe("of several clusters", () => {
  beforeEach(() => {
    line.files = {
      [`${project}/terraform.a.tfstate`]: line.state("other", nowhere),
      [`${project}/terraform.b.tfstate`]: line.state("demo"),
    };
  });

  test("none is taken by chance: they are listed, without their secrets", async () => {
    const { code, error } = await line.run("status");
    expect(code).toBe(2);
    expect(error).toBe(
      [
        "covey: several clusters were found: choose one with --cluster NAME (COVEY_CLUSTER)",
        "CLUSTER  FOUND IN",
        `other    ${project}/terraform.a.tfstate`,
        `demo     ${project}/terraform.b.tfstate`,
        "",
      ].join("\n"),
    );
  });

  test("one is chosen by its name, whatever else the environment describes", async () => {
    line.env = { COVEY_CLUSTER: "demo" };
    expect((await line.run("status")).code).toBe(0);
    line.env = { COVEY_CLUSTER: "other", COVEY_API: "https://127.77.5.31:2", COVEY_TOKEN: "x" };
    expect((await line.run("status", "--cluster", "demo")).code).toBe(0);
  });

  test("a name that none has is answered with those that there are", async () => {
    const { code, error } = await line.run("status", "--cluster", "demmo");
    expect(code).toBe(2);
    expect(error).toContain("no cluster 'demmo' was found, but: other, demo.");
  });

  test("one that the project and this machine both know counts once", async () => {
    line.files[node] = line.configuration();
    expect((await line.run("status", "--cluster", "demo")).code).toBe(0);
  });

  test("two of the same name are told apart by an agent", async () => {
    line.files[`${project}/terraform.a.tfstate`] = line.state("demo", nowhere);
    const { error } = await line.run("status", "--cluster", "demo");
    expect(error).toContain("several clusters are called 'demo': name an agent");
  });
});

describe("where nothing is found", () => {
  const wayOut = /^covey: no agent is named: give --api URL or COVEY_API, or --config FILE/;

  test("after a destroy too, it says how to name one, and where it looked", async () => {
    line.files = { [`${project}/terraform.a.tfstate`]: '{"version":4,"resources":[]}' };
    const { code, error } = await line.run("status");
    expect(code).toBe(2);
    expect(error).toMatch(wayOut);
    expect(error).toContain(`Terraform's state in ${project} and the folders above it`);
    line.files = {};
    expect((await line.run("status")).error).toContain("/var/lib/covey");
  });

  test("it names what it may not read, cannot read or cannot get", async () => {
    line.files = {
      [node]: undefined,
      "/var/lib/covey/demo/n2/agent.json": '{"token":"a secret',
      [`${project}/.terraform/terraform.tfstate`]: '{"backend":{"type":"s3"}}',
    };
    const { error } = await line.run("status");
    expect(error).toMatch(wayOut);
    expect(error).toContain(`${node}, which this user may not read`);
    expect(error).toContain("n2/agent.json, which this version cannot read as a configuration");
    expect(error).toContain("'terraform state pull' failed: Error: log in");
    expect(error).not.toContain("a secret");
  });
});

describe("what is given goes before what is found", () => {
  beforeEach(() => {
    line.files = { [`${project}/terraform.a.tfstate`]: line.state("other", nowhere) };
  });

  test("a configuration", async () => {
    expect((await line.run("status", "--config", "/agent.json")).code).toBe(0);
  });

  test("a token is never joined with another cluster's authority", async () => {
    line.env = { COVEY_TOKEN: "the-token-of-this-test" };
    expect((await line.run("status")).error).toMatch(/no agent is named/);
  });

  test("--cluster and --config contradict each other", async () => {
    const { code, error } = await line.run("status", "--cluster", "a", "--config", "/agent.json");
    expect([code, error]).toEqual([2, expect.stringContaining("cannot be used with")]);
  });
});

describe("a configuration whose agent is down", () => {
  beforeEach(() => {
    const voters = { n1: address, n2: "127.77.5.32", n3: "127.77.5.33" };
    line.files["/down.json"] = line.configuration({ node: "n2", address: voters.n2, voters });
  });

  test("leads to the others that it names", async () => {
    expect((await line.run("status", "--config", "/down.json")).out).toContain("CLUSTER  demo");
  });

  test.each([[["vacate"]], [["recover", "n1", "--lost", "n2"]]])(
    "does not have another node do what is this one's: %j",
    async (words) => {
      const { code, error } = await line.run(...words, "--config", "/down.json");
      expect([code, error]).toEqual([1, expect.stringContaining("127.77.5.32")]);
      expect(line.fake.calls).toEqual([]);
    },
  );

  test("and such a command wants its agent named, whatever is found", async () => {
    line.files[node] = line.configuration();
    expect((await line.run("vacate")).error).toMatch(/no agent is named/);
  });
});

describe("a lost state", () => {
  const state = `${project}/terraform.shop.tfstate`;
  const recovery = `${project}/terraform.demo.tfstate.recovery`;
  const noteOf = (workspace: string): string =>
    recoveryText("demo", "covey1j.x", { state: { stack: "shop", workspace } });
  const root = `${project}/cdktf.out/stacks/shop`;
  const remote = { [`${root}/.terraform/terraform.tfstate`]: '{"backend":{"type":"s3"}}' };
  const work = '{"resources":[{"type":"covey_service"}]}';
  const remedy = "To bring it back, run 'covey recover-state --stack shop'";

  test.each<[string, Record<string, string>]>([
    ["empty", { [state]: "", [recovery]: noteOf("default") }],
    ["missing", { [recovery]: noteOf("default") }],
    ["cut off", { [state]: '{"version":4,"reso' }],
    ["without the cluster", { [state]: '{"resources":[]}', [recovery]: noteOf("default") }],
    ["empty in a remote backend", { ...remote, [recovery]: noteOf("default") }],
    ["empty, with a file of 0.4.0", { [state]: "", [`${state}.backup`]: work, [recovery]: "" }],
    ["missing, in a stack without a cluster", { [`${state}.backup`]: work }],
  ])("that is %s is named with its remedy", async (_how, files) => {
    line.files = { [`${project}/cdktf.json`]: "{}", ...files };
    line.pulled = { [root]: "" };
    for (const command of ["status", "services", "doctor"]) {
      const { code, out, error } = await line.run(command);
      expect((out + error).split(remedy)).toHaveLength(2);
      expect(code).not.toBe(0);
    }
  });

  test("is a warning for a command that reaches the cluster of another stack", async () => {
    line.files = {
      [`${project}/cdktf.json`]: "{}",
      [`${project}/terraform.base.tfstate`]: line.state("demo"),
      [state]: "",
      [`${state}.backup`]: work,
    };
    const { code, error } = await line.run("status");
    expect([code, error]).toEqual([0, expect.stringContaining(remedy)]);
  });

  test.each<[string, Record<string, string>]>([
    ["a first deploy that has just begun", { [state]: "" }],
    ["a destroy", { [state]: '{"resources":[]}', [`${state}.backup`]: work }],
    ["another workspace", { [recovery]: noteOf("prod") }],
    ["a backend that cannot be asked", { ...remote, [recovery]: noteOf("default") }],
    ["an encrypted state", { [state]: '{"encrypted_data":"x"}', [recovery]: noteOf("default") }],
  ])("is not suspected because of %s", async (_what, files) => {
    line.files = { [`${project}/cdktf.json`]: "{}", ...files };
    expect((await line.run("status")).error).toContain("no agent is named");
  });

  test("is not suspected because Terraform writes it between two readings", async () => {
    const readings = [line.state("demo")];
    line.files = { [`${project}/cdktf.json`]: "{}", [`${state}.backup`]: work };
    Object.defineProperty(line.files, state, { enumerable: true, get: () => readings.pop() ?? "" });
    expect(await line.run("status")).toMatchObject({ code: 0, error: "" });
  });

  test("is not suspected after a move to a remote backend", async () => {
    const left = { [state]: "", [`${state}.backup`]: work, [recovery]: noteOf("default") };
    line.files = { ...remote, ...left };
    line.pulled = { [root]: line.state("demo") };
    expect(await line.run("status")).toMatchObject({ code: 0, error: "" });
  });

  describe.each([
    ["unset", undefined],
    ["empty", ""],
    ["relative", "../data"],
    ["absolute", "/cache/terraform"],
  ])("with TF_DATA_DIR %s", (_how, dataDir) => {
    describe.each([
      ["a CDKTF stack", "shop", root, "cdk.tf.json"],
      ["plain Terraform", undefined, project, "main.tf"],
    ])("in %s", (_what, stack, runsIn, configuration) => {
      const data = resolve(runsIn, dataDir?.length ? dataDir : ".terraform");
      const local = stack === undefined ? `${project}/terraform.tfstate` : state;
      const deployed = (workspace: string): Record<string, string> => ({
        ...(stack !== undefined && { [`${project}/cdktf.json`]: "{}" }),
        [`${runsIn}/${configuration}`]: "",
        [recovery]: recoveryText("demo", "covey1j.x", { state: { stack, workspace } }),
      });
      const moved = {
        ...deployed("default"),
        ...{ [local]: "", [`${local}.backup`]: work },
        [`${data}/terraform.tfstate`]: '{"backend":{"type":"s3"}}',
      };
      const isSuspected = async (): Promise<boolean> =>
        (await line.run("status")).error.includes("Terraform's state is lost");

      beforeEach(() => {
        line.env = dataDir === undefined ? {} : { TF_DATA_DIR: dataDir };
      });

      test("is judged by the remote backend, and not by the file that the move has left", async () => {
        line.files = moved;
        line.pulled = { [runsIn]: line.state("demo") };
        expect(await line.run("status")).toMatchObject({ code: 0, error: "" });
        line.pulled = { [runsIn]: "" };
        expect(await isSuspected()).toBe(true);
      });

      test.each([
        ["default", undefined, false],
        ["prod", undefined, true],
        ["prod", "", true],
        ["prod", "default", false],
        ["default", "prod", true],
      ])("is judged in the selected workspace %s, or TF_WORKSPACE %p", async (chosen, set, is) => {
        line.files = { ...deployed("prod"), [`${data}/environment`]: `${chosen}\n` };
        if (set !== undefined) line.env = { ...line.env, TF_WORKSPACE: set };
        expect(await isSuspected()).toBe(is);
      });
    });
  });
});
