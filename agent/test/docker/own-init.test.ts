/** An image whose init has to be process 1, as s6-overlay's does. */
import { failFast, waitFor } from "../../../scripts/wait";
import { describeWith } from "../needs";
import { TestEngine, buildTestImage, docker, engineProbe } from "./engine";

jest.setTimeout(60_000);

describeWith("docker", engineProbe, "an image that brings its own init", () => {
  const engine = new TestEngine("own-init", "127.77.3.32");
  const containers = engine.connect();
  const image = `covey-test-init-${process.pid}:1`;

  beforeAll(() => {
    buildTestImage();
    const script = `echo '#!/bin/sh\necho "first: $$"; [ $$ = 1 ] && sleep 600' > /init; chmod +x /init`;
    const made = docker("create", "covey-test-busybox:1", "sh", "-c", script);
    docker("start", "--attach", made);
    docker("commit", "--change", 'ENTRYPOINT ["/init"]', "--change", "CMD []", made, image);
    docker("rm", made);
  });
  afterAll(() => {
    engine.cleanUp();
    docker("rmi", "--force", image);
  });

  it.each([
    ["is process 1", undefined, "first: 1"],
    ["is not, where the task wants Docker's", true, /^first: (?!1$)\d+$/],
  ])("%s", async (_what, init, said) => {
    const container = init === undefined ? undefined : { init };
    const spec = engine.task(`init-${init}`, { image, command: undefined, container });
    await containers.ensureImage({ image, always: false });
    const id = await containers.create(spec);
    await containers.start(id);
    const words = await waitFor(
      "its word",
      failFast(10_000),
      () => docker("logs", id) || undefined,
    );
    if (typeof said === "string") expect(words).toBe(said);
    else expect(words).toMatch(said);
  });
});
