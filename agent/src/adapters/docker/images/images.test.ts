/** Against an engine played by a server of our own, whose registry does not answer. */
import { mkdtempSync, rmSync } from "node:fs";
import { createServer } from "node:http";
import type { ServerResponse } from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { failFast, waitFor } from "../../../../../scripts/wait";
import { silentLog } from "../../../../test/fakes/silent-log";
import { connectEngine } from "../engine/engine-calls";
import { Images } from "./images";

describe("images whose registry does not answer", () => {
  const folder = mkdtempSync(join(tmpdir(), "covey-images-"));
  const socket = join(folder, "docker.sock");
  const pulled: string[] = [];
  const held: ServerResponse[] = [];
  const server = createServer(({ url = "" }, response) => {
    const wanted = /fromImage=([^&]+)/.exec(url)?.[1];
    if (wanted !== undefined) {
      pulled.push(wanted);
      held.push(response);
      return;
    }
    response.statusCode = url.includes("here") ? 200 : 404;
    response.setHeader("content-type", "application/json");
    response.end(JSON.stringify({ Id: "sha256:1" }));
  });

  beforeAll(() => new Promise<void>((resolve) => server.listen(socket, resolve)));
  afterAll(() => {
    server.close();
    server.closeAllConnections();
    rmSync(folder, { recursive: true, force: true });
  });

  function refuse(): void {
    for (const response of held.splice(0)) {
      response.statusCode = 500;
      response.end();
    }
  }

  it("take 16 places, one for each image, and none from an image that is there", async () => {
    const { docker, engine } = connectEngine({ socket, node: "n1" });
    const images = new Images(docker, engine, { node: "n1", log: silentLog });
    const told: string[] = [];
    const waiting = Array.from({ length: 60 }, (_, index) =>
      images
        .ensure({ image: `slow${index % 20}:1`, always: false }, (said) => told.push(said))
        .catch(() => undefined),
    );
    await waitFor("all to wait", failFast(10_000), () => told.length === 60);
    await expect(images.ensure({ image: "here:1", always: false })).resolves.toBeUndefined();
    await waitFor("16 pulls", failFast(10_000), () => pulled.length >= 16);
    expect(new Set(pulled).size).toBe(16);
    expect(pulled).toHaveLength(16);
    refuse();
    await waitFor("the others' turn", failFast(10_000), () => pulled.length === 20);
    refuse();
    await Promise.all(waiting);
  });

  it("may take as long as they like while something comes", async () => {
    jest.useFakeTimers({ doNotFake: ["nextTick", "setImmediate", "queueMicrotask"] });
    try {
      const { docker, engine } = connectEngine({ socket, node: "n1" });
      const options = { node: "n1", log: silentLog, pullToldEveryMs: 0 };
      const images = new Images(docker, engine, options);
      const told: string[] = [];
      const pull = images.ensure({ image: "here-large:1", always: true }, (said) =>
        told.push(said),
      );
      await waitFor("the pull", Infinity, () => held.length === 1);
      const [response] = held.splice(0);
      for (let part = 1; part <= 5; part++) {
        const before = told.length;
        response?.write(
          `${JSON.stringify({ id: "layer", status: "Downloading", progressDetail: { current: part, total: 5 } })}\n`,
        );
        await waitFor("the progress", Infinity, () => told.length > before);
        jest.advanceTimersByTime(9 * 60_000);
      }
      response?.end();
      await expect(pull).resolves.toBeUndefined();
    } finally {
      jest.useRealTimers();
    }
  });
});
