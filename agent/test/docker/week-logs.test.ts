import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { waitFor } from "../../../scripts/wait";
import { weekLines, withEarlier } from "../../src/api/http/kept-output";
import type { TaskRecord, TaskSpec } from "../../src/model/task/task";
import type { OutputLine } from "../../src/ports/task-output";
import type { PartContext } from "../../src/wiring/part";
import { type LogsPart, logsPart } from "../../src/wiring/parts/logs";
import { silentLog } from "../fakes/silent-log";
import { describeWith } from "../needs";
import { buildTestImage, docker, engineProbe, TestEngine } from "./engine";

jest.setTimeout(120_000);

const all = { follow: false, tail: undefined, sinceMs: undefined, stream: "both" } as const;
const numbers = (last: number) => Array.from({ length: last }, (_, index) => String(index + 1));
/** Prints 1000 bytes for each number. */
const padded = (first: number, last: number) =>
  `seq ${first} ${last} | sed "s/$/ $(printf %0990d 0)/"`;

async function textsOf(log: AsyncIterable<readonly OutputLine[]>): Promise<string[]> {
  const texts: string[] = [];
  for await (const lines of log)
    texts.push(...lines.map(({ text }) => Buffer.from(text).toString().replace(/ 0+$/, "")));
  return texts;
}

describeWith("docker", engineProbe, "the week of logs on a real engine", () => {
  const engine = new TestEngine("week-logs", "127.77.3.188");
  const containers = engine.connect({ beforeRemoval: (id) => part.beforeRemoval(id) });
  let dataDir: string;
  let part: LogsPart;
  let spec: TaskSpec;
  let containerId: string;

  function startAgent(): void {
    const task = { spec, status: { state: "TASK_RUNNING", containerId } } as TaskRecord;
    const context = {
      config: { dataDir },
      docker: engine.options(),
      log: silentLog,
      peers: { client: () => undefined, members: () => [], voters: () => [] },
      node: () => ({ tasks: () => [task] }),
    };
    part = logsPart(context as unknown as PartContext, () => containers);
    part.afterStart?.();
  }

  async function run(container: TaskSpec["container"]): Promise<void> {
    dataDir = mkdtempSync(join(tmpdir(), "covey-week-logs-"));
    spec = engine.task("web.v1.a", { container });
    containerId = await containers.create(spec);
    await containers.start(containerId);
    startAgent();
  }

  /** Waits until the engine has recorded the last line. */
  async function print(script: string, last: number): Promise<void> {
    docker("exec", containerId, "sh", "-c", `(${script}) >/proc/1/fd/1`);
    await waitFor(
      { what: `line ${last}`, deadlineMs: 30_000 },
      () => parseInt(docker("logs", "--tail", "1", containerId)) === last,
    );
  }

  const search = () => part.api!.logSearch!;
  const kept = () => textsOf(weekLines(search(), { task: spec.id }, all));

  beforeAll(() => buildTestImage());
  afterEach(async () => {
    await part.stop?.({ leave: false });
    engine.cleanUp();
    rmSync(dataDir, { recursive: true });
  });

  it.each(["json-file", "local"])(
    "has each line of the driver %s once, after a restart and the container's removal",
    async (name) => {
      await run({ logDriver: { name, options: [] } });
      await print("seq 3000", 3000);
      expect(await kept()).toEqual(numbers(3000));
      await part.stop?.({ leave: false });
      await print("seq 3001 6000", 6000);
      startAgent();
      expect(await kept()).toEqual(numbers(6000));
      await print("printf '6001 %040000d\\n' 0; echo 6002", 6002);
      await containers.remove(containerId);
      expect(await kept()).toEqual(numbers(6002));
    },
  );

  it("completes a log that has rotated, and tells of lines that it could not read in time", async () => {
    await run({ logs: { maxSizeMiB: 1, maxFiles: 2 } });
    for (let last = 700; last <= 2800; last += 700) {
      await print(padded(last - 699, last), last);
      await kept();
    }
    const own = await engine.output().lines(spec.id, all, new AbortController().signal);
    const earlier = (until: string) => weekLines(search(), { task: spec.id, until }, all);
    expect(await textsOf(withEarlier(own!, earlier))).toEqual(numbers(2800));
    await part.stop?.({ leave: false });
    await print(padded(2801, 7000), 7000);
    startAgent();
    const texts = await kept();
    expect([texts[0], texts.at(-1)]).toEqual([expect.stringContaining("Docker dropped"), "7000"]);
  });
});
