/** A service's local tag is given to an image that crashes: rollback, crash and a new master. */
import { buildTestImage, docker, testImage } from "../../agent/test/docker/engine";
import { processesOf, signalProcess } from "../../scripts/demo/processes";
import { waitFor } from "../../scripts/wait";
import { OneNode } from "./one-node";
import { expectDone, TerraformProject } from "./terraform-project";

jest.setTimeout(300_000);

const place = new OneNode("moved-tag", "127.78.147.1");
const project = new TerraformProject();
const image = `covey-moved-tag-${process.pid}:latest`;
const built: string[] = [];
let good = "";

/** Gives the tag to a new image with this command. Returns the image's id. */
function build(command: readonly string[]): string {
  const container = docker("create", testImage, "true");
  const id = docker("commit", "--change", `CMD ${JSON.stringify(command)}`, container, image);
  docker("rm", container);
  built.push(id);
  return id;
}

function write(revision: string): void {
  const web = place.service({ image, revision, instances: 1, exclusive: true });
  const { command: _command, health: _health, ports: _ports, ...plain } = web;
  place.write(project, { web: plain });
}

/** Waits for a running container other than `before`, and expects the good image in it. */
async function successorOf(before: string): Promise<string> {
  const id = await waitFor({ what: "another instance", deadlineMs: 90_000 }, () => {
    const found = docker("ps", "--quiet", "--filter", `label=covey.cluster=${place.name}`);
    return found === "" || found === before ? undefined : found;
  });
  expect(docker("inspect", "--format", "{{.Image}}", id)).toBe(good);
  return id;
}

beforeAll(async () => {
  buildTestImage();
  good = build(["sleep", "600"]);
  write("1");
  expectDone(await project.init());
  expectDone(await project.apply());
});

afterAll(async () => {
  await project.destroy();
  project.remove();
  place.remove();
  for (const id of built) docker("rmi", "--force", id);
});

it("a version runs its image after a rollback, a crash and a change of master", async () => {
  const first = await successorOf("");
  build(["false"]);
  write("2");
  expect((await project.apply()).text).toContain("runs in its previous version");
  const second = await successorOf(first);

  docker("kill", second);
  const third = await successorOf(second);

  const agent = processesOf(place.folder).find(({ command }) => / agent --config /.test(command));
  if (!agent) throw new Error("the node's agent does not run");
  signalProcess(agent.pid, "SIGKILL");
  docker("rm", "--force", third);
  await successorOf(third);
});
