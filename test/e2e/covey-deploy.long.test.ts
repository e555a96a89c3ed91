/**
 * `covey deploy` on a real cluster: its plan says what then happens, and it takes turns with
 * `cdktf deploy`. `test/deploy` has the cases that need no cluster.
 */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { clustersIn } from "../../agent/src/cli/project-clusters";
import { createProject } from "../../scripts/bench/cdktf-project";
import { run } from "../../scripts/command";
import { coveyApi, coveyCli } from "../../scripts/covey";
import { ensureHaproxyImage } from "../../scripts/images/haproxy-image";
import { demoImage } from "../../scripts/paths";
import { projectEnvironment } from "../../scripts/project-environment";
import { waitToPass } from "../../scripts/wait";
import type { Wish } from "./covey-deploy-program";
import { PseudoTerminal } from "./pseudo-terminal";

jest.setTimeout(900_000);

const cwd = mkdtempSync(join(tmpdir(), "covey-deploy-"));
const env = { TF_VAR_key: "first-secret" };
const options = { cwd, env, deadlineMs: 600_000 };
const covey = coveyCli(options);
let wished: Wish = {};

function wish(more: Wish): void {
  wished = { ...wished, ...more };
  writeFileSync(join(cwd, "wish.json"), JSON.stringify(wished));
}

async function tasksOf(service: string): Promise<string[]> {
  const tasks = await covey.json("tasks", service);
  return tasks.filter(({ healthy }) => healthy).map(({ id }) => id);
}

async function pageOf(shown: string): Promise<string> {
  const [url = "no URL"] = /^http:\S+(?= +web )/m.exec(shown) ?? [];
  return (await fetch(`${url}page`)).text();
}

beforeAll(async () => {
  await ensureHaproxyImage(() => undefined);
  createProject(cwd, join(__dirname, "covey-deploy-program.ts"));
  mkdirSync(join(cwd, "app"));
  writeFileSync(join(cwd, "app/Dockerfile"), `FROM ${demoImage}\nCOPY page /www/\n`);
  writeFileSync(join(cwd, "app/page"), "one");
  wish({});
});

afterAll(async () => {
  await covey.tries("destroy", "--yes");
  rmSync(cwd, { recursive: true, force: true });
});

it("makes a cluster by a plan of a few lines, and names a URL that answers", async () => {
  const shown = await covey("deploy", "--yes");
  expect(shown).toContain("+ add service web: 2 instances\n");
  expect(shown.split("\n").length).toBeLessThan(20);
  expect(await pageOf(shown)).toBe("one");
  const again = await covey("deploy");
  expect(again).toMatch(/^No changes/);
  expect(await pageOf(again)).toBe("one");
});

it("restarts nothing where it says so", async () => {
  const before = await tasksOf("web");
  wish({ instances: 3 });
  const shown = await covey("deploy", "--yes");
  expect(shown).toContain("~ change service web: nothing restarts\n      instances: 2 -> 3\n\n");
  expect(shown).toContain("what-if: the cluster survives the death of any one server.");
  expect(await tasksOf("web")).toEqual(expect.arrayContaining(before));
});

it("names the restarts of a built image, the pause of a service, and no secret", async () => {
  writeFileSync(join(cwd, "app/page"), "two");
  env.TF_VAR_key = "second-secret";
  wish({ cacheMemory: "48MiB" });
  const { code, stdout, stderr } = await covey.tries("deploy", "--yes", "--verbose");
  expect(code).toBe(0);
  expect(stdout).toContain("service web: instances are replaced one by one, if its image changes");
  expect(stdout).toContain("secrets: changed, but not shown");
  expect(stdout).toContain(
    "service cache pauses until its new instance runs. service web uses it.",
  );
  expect(stderr).toMatch(/covey: image 'app' [^]*covey: changed service web in/);
  expect(stdout + stderr).not.toMatch(/(first|second)-secret/);
  expect(await pageOf(stdout)).toBe("two");
});

it("foresees the answer of what-if, for a change that cdktf then deploys", async () => {
  wish({ withPinned: true });
  expect(await covey("plan")).toContain(
    "after this change, service 'pinned' would not survive the death of node-2",
  );
  const environment = { ...projectEnvironment(), ...env };
  await run("cdktf", ["deploy", "--auto-approve"], { ...options, env: environment });
  expect(await covey("what-if", "node-2")).toContain("does NOT survive");
  await covey("plan", "--check");
  wish({ withPinned: false });
  expect(await covey("deploy", "--yes")).toContain(
    "this change ends the risk for service 'pinned'",
  );
});

it("fails with the reason of a bad version, and deploys the mended one", async () => {
  wish({ isBroken: true });
  const failed = await covey.tries("deploy", "--yes");
  expect(failed.code).toBe(1);
  expect(failed.stderr).toMatch(/Error: Service 'web'[^]*no-such-table[^]*the deploy has failed/);
  wish({ isBroken: false });
  expect(await pageOf(await covey("deploy", "--yes"))).toBe("two");
});

it("builds no files that were edited after the plan", async () => {
  writeFileSync(join(cwd, "app/page"), "shown");
  const terminal = new PseudoTerminal(["deploy"], env, cwd);
  try {
    await terminal.shows(/Deploy this\?/);
    writeFileSync(join(cwd, "app/page"), "later");
    terminal.type("y\n");
    await terminal.shows(/files of an image have changed since the plan/);
    expect(await terminal.exitCode).toBe(1);
  } finally {
    await terminal.close();
  }
  expect(await pageOf(await covey("deploy", "--yes"))).toBe("later");
});

it("says that a new volume returns only by a command, as what-if then does", async () => {
  wish({ withStore: true });
  expect(await covey("deploy", "--yes")).toMatch(/what-if: if node-\d dies, volume 'data' is down/);
  await waitToPass("the standby copy", { deadlineMs: 300_000, everyMs: 1000 }, async () => {
    expect(await covey("what-if")).toMatch(
      /volume data +down until someone acts +writes since the standby/,
    );
  });
});

it("destroys the cluster, and first names the services that are not its stack's", async () => {
  const state = readFileSync(join(cwd, "terraform.front.tfstate"), "utf8");
  const { endpoints = [], token = "", ca = "" } = clustersIn(state, cwd)[0] ?? {};
  const client = coveyApi({ endpoints, token, ca, timeoutMs: 60_000 });
  await client.putService({ name: "blog", image: demoImage, instances: 0 });
  client.close();
  expect((await covey.tries("destroy")).stdout).toMatch(
    /not of this stack, and they stop too: blog\./,
  );
  expect(await covey("destroy", "--yes")).toMatch(/- remove cluster front[^]*Destroyed\.\n$/);
  expect(await run("docker", ["ps", "-aq", "--filter", "label=covey.cluster=front"])).toBe("");
});
