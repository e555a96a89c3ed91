/** An upgrade from the last release to today's version and back, by the provider. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { version } from "../../agent/src/contract/index";
import { describeWith, dockerProbe } from "../../agent/test/needs";
import { run } from "../../scripts/command";
import { terraformConfig } from "../../scripts/paths";
import { projectEnvironment } from "../../scripts/project-environment";
import { type Release, releasedVersion } from "../../scripts/released";
import { expectDone, TerraformProject } from "./terraform-project";
import { webService } from "./web-service";

jest.setTimeout(600_000);

const net = "127.78.27";
const names = ["n1", "n2", "n3"];

describeWith("docker", dockerProbe, "a cluster of three that the last release has created", () => {
  const folder = mkdtempSync(join(tmpdir(), "covey-e2e-upgrade-"));
  const project = new TerraformProject();
  let release: Release;
  let before = "";

  beforeAll(async () => {
    release = await releasedVersion("0.1.0");
    use("released");
    project.write({
      covey_cluster: { c: { name: "upgraded", voters: byName((_, end) => `${net}.${end}`) } },
      covey_node: byName((name) => ({
        name,
        cluster: "${covey_cluster.c.join_key}",
        data_dir: join(folder, name),
        local: {},
        resources: { cpus: 1, memory_mib: 128 },
      })),
      covey_service: {
        web: webService({
          instances: 3,
          constraints: [{ attribute: "node", operator: "UNIQUE" }],
          secrets: { token: "example" },
          depends_on: names.map((name) => `covey_node.${name}`),
        }),
      },
    });
    expectDone(await project.terraform("init", "-upgrade"));
    expectDone(await project.apply());
    before = await containers();
    expect(before.split("\n")).toHaveLength(4);
  });

  afterAll(async () => {
    await project.destroy();
    project.remove();
    rmSync(folder, { recursive: true, force: true });
  });

  test("is upgraded node by node and downgraded again, and no container restarts", async () => {
    for (const provider of ["today's", "released"] as const) {
      use(provider);
      expectDone(await project.terraform("init", "-upgrade"));
      // The upgrade goes node by node, the way back is one apply.
      for (const name of provider === "released" ? [] : names) {
        expectDone(await project.apply(`-target=covey_node.${name}`));
        expect(await containers()).toBe(before);
      }
      expectDone(await project.apply());
      expect(await containers()).toBe(before);
      expect((await project.plan()).code).toBe(0);
      const runs = provider === "released" ? release.version : version;
      // Consul's servers have restarted, too.
      await covey("n1", "roles", "set", "kept", "--weight", "3", "--wait", "30");
      for (const name of names) expect(await covey(name, "status")).toContain(`, version ${runs}`);
    }
  });

  /** Makes Terraform use this provider. */
  function use(provider: "released" | "today's"): void {
    project.environment["TF_CLI_CONFIG_FILE"] =
      provider === "released" ? release.terraformConfig : terraformConfig;
  }

  function covey(name: string, ...words: string[]): Promise<string> {
    const env = { ...projectEnvironment(), COVEY_CONFIG: join(folder, name, "agent.json") };
    return run("covey", words, { env });
  }

  async function containers(): Promise<string> {
    const filter = ["--filter", "label=covey.cluster=upgraded"];
    const ids = (await run("docker", ["ps", "-q", "--no-trunc", ...filter])).trim().split("\n");
    return run("docker", ["inspect", "-f", "{{.Id}} {{.State.StartedAt}}", ...ids.sort()]);
  }
});

function byName<T>(value: (name: string, end: number) => T): Record<string, T> {
  return Object.fromEntries(names.map((name, index) => [name, value(name, index + 1)]));
}
