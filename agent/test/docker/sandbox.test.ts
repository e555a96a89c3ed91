/** The sandbox of a Mesos task exists, is writable and is the working directory. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { failFast, waitFor } from "../../../scripts/wait";
import type { CommandInfo, ContainerInfo } from "../../src/compat/mesos/messages";
import { toTaskSpec } from "../../src/compat/mesos/tasks/task-info";
import { dockerTask } from "../benches/scheduler-bench";
import { describeWith } from "../needs";
import { TestEngine, buildTestImage, docker, engineProbe, testImage } from "./engine";

jest.setTimeout(60_000);

describeWith("docker", engineProbe, "a task of a Mesos framework", () => {
  const engine = new TestEngine("sandbox", "127.77.3.29");
  const containers = engine.connect();
  const homeless = `${testImage}-homeless`;
  const homely = `${testImage}-homely`;
  const rooted = `${testImage}-rooted`;
  /** The volumes of the container that ran last. */
  let mounted = "";

  // The images are imported, because BuildKit gives each image that it builds a working directory.
  beforeAll(() => {
    buildTestImage();
    const folder = mkdtempSync(join(tmpdir(), "covey-homely-"));
    const files = join(folder, "files.tar");
    const label = `covey.cluster=${engine.cluster}`;
    docker("export", "--output", files, docker("create", "--label", label, testImage, "true"));
    docker("import", files, homeless);
    docker("import", "--change", "WORKDIR /srv", files, homely);
    docker("import", "--change", "WORKDIR /", files, rooted);
    rmSync(folder, { recursive: true });
  });
  afterEach(() => engine.cleanUp());
  afterAll(() => docker("rmi", homeless, homely, rooted));

  async function said(command: CommandInfo, container?: ContainerInfo): Promise<string[]> {
    const { name, task_id, agent_id, resources = [] } = dockerTask("a", "n1");
    const info = { name, task_id, agent_id, resources, command, ...(container && { container }) };
    const origin = { framework: engine.cluster, node: "n1", role: "*", commandImage: testImage };
    const spec = toTaskSpec(info, origin);
    const id = await containers.create(spec);
    await containers.look(spec.id);
    await containers.start(id);
    await waitFor(
      "its end",
      failFast(10_000),
      async () => (await containers.look(spec.id))?.state === "exited",
    );
    const lines = docker("logs", id).split("\n");
    mounted = docker("inspect", "--format", "{{range .Mounts}}{{.Name}} {{end}}", id).trim();
    await containers.remove(id);
    return lines;
  }

  const value = "pwd; cd $MESOS_SANDBOX; echo written > file; cat file; id -u";
  const ownImage = (image: string): ContainerInfo => ({
    type: "MESOS",
    mesos: { image: { type: "DOCKER", docker: { name: image } } },
  });
  const sandbox = "/mnt/mesos/sandbox";

  it.each<[string, ContainerInfo | undefined, string]>([
    ["without an image starts in its sandbox", undefined, sandbox],
    ["starts there where its image says nothing else", ownImage(homeless), sandbox],
    ["starts where its image says", ownImage(homely), "/srv"],
    ["starts in / where its image says so", ownImage(rooted), "/"],
  ])("%s, and may write to it whoever it is", async (_what, container, where) => {
    expect(await said({ value }, container)).toEqual([where, "written", "0"]);
    expect(await said({ value, user: "1234" }, container)).toEqual([where, "written", "1234"]);
  });

  it("may write to it where all else is read-only, and leaves nothing of it behind", async () => {
    const parameters = [
      { key: "read-only", value: "true" },
      { key: "user", value: "1234" },
    ];
    const container: ContainerInfo = { type: "DOCKER", docker: { image: testImage, parameters } };
    expect(await said({ value }, container)).toEqual(["/", "written", "1234"]);
    expect(mounted).toMatch(/^[0-9a-f]{64}$/);
    expect(docker("volume", "ls", "--quiet").split("\n")).not.toContain(mounted);
  });
});
