/** Real deploys of two services with one migration: it fails, and deploys are interrupted or killed. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { demoImage } from "../../scripts/paths";
import { waitFor } from "../../scripts/wait";
import { OneNode } from "./one-node";
import { expectDone, TerraformProject } from "./terraform-project";

jest.setTimeout(600_000);

const place = new OneNode("again", "127.78.96.1");
const { covey } = place;
const project = new TerraformProject();
const progress = join(project.dir, "progress.txt");
project.environment["COVEY_PROGRESS"] = progress;
const patience = { deadlineMs: 240_000, everyMs: 500 };

function write(release: string, script: string): void {
  const app = { cluster: "${covey_cluster.c.access_key}", image: demoImage };
  const env = { RELEASE: release };
  const service = (name: string, more: object) =>
    place.service({ name, instances: 1, env, ...more });
  const before = { before_update: "${covey_job.migrate.name}" };
  project.write({
    covey_cluster: { c: place.cluster() },
    covey_node: { n1: place.node({ resources: { cpus: 8, memory_mib: 2048 } }) },
    covey_job: {
      migrate: {
        ...app,
        name: "migrate",
        env,
        command: ["sh", "-c", script],
        depends_on: ["covey_node.n1"],
      },
    },
    covey_service: {
      web: service("web", before),
      worker: service("worker", before),
      mailer: service("mailer", { depends_on: ["covey_service.web"] }),
    },
  });
}

/** The release that each service is declared with, by name. */
async function releases(): Promise<Record<string, string | undefined>> {
  const all = await covey.json("services");
  return Object.fromEntries(all.map(({ spec }) => [spec.name, spec.env["RELEASE"]]));
}

const all = (release: string) => ({ web: release, worker: release, mailer: release });
const runs = () => covey.json("runs", "migrate");

beforeAll(async () => {
  write("1", "true");
  expectDone(await project.init());
  expectDone(await project.apply());
});

afterAll(async () => {
  await project.destroy();
  project.remove();
  place.remove();
});

it.each([
  ["SIGINT", "1", "2"],
  ["SIGKILL", "2", "3"],
] as const)(
  "after %s, a deploy fails with the migration, and then tries again",
  async (signal, old, release) => {
    const before = (await runs()).length;
    write(release, "exec sleep 999");
    const first = project.start("apply", "-auto-approve");
    const run = await waitFor(
      { what: "both services to wait for the migration", ...patience },
      async () => {
        const { web, worker } = await releases();
        return (
          web === release &&
          worker === release &&
          (await runs()).find(({ state }) => state === "running")
        );
      },
    );
    first.interrupt(signal);
    await first.ended;
    expect((await project.plan()).text).toContain("an unfinished update goes on");

    writeFileSync(progress, "");
    const second = project.start("apply", "-auto-approve");
    await waitFor({ what: "the second deploy to wait for both services", ...patience }, () =>
      ["web", "worker"].every((name) => readFileSync(progress, "utf8").includes(`'${name}' waits`)),
    );
    await covey("stop", "migrate", run.id);
    expect((await second.ended).code).toBe(1);
    expect((await releases())["mailer"]).toBe(old);

    write(release, "true");
    expectDone(await project.apply());
    expect(await releases()).toEqual(all(release));
    expect(await runs()).toHaveLength(before + 2);
    expectDone(await project.plan());
  },
);

it("runs a failing migration once, also if the services come one after the other", async () => {
  const before = (await runs()).length;
  const old = await releases();
  write("4", "exit 3");
  const failed = await project.apply("-parallelism=1");
  expect(failed.code).toBe(1);
  expect(failed.text).toMatch(/Service '(web|worker)' was not deployed/);
  expect(await runs()).toHaveLength(before + 1);
  expect(await releases()).toEqual(old);

  write("4", "true");
  expectDone(await project.apply("-parallelism=1"));
  expect(await releases()).toEqual(all("4"));
  expect(await runs()).toHaveLength(before + 2);
  expectDone(await project.plan());
});
