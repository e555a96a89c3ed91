/** Volumes on a real engine keep a task's files for the next task until they are destroyed. */
import { existsSync, readFileSync, rmSync } from "node:fs";
import { dirname, join } from "node:path";
import { failFast, waitFor } from "../../../scripts/wait";
import { portion } from "../../src/model/sharing/portion";
import type { TaskSpec } from "../../src/model/task/task";
import type { Containers } from "../../src/ports/containers";
import { describeWith } from "../needs";
import { TestEngine, buildTestImage, docker, engineProbe } from "./engine";

jest.setTimeout(60_000);

/** Runs a task to its end, removes its container, and returns the task's output. */
async function outputOf(containers: Containers, spec: TaskSpec): Promise<string> {
  const id = await containers.create(spec);
  await containers.start(id);
  await waitFor(
    "its end",
    failFast(10_000),
    async () => (await containers.look(spec.id))?.state === "exited",
  );
  const said = docker("logs", id);
  await containers.remove(id);
  return said;
}

describeWith("docker", engineProbe, "a persistent volume", () => {
  const engine = new TestEngine("volumes", "127.77.3.41");
  const containers = engine.connect();
  const { volumes } = engine.options();

  beforeAll(() => buildTestImage());
  afterEach(() => engine.cleanUp());
  afterAll(() => rmSync(dirname(volumes), { recursive: true, force: true }));

  function task(id: string, command: string, user = "1234"): TaskSpec {
    const volume = { id: "data", path: "data", directory: "3-1" };
    const portions = [portion({ diskMiB: 10, volume })];
    return engine.task(id, { command: ["sh", "-c", command], container: { user }, portions });
  }

  const output = (spec: TaskSpec): Promise<string> => outputOf(containers, spec);

  it("outlives the tasks that mount it, whoever they run as, and goes when it is destroyed", async () => {
    const path = "/mnt/mesos/sandbox/data/file";
    expect(await output(task("first", `echo kept > ${path}`))).toBe("");
    expect(await output(task("second", `cat ${path}; echo more >> ${path}`, "0"))).toBe("kept");
    const file = join(volumes, "3-1", "file");
    expect(readFileSync(file, "utf8")).toBe("kept\nmore\n");
    await containers.discard(["3-2", "../volumes", ".."]);
    expect(existsSync(file)).toBe(true);
    await containers.discard(["3-1"]);
    expect(existsSync(dirname(file))).toBe(false);
    expect(existsSync(volumes)).toBe(true);
  });
});

describeWith("docker", engineProbe, "a volume of Docker's that a task names", () => {
  const engine = new TestEngine("named", "127.77.3.42");
  const containers = engine.connect();
  const name = `${engine.cluster}-data`;

  beforeAll(() => buildTestImage());
  afterEach(() => {
    engine.cleanUp();
    docker("volume", "rm", "--force", name);
  });

  function task(id: string, command: string, readOnly = false): TaskSpec {
    const volumes = [{ source: name, target: "/data", readOnly }];
    return engine.task(id, { command: ["sh", "-c", command], container: { volumes } });
  }

  it("is made with the cluster's label, and stays with all that is in it when the task is gone", async () => {
    expect(await outputOf(containers, task("first", "echo kept > /data/file"))).toBe("");
    const second = task("second", "cat /data/file; touch /data/new 2> /dev/null || echo no", true);
    expect(await outputOf(containers, second)).toBe("kept\nno");
    const labels = docker("volume", "inspect", "--format", "{{json .Labels}}", name);
    expect(JSON.parse(labels)).toEqual({ "covey.cluster": engine.cluster });
  });

  it("is refused if it belongs to somebody else, with the way out, and stays unchanged", async () => {
    docker("volume", "create", name);
    const refused = await containers
      .create(task("refused", "true"))
      .catch((error: unknown) => error);
    expect(refused).toMatchObject({ fault: "refused" });
    expect(String(refused)).toMatch(
      /volume '.*-data' exists and does not belong to cluster .*another name/,
    );
    expect(engine.ids()).toEqual([]);
    docker("volume", "rm", name);
    docker("volume", "create", "--label", `covey.cluster=${engine.cluster}`, name);
    expect(await outputOf(containers, task("taken", "ls -d /data"))).toBe("/data");
  });
});
