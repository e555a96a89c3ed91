import { createServer } from "node:http";
import type { Server } from "node:http";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { ArtifactFiles } from "../artifacts/artifact-files";
import { connectEngine } from "./engine-calls";
import { engineDisks, measureDisk } from "./engine-disks";
import type { Measure } from "./engine-disks";
import { EngineStock } from "./engine-stock";

/**
 * The answers of moby with containerd's image store (daemon/containerd/service.go) and without it
 * (daemon/images/service.go).
 */
const containerds = [["driver-type", "io.containerd.snapshotter.v1"]];
const dockers = [["Backing Filesystem", "extfs"]];
const [image, artifact] = ["web:1", `artifact:${"a".repeat(64)}`];

describe("where the engine keeps its things", () => {
  let folder: string;
  let engine: Server;
  let driverStatus: string[][];
  let listStatus: number;

  beforeEach(async () => {
    folder = mkdtempSync(join(tmpdir(), "covey-disks-"));
    listStatus = 200;
    engine = createServer(({ url = "" }, response) => {
      if (url.includes("/images/json")) {
        response.statusCode = listStatus;
        response.end(JSON.stringify([{ Id: "sha256:1", Size: 21 }]));
        return;
      }
      const answer = url.endsWith("/info")
        ? { DockerRootDir: "/data/docker", DriverStatus: driverStatus }
        : url.includes("/images/")
          ? { Id: "sha256:1", Size: 7, RepoTags: [image] }
          : [];
      response.setHeader("Api-Version", "1.52");
      response.end(JSON.stringify(answer));
    });
    await new Promise<void>((resolve) => engine.listen(join(folder, "docker.sock"), resolve));
  });
  afterEach(() => {
    engine.close();
    rmSync(folder, { recursive: true, force: true });
  });

  /** @param percents how full the disk of each directory is; no entry: it is not there */
  function look(percents: Readonly<Record<string, number>>) {
    const measure: Measure = (directory) => {
      const device = Object.keys(percents).indexOf(directory);
      const usedBytes = percents[directory];
      return Promise.resolve(
        usedBytes === undefined ? undefined : { usedBytes, totalBytes: 100, device },
      );
    };
    const client = connectEngine({ socket: join(folder, "docker.sock"), node: "n1" });
    const artifacts = new ArtifactFiles({ node: "n1", directory: "/artifacts" });
    jest.spyOn(artifacts, "bytesOf").mockResolvedValue(5);
    const stock = new EngineStock(client, artifacts, [], measure);
    const pulled = [image, artifact].map((name) => ({ image: name, id: name }));
    return stock.look([{ image, id: "sha256:1" }, ...pulled.slice(1)], []);
  }

  test.each<[string, string[][], Record<string, number>, unknown]>([
    [
      "images in containerd's directory, whose disk is the full one",
      containerds,
      { "/data/docker": 10, "/var/lib/containerd": 90 },
      [90, [false, true]],
    ],
    [
      "images in containerd's directory, but logs fill the other disk",
      containerds,
      { "/data/docker": 90, "/var/lib/containerd": 10 },
      [90, [true, true]],
    ],
    ["a containerd of the engine's own", containerds, { "/data/docker": 50 }, [50, [false, true]]],
    [
      "images in its own directory, whatever another containerd holds",
      dockers,
      { "/data/docker": 10, "/var/lib/containerd": 90 },
      [10, [false, true]],
    ],
    ["all out of sight", containerds, {}, [undefined, [false, false]]],
  ])("%s", async (_what, status, percents, expected) => {
    driverStatus = status;
    const { disk, images } = await look(percents);
    expect([disk?.usedBytes, images.map(({ isElsewhere }) => isElsewhere)]).toEqual(expected);
  });

  test.each([
    ["its own size in Docker's store", dockers, 200, 7],
    ["its unpacked layers too in containerd's store", containerds, 200, 21],
    ["its own size if the list fails", containerds, 500, 7],
  ])("an image counts with %s", async (_what, status, answer, bytes) => {
    [driverStatus, listStatus] = [status, answer];
    expect((await look({})).images.map((one) => one.bytes)).toEqual([bytes, 5]);
  });

  test("counts as full if the disk with more free bytes lacks inodes", async () => {
    const { fullest } = await engineDisks(
      { DockerRootDir: "/data/docker", DriverStatus: containerds },
      (directory) =>
        Promise.resolve(
          directory === "/data/docker"
            ? { usedBytes: 50, totalBytes: 100, usedPercent: 50, device: 1 }
            : { usedBytes: 2, totalBytes: 100, usedPercent: 100, device: 2 },
        ),
    );
    expect(fullest).toMatchObject({ usedBytes: 50, usedPercent: 100 });
  });

  test("is measured as df does", async () => {
    const [root, same, none] = await Promise.all(["/", "/etc", "/no/where"].map(measureDisk));
    expect(root?.totalBytes).toBeGreaterThan(root?.usedBytes ?? Infinity);
    expect(same?.device).toBe(root?.device);
    expect(none).toBeUndefined();
  });
});
