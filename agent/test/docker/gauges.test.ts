import { failFast, waitFor } from "../../../scripts/wait";
import { connectGauges } from "../../src/adapters/docker/tasks/gauges";
import { measure } from "../../src/adapters/volumes/room";
import { describeWith } from "../needs";
import { TestEngine, buildTestImage, docker, engineProbe } from "./engine";

describeWith("docker", engineProbe, "a container's own files", () => {
  const engine = new TestEngine("gauges", "127.77.3.94");
  const containers = engine.connect();
  const gauges = connectGauges({ ...engine.options(), measure });

  beforeAll(() => buildTestImage());
  afterAll(() => engine.cleanUp());

  const write = (file: string) => `dd if=/dev/zero of=${file} bs=1M count=10 2>/dev/null`;
  const hidden = (file: string) => `${write(file)}; exec 3<${file} 4<${file}; rm ${file}`;

  it.each([
    ["a file", "named", write("/a"), 10],
    ["a deleted file that is open several times", "deleted", hidden("/a"), 10],
    ["no deleted file in memory", "memory", hidden("/dev/shm/a"), 0],
  ])("include %s", async (_, name, script, mebibytes) => {
    const command = ["sh", "-c", `${script}; echo written; sleep 600; true`];
    const id = await containers.create(engine.task(name, { command }));
    await containers.start(id);
    await waitFor("the file", failFast(30_000), () => docker("logs", id) || undefined);
    const own = (await gauges.ownFiles()).find(({ containerId }) => containerId === id);
    expect(own?.mebibytes).toBeCloseTo(mebibytes, 0);
  });
});
