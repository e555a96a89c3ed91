/** The default readiness with the real kernel and the real engine. */
import { failFast, waitFor, waitToPass } from "../../../scripts/wait";
import { systemClock } from "../../src/adapters/system/clock";
import { createProber } from "../../src/adapters/system/prober";
import { portReadinessOf } from "../../src/model/awaited-port";
import { Semaphore } from "../../src/model/semaphore";
import { probeOf } from "../../src/node/worker/probe";
import { describeWith } from "../needs";
import { TestEngine, buildTestImage, docker, engineProbe, testImage } from "./engine";

describeWith("docker", engineProbe, "a new instance that listens", () => {
  const engine = new TestEngine("start-trial", "127.77.3.95");
  const containers = engine.connect();
  const checked = `covey-test-checked-${process.pid}:1`;
  const patience = failFast(30_000);

  beforeAll(() => {
    buildTestImage();
    const made = docker("create", testImage, "true");
    docker("commit", "--change", "HEALTHCHECK CMD cat /warm || exit 1", made, checked);
    docker("rm", made);
  });
  afterAll(() => {
    engine.cleanUp();
    docker("rmi", "--force", checked);
  });

  /** Its server has gone into the background, which it does after it has begun to listen. */
  async function listening(image: string, hostPort: number) {
    const spec = engine.task(`t${hostPort}`, {
      image,
      command: ["sh", "-c", `httpd -p ${engine.address}:${hostPort}; echo listens; sleep 600`],
      // On a loopback address, Docker's proxy would pass the connection on at a time of its own.
      network: "host",
      ports: [{ name: "http", containerPort: hostPort, hostPort, protocol: "tcp" }],
      folderCheck: { scratch: [] },
    });
    const id = await containers.create(spec);
    await containers.start(id);
    await waitFor("the server", patience, () => docker("logs", id) || undefined);
    const probe = probeOf(spec, portReadinessOf({ ports: [{ name: "http" }] })!, id, {
      prober: { ...createProber(), grpc: () => Promise.resolve("not asked") },
      containers,
      // However slow the machine is, the container counts as new.
      clock: { ...systemClock, wallMs: () => 0 },
      commands: new Semaphore(1),
      address: engine.address,
    })!;
    const expectReady = () =>
      waitToPass("readiness", patience, async () => expect(await probe()).toBeUndefined());
    return { id, probe, expectReady };
  }

  it("is ready when it accepts a connection", async () => {
    const { id, probe, expectReady } = await listening(testImage, 31_951);
    docker("exec", id, "killall", "-STOP", "httpd");
    expect(await probe()).toBe("the program listens, but accepts no connection");
    docker("exec", id, "killall", "-CONT", "httpd");
    await expectReady();
  });

  it("is ready when its image's HEALTHCHECK passes", async () => {
    const { id, probe, expectReady } = await listening(checked, 31_952);
    await waitToPass("the check", patience, async () =>
      expect(await probe()).toMatch(/^the image's HEALTHCHECK ended with exit code 1: .*\/warm/),
    );
    docker("exec", id, "touch", "/warm");
    await expectReady();
  });
});
