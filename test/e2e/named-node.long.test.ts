/** A node declared in Terraform by a DNS name, whose machine gets another address. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { processesOf } from "../../scripts/demo/processes";
import { ownHosts } from "../../scripts/lab/local-agents";
import { waitFor } from "../../scripts/wait";
import { OneNode } from "./one-node";
import { expectDone, TerraformProject } from "./terraform-project";
import { ask } from "./traffic";

const name = "n1.covey.test";
const [first, second] = ["127.78.24.1", "127.78.24.2"] as const;
const folder = mkdtempSync(join(tmpdir(), "covey-hosts-"));
const hostsFile = join(folder, "hosts");
const place = new OneNode("named", name);
const project = new TerraformProject([...ownHosts, hostsFile]);

/** Writes into the existing file, because it is mounted over /etc/hosts where Terraform runs. */
function leadTo(address: string): void {
  writeFileSync(hostsFile, `127.0.0.1 localhost\n${address} ${name}\n`);
}

beforeAll(async () => {
  leadTo(first);
  place.write(project, { web: place.service() });
  expectDone(await project.init());
}, 60_000);

afterAll(async () => {
  await project.destroy();
  project.remove();
  place.remove();
  rmSync(folder, { recursive: true, force: true });
}, 120_000);

describe("a node declared by a DNS name", () => {
  it("comes up, serves, and leaves nothing to plan", async () => {
    expectDone(await project.apply());
    expect(project.attributes("covey_node", "n1")).toMatchObject({
      address: name,
      status: "alive",
    });
    expectDone(await project.plan());
  }, 120_000);

  it("is found at its machine's new address, with its service and an empty plan", async () => {
    leadTo(second);
    const consul = { host: second, port: 8500, path: "/v1/status/leader" };
    await waitFor({ what: "Consul at the new address", deadlineMs: 90_000 }, () =>
      ask(consul).then(
        () => true,
        () => undefined,
      ),
    );
    await waitFor(
      { what: "nothing to plan", deadlineMs: 60_000 },
      async () => (await project.plan()).code === 0,
    );
    // The new master learns of the task first, and of its health with the next check.
    const service = await waitFor(
      { what: "the service's health", deadlineMs: 30_000 },
      async () => {
        expectDone(await project.apply());
        const seen = project.attributes("covey_service", "web");
        return seen?.["healthy"] === 1 ? seen : undefined;
      },
    );
    expect(service).toMatchObject({ instances: 1 });
    expect(project.attributes("covey_node", "n1")).toMatchObject({ status: "alive" });
  }, 180_000);

  it("leaves no process when it is destroyed", async () => {
    expectDone(await project.destroy());
    expect(processesOf(place.folder)).toEqual([]);
  }, 60_000);
});
