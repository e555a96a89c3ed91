import { describeWith } from "../needs";
import { TestEngine, buildTestImage, engineProbe } from "./engine";

jest.setTimeout(120_000);

describeWith("docker", engineProbe, "a log that rotates on a real engine", () => {
  const engine = new TestEngine("log-rotation", "127.77.3.91");
  const containers = engine.connect();

  beforeAll(() => buildTestImage());
  afterEach(() => engine.cleanUp());

  /** Follows a container that prints the numbers up to `last`, 1000 bytes for each. */
  async function followed(last: number, maxFiles: number): Promise<string[]> {
    const print = `seq ${last} | sed "s/$/ $(printf %0990d 0)/"`;
    const spec = engine.task(`lines-${last}`, {
      command: ["sh", "-c", `trap '${print}; exit' TERM; echo 0; while :; do sleep 0.05; done`],
      container: { logs: { maxSizeMiB: 1, maxFiles } },
    });
    const id = await containers.create(spec);
    await containers.start(id);
    const query = { follow: true, tail: undefined, sinceMs: undefined, stream: "stdout" } as const;
    const log = await engine.output().logs(spec.id, query, new AbortController().signal);
    const chunks: Uint8Array[] = [];
    for await (const chunk of log ?? []) {
      // The container prints while the reader is busy.
      if (chunks.length === 0) await containers.stop(id, 60_000);
      chunks.push(chunk);
    }
    return Buffer.concat(chunks).toString().trimEnd().replaceAll(/ 0+$/gm, "").split("\n");
  }

  it("is followed to its end, line by line", async () => {
    expect(await followed(6000, 10)).toEqual(Array.from({ length: 6001 }, (_, n) => String(n)));
  });

  it("says where the lines are missing that it has dropped", async () => {
    const lines = await followed(5000, 2);
    expect([lines[0], lines[1], lines.at(-1)]).toEqual([
      "0",
      expect.stringContaining("missing here"),
      "5000",
    ]);
  });
});
