/**
 * Follows three guides in projects of `covey init`: a unit test of the program, secrets from SOPS,
 * and the commands of the workflow that deploys production and previews with a principal's key.
 */
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  realpathSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { describeWith, dockerProbe } from "../../agent/test/needs";
import { coveyCli } from "../../scripts/covey";
import { ensureHaproxyImage } from "../../scripts/images/haproxy-image";
import { binDir, demoImage, haproxyImage } from "../../scripts/paths";
import { fromCondaForge } from "../../scripts/program-checks/tools";
import { unpackNode } from "../../scripts/release/node-package";
import { packForNpm } from "../../scripts/release/npm-package";
import { ownPlatform } from "../../scripts/release/platform";
import { ensureTofu } from "../../scripts/setup-steps/terraform";
import { waitToPass } from "../../scripts/wait";
import { blockOf } from "./guide-blocks";
import { bothStreams, NewUser, npmOfMachine, programOnPath } from "./new-user";
import { StateBucket } from "./state-bucket";
import { ask } from "./traffic";
import { events, runFor } from "./workflow";

jest.setTimeout(1_800_000);

const frontPort = 8086;
/** The guide's load balancer without `https`, because the test has no authority. */
const front = `cluster.addLoadBalancer("front", { image: "${haproxyImage}", everywhere: true,
  listeners: [{ port: ${frontPort} }], servesDomains: true });`;

const work = mkdtempSync(join(tmpdir(), "covey-pipeline-"));
const bucket = new StateBucket();
const users: NewUser[] = [];
let common: Pick<ConstructorParameters<typeof NewUser>[0], "programs" | "env">;
let packageFile: string;
/** The cluster's project. */
let acme: NewUser;

/** The manual names cdktf, and a new project on this Node.js has cdktn. */
const fromGuide = (guide: string, text: string): string =>
  blockOf(guide, text).replaceAll(/cdktf(?!\.)/g, "cdktn");

function write({ folder }: NewUser, name: string, text: string): void {
  mkdirSync(dirname(join(folder, name)), { recursive: true });
  writeFileSync(join(folder, name), text);
}

function writeApp(user: NewUser, page: string): void {
  const lines = [`FROM ${demoImage}`, "COPY index.html /app/", "EXPOSE 8080"];
  const command = 'CMD ["httpd", "-f", "-p", "8080", "-h", "/app"]';
  write(user, "app/Dockerfile", `${[...lines, command].join("\n")}\n`);
  write(user, "app/index.html", page);
}

async function newProject(project: string): Promise<NewUser> {
  const user = new NewUser({ project, ...common });
  users.push(user);
  writeApp(user, "first");
  await user.runs("npm", "install", packageFile);
  await user.runs("npx", "covey", "init");
  return user;
}

/** A failure shows what the command has printed. */
function expectCode(code: number, result: Awaited<ReturnType<NewUser["script"]>>): void {
  expect(result.code === code ? "as expected" : bothStreams(result)).toBe("as expected");
}

function paste(code: string): void {
  write(acme, "main.ts", acme.text("main.ts").replace("app.synth();", `${code}\napp.synth();`));
}

const covey = coveyCli({ launch: (words) => acme.tries("npx", "covey", ...words) });

async function prepare(): Promise<void> {
  const { program: node } = await unpackNode(ownPlatform() ?? "linux_amd64", join(work, "node"));
  const programs = {
    node,
    npm: programOnPath("npm"),
    npx: programOnPath("npx"),
    tofu: await ensureTofu(),
    consul: realpathSync(join(binDir, "consul")),
    sops: await fromCondaForge("sops", "3.13.1", "go-sops"),
    "age-keygen": await fromCondaForge("age-keygen", "1.3.1", "age"),
  };
  common = {
    programs,
    env: { ...(await npmOfMachine()), TERRAFORM_BINARY_NAME: "tofu" },
  };
  await ensureHaproxyImage(() => undefined);
  packageFile = await packForNpm(work);
  acme = await newProject("acme");
  write(acme, "main.ts", `import { secretVariable } from "covey";\n${acme.text("main.ts")}`);
}

async function cleanUp(): Promise<void> {
  bucket.stop();
  for (const user of users) {
    if ((await user.remains()).length > 0)
      await user.script("npx cdktn destroy --auto-approve", { TF_VAR_stripe_key: "any" });
    user.leave();
  }
  rmSync(work, { recursive: true, force: true });
}

describeWith("docker", dockerProbe, "the guides", () => {
  beforeAll(prepare);
  afterAll(cleanUp);

  it("a unit test passes for the guide's program, and names what breaks a rule", async () => {
    const initial = acme.text("main.ts");
    paste(fromGuide("testing.md", "addService"));
    const program = acme.text("main.ts").replace("const stack", "export const stack");
    write(acme, "main.test.ts", fromGuide("testing.md", "node:test"));
    const testOf = async (text: string): Promise<[number | null, string]> => {
      write(acme, "main.ts", text);
      const result = await acme.script(fromGuide("testing.md", "--test"));
      return [result.code, bothStreams(result)];
    };
    expect(await testOf(program)).toEqual([0, expect.stringMatching(/pass 2\b/)]);
    await acme.runs("npx", "tsc", "--noEmit");
    const faulty = program.replace("  instances: 2,\n", "").replace("MODE", "DB_PASSWORD");
    const both = /shop has only one instance[^]*shop: use secretEnv for DB_PASSWORD/;
    expect(await testOf(faulty)).toEqual([1, expect.stringMatching(both)]);
    write(acme, "main.ts", initial);
    rmSync(join(acme.folder, "main.test.ts"));
  });

  it("a secret from SOPS reaches its container, and a deploy brings its next value", async () => {
    const guide = (text: string): string => fromGuide("secret-stores.md", text);
    paste(`${guide("addService")}\n${front}`);
    const env = { SOPS_AGE_KEY_FILE: join(acme.home, "age-key.txt"), EDITOR: `cp ${work}/typed` };
    expectCode(0, await acme.script(guide("age-keygen")));
    for (const value of ["sk_live_4242", "sk_$(id) ${next} 'one'"]) {
      writeFileSync(
        join(work, "typed"),
        guide("sk_live").replace("sk_live_4242", () => value),
      );
      const deployed = await acme.script(guide("sops edit") + guide("sops exec-env"), env);
      expectCode(0, deployed);
      const written = acme.text("secrets.yaml") + acme.text("cdktf.out/stacks/acme/cdk.tf.json");
      expect(bothStreams(deployed) + written).not.toContain(value);
      expect(await covey("exec", "billing", "sh", "-c", 'echo "$STRIPE_KEY"')).toContain(value);
    }
  });

  describe("the workflow", () => {
    let shop: NewUser;
    const secrets: Record<string, Record<string, string>> = {};
    let storage: Record<string, string>;

    beforeAll(async () => {
      expectCode(0, await acme.script(blockOf("ci.md", "principals set")));
      for (const name of ["production", "previews"]) {
        const key = readFileSync(join(acme.home, `${name}.key`), "utf8");
        secrets[name] = { COVEY_ACCESS_KEY: key, STATE_KEY_ID: "id", STATE_SECRET_KEY: "key" };
      }
      storage = await bucket.start();
      shop = await newProject("shop");
      // The guide names this prop for a cluster on `Host.local`.
      const local = 'ExistingCluster(stack, "acme", { network: false })';
      const program = blockOf("ci.md", "S3Backend");
      write(shop, "main.ts", program.replace('ExistingCluster(stack, "acme")', local));
      await shop.runs("npm", "ci");
      await shop.runs("npx", "tsc", "--noEmit");
    });

    /** A runner has nothing of earlier runs. Only the packages stay here, to save time. */
    function happens(event: object): ReturnType<NewUser["script"]> {
      rmSync(join(shop.folder, "cdktf.out"), { recursive: true, force: true });
      const { env = {}, scripts = [] } = runFor(event, secrets) ?? {};
      const script = scripts.filter((one) => one !== "npm ci").join("\n");
      return shop.script(script, { ...env, ...storage });
    }

    async function expectAnswer(domain: string, expected: object): Promise<void> {
      const [, host = ""] = /address: "([\d.]+)"/.exec(acme.text("main.ts")) ?? [];
      await waitToPass(`the answer of ${domain}`, 30_000, async () => {
        expect(await ask({ host, port: frontPort, headers: { host: domain } })).toMatchObject(
          expected,
        );
      });
    }

    it("deploys production at a push, and its plan then finds no drift", async () => {
      expectCode(0, await happens(events.push));
      await expectAnswer("shop.example.org", { text: "first" });
      expectCode(0, await happens(events.schedule));
      expect([...bucket.objects.keys()]).toEqual(["/acme-state/shop/prod.tfstate"]);
      expect(await covey("audit", "--by", "production")).toContain("deployed service 'prod-web'");
    });

    it("gives a pull request its preview, in which the branch's name stays text", async () => {
      const branch = 'fix/$(touch${IFS}ran)`touch${IFS}ran`"${file("/etc/passwd")}';
      writeApp(shop, "second");
      expectCode(0, await happens(events.pullRequest("opened", { branch })));
      await expectAnswer("pr-12.preview.example.org", { text: "second" });
      await expectAnswer("shop.example.org", { text: "first" });
      const preview = (await covey.json("services")).find(({ spec }) => spec.name === "pr-12-web");
      expect(preview?.spec.env).toEqual({ BRANCH: branch });
      expect(existsSync(join(shop.folder, "ran"))).toBe(false);
    });

    it("refuses a pull request that deploys production, takes its domain or mounts the node", async () => {
      const program = shop.text("main.ts");
      for (const [from, to, refusal] of [
        ["cluster.scope(stage)", 'cluster.scope("prod")', "limited to the scopes pr-*"],
        [
          "`${stage}.preview.example.org`",
          '"www.example.org"',
          "its domains are *.preview.example.org",
        ],
        [
          "port: 8080,",
          'port: 8080, container: { volumes: [{ source: "/", target: "/node" }] },',
          "'escape'",
        ],
      ] as const) {
        write(
          shop,
          "main.ts",
          program.replace(from, () => to),
        );
        const said = bothStreams(await happens(events.pullRequest("synchronize")));
        expect(said.replaceAll(/[\s│]+(pr-12\s+[\s│]*)?/g, " ")).toContain(refusal);
        const preview = (await covey.json("services")).find(
          ({ spec }) => spec.name === "pr-12-web",
        );
        expect([refusal, preview?.spec.name, preview?.retired]).toEqual([
          refusal,
          "pr-12-web",
          undefined,
        ]);
      }
      write(shop, "main.ts", program);
      await expectAnswer("shop.example.org", { text: "first" });
    });

    it("destroys the preview when the pull request closes, and leaves production", async () => {
      writeApp(shop, "first");
      expectCode(0, await happens(events.pullRequest("closed")));
      await expectAnswer("pr-12.preview.example.org", { status: 404 });
      await expectAnswer("shop.example.org", { text: "first" });
      expect(
        (await covey.json("services")).filter(({ spec }) => spec.name.startsWith("pr-")),
      ).toEqual([]);
    });

    it("fails its plan after a rollback by hand, until the last deploy runs again", async () => {
      writeApp(shop, "third");
      expectCode(0, await happens(events.push));
      await covey("rollback", "prod-web");
      await expectAnswer("shop.example.org", { text: "first" });
      expectCode(3, await happens(events.schedule));
      expectCode(0, await happens(events.push));
      await expectAnswer("shop.example.org", { text: "third" });
    });
  });
});
