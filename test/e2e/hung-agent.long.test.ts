/** An agent that hangs, with its real watchdog and supervisor. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { run } from "../../scripts/command";
import { processes, processesOf } from "../../scripts/demo/processes";
import { waitFor } from "../../scripts/wait";
import { OneNode } from "./one-node";
import { expectDone, TerraformProject } from "./terraform-project";

jest.setTimeout(300_000);

const patience = { deadlineMs: 120_000, everyMs: 500 };
const place = new OneNode("watched", "127.78.36.1");
const project = new TerraformProject();

const containers = () => run("docker", ["ps", "-q", "--filter", "label=covey.cluster=watched"]);
const agent = () =>
  waitFor("an agent", patience, () =>
    processesOf(place.folder).find(({ command }) => / agent --config /.test(command)),
  );

beforeAll(async () => {
  place.write(project, { web: place.service() });
  expectDone(await project.init());
  expectDone(await project.apply());
});

afterAll(async () => {
  await project.destroy();
  project.remove();
  place.remove();
});

it("is restarted, keeps its containers, and has the reason in its log", async () => {
  const [{ pid }, before] = [await agent(), await containers()];
  process.kill(pid, "SIGSTOP");
  await waitFor("another agent", patience, async () => (await agent()).pid !== pid);
  await waitFor("the service", patience, async () =>
    (await place.covey.json("services")).some(({ healthy }) => healthy === 1),
  );
  expect(await containers()).toBe(before);
  expect(readFileSync(join(place.dataDir, "agent.log"), "utf8")).toContain(
    `watchdog: killed process ${pid}, which hung in state T`,
  );
});

it("leaves no watchdog when its node is removed", async () => {
  const watchdogs = () =>
    processes().filter(
      ({ directory, command }) => directory.startsWith(place.folder) && /read -r _/.test(command),
    );
  expect(watchdogs()).not.toEqual([]);
  expectDone(await project.destroy());
  expect(watchdogs()).toEqual([]);
});
