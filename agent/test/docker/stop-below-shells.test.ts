/** The stop signal reaches a worker, whatever shells stand above it. */
import { failFast, waitFor } from "../../../scripts/wait";
import type { TaskSpec } from "../../src/model/task/task";
import { describeWith } from "../needs";
import { TestEngine, buildTestImage, docker, engineProbe } from "./engine";

describeWith("docker", engineProbe, "a stop", () => {
  const engine = new TestEngine("below-shells", "127.77.3.93");
  const containers = engine.connect();
  let count = 0;

  beforeAll(() => buildTestImage());
  afterAll(() => engine.cleanUp());

  /** The worker takes a second to finish. BusyBox's shell replaces itself with its last command. */
  const env = {
    WORKER: 'trap "sleep 1; echo finished; exit" TERM USR1; echo working; sleep 600 & wait',
    DEAF: 'trap "" TERM; echo working; sleep 600',
    SCRIPT: 'sh -c "$WORKER"; echo next',
  };

  async function stopped(script: string, more: Partial<TaskSpec> = {}, graceMs = 600_000) {
    const spec = engine.task(`t${count++}`, { command: ["sh", "-c", script], env, ...more });
    const id = await containers.create(spec);
    await containers.start(id);
    await waitFor("the worker", failFast(30_000), () => docker("logs", id) || undefined);
    await containers.stop(id, graceMs);
    return { said: docker("logs", id), state: (await containers.look(spec.id))?.state };
  }

  it.each<[string, string, Partial<TaskSpec>?]>([
    ["is the first program", env.WORKER, {}],
    ["runs below a shell", env.SCRIPT, {}],
    ["runs below two shells", 'sh -c "$SCRIPT"; echo next', {}],
    ["runs in a loop", 'while true; do sh -c "$WORKER"; done', {}],
    ["runs in the background", 'sh -c "$WORKER" & wait; echo next', {}],
    ["has another stop signal", env.SCRIPT, { container: { stopSignal: "USR1" } }],
  ])("lets a worker finish that %s, and starts no further command", async (_, script, more) => {
    expect(await stopped(script, more)).toEqual({ said: "working\nfinished", state: "exited" });
  });

  it("ends a worker that ignores the signal, after the grace", async () => {
    expect(await stopped('sh -c "$DEAF"; echo next', {}, 1000)).toEqual({
      said: "working",
      state: "exited",
    });
  });
});
