import { spawnSync } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { type AddressInfo, createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";

const script = readFileSync(join(__dirname, "program/worker-health.sh"), "utf8").replace(
  ". /program/common.sh",
  '. "$SURROUNDINGS"',
);
const executor = createServer((socket) => socket.destroy());
let folder: string;

beforeAll(() => once(executor.listen(0, "127.0.0.1"), "listening"));
afterAll(() => executor.close());
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "covey-spark-"));
});
afterEach(() => rmSync(folder, { recursive: true }));

function isHealthy(atS: number, executors: "none" | "starting" | "listening"): boolean {
  const { port } = executor.address() as AddressInfo;
  const env = {
    PATH: process.env["PATH"],
    SURROUNDINGS: join(__dirname, "../../../test/spark-surroundings.sh"),
    SCRATCH: folder,
    NOW_S: `${atS}`,
    HOST: "127.0.0.1",
    PORT_RPC: "7078",
    CORES_USED: executors === "none" ? "0" : "1",
    ...(executors === "listening" && { PORT_EXECUTOR_0: `${port}` }),
  };
  const { status, stderr } = spawnSync("bash", ["--norc", "-c", script], { env, encoding: "utf8" });
  expect(stderr).toBe("");
  return status === 0;
}

describe("a new worker of Spark", () => {
  it("is healthy at once if no application wants an executor of it", () => {
    expect(isHealthy(100, "none")).toBe(true);
  });

  it.each(["starting", "listening"] as const)(
    "does not become healthy by many quick checks while its executors are %s",
    (executors) => {
      expect(Array.from({ length: 10 }, () => isHealthy(100, executors))).not.toContain(true);
    },
  );

  it("is healthy five seconds after its executors listen, and stays so while others start", () => {
    expect(isHealthy(100, "starting")).toBe(false);
    expect([120, 124, 125].map((atS) => isHealthy(atS, "listening"))).toEqual([false, false, true]);
    expect(isHealthy(126, "starting")).toBe(true);
  });

  it("waits for a minute for the executors of a broken application", () => {
    expect([100, 159, 160].map((atS) => isHealthy(atS, "starting"))).toEqual([false, false, true]);
  });
});
