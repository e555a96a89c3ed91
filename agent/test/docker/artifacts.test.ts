/** Files that a task downloads from a web server, seen from its container. */
import { createHash } from "node:crypto";
import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { failFast, waitFor } from "../../../scripts/wait";
import { uriArtifacts } from "../../src/compat/mesos/tasks/task-uris";
import type { Artifact } from "../../src/model/task/provision";
import { describeWith } from "../needs";
import { TestEngine, buildTestImage, docker, engineProbe } from "./engine";

jest.setTimeout(60_000);

describeWith("docker", engineProbe, "an artifact", () => {
  const engine = new TestEngine("artifacts", "127.77.3.25");
  const containers = engine.connect();
  const folder = mkdtempSync(join(tmpdir(), "covey-served-"));
  const asked: string[] = [];
  const server = createServer(({ url = "" }, answer) => {
    asked.push(url);
    if (url.startsWith("/moved")) answer.writeHead(302, { location: "/tool" }).end();
    else if (url.startsWith("/missing")) answer.writeHead(404).end();
    else answer.end(readFileSync(join(folder, url.replace(/\?.*/, ""))));
  });
  const host = "127.77.3.25:31831";

  beforeAll(async () => {
    buildTestImage();
    writeFileSync(join(folder, "tool"), "#!/bin/sh\necho a tool\n");
    writeFileSync(join(folder, "word"), "packed");
    const pack = ["--create", "--gzip", "--file", "site.tgz", "word"];
    execFileSync("tar", pack, { cwd: folder });
    execFileSync("python3", ["-m", "zipfile", "-c", "site.zip", "word"], { cwd: folder });
    await new Promise<void>((resolve) => server.listen(31831, "127.77.3.25", resolve));
  });
  beforeEach(() => void asked.splice(0));
  afterAll(async () => {
    engine.cleanUp();
    rmSync(engine.options().artifactsDir, { recursive: true, force: true });
    rmSync(folder, { recursive: true, force: true });
    server.closeAllConnections();
    await new Promise((resolve) => server.close(resolve));
  });

  function artifact(file: string, path: string, more: Partial<Artifact> = {}): Artifact {
    const sha256 = createHash("sha256")
      .update(readFileSync(join(folder, file)))
      .digest("hex");
    return { url: `http://${host}/${file}`, sha256, path, extract: false, mode: "644", ...more };
  }

  it("is fetched once, and is there in every container that asks for it: file, tar and zip, read-only", async () => {
    const tool = artifact("tool", "/opt/tool", { mode: "755", url: `http://${host}/moved` });
    const tar = artifact("site.tgz", "/srv/tar", { extract: true });
    const zip = artifact("site.zip", "/srv/zip", { extract: true });
    const artifacts = [tool, tar, zip];
    const [one, two] = await Promise.all([
      containers.ensureArtifacts(artifacts),
      containers.ensureArtifacts(artifacts),
    ]);
    expect(one.map(({ image }) => image)).toEqual(artifacts.map(({ url }) => url));
    expect(two).toHaveLength(3);
    expect(await containers.ensureArtifacts(artifacts)).toEqual([]);
    expect(asked).toEqual(["/moved", "/tool", "/site.tgz", "/site.zip"]);
    const script = "/opt/tool; cat /srv/tar/word /srv/zip/word; echo x > /srv/tar/new";
    const command = ["sh", "-c", script];
    const spec = engine.task("reads", { provision: { artifacts }, command, network: "host" });
    const id = await containers.create(spec);
    await containers.start(id);
    await waitFor(
      "its end",
      failFast(10_000),
      async () => (await containers.look(spec.id))?.state === "exited",
    );
    expect(docker("logs", id)).toBe("a tool\npackedpacked");
    const inUse = async (): Promise<boolean[]> =>
      (await containers.stock(one, [])).images.map((image) => image.inUse);
    expect(await inUse()).toEqual([true, true, true]);
    await containers.remove(id);
    expect(await inUse()).toEqual([false, false, false]);
    for (const fetched of one) await containers.removeImage(fetched);
    expect(await inUse()).toEqual([]);
  });

  it("of a Mesos task's uris is in its sandbox, beside what came out of an archive", async () => {
    const uris = [
      { value: `http://${host}/tool`, executable: true },
      { value: `http://${host}/site.tgz` },
    ];
    const artifacts = uriArtifacts(uris, "a");
    const fetched = await containers.ensureArtifacts(artifacts);
    const command = ["sh", "-c", "cd /mnt/mesos/sandbox; ./tool; cat word; ls"];
    const spec = engine.task("uris", { provision: { artifacts }, command });
    const id = await containers.create(spec);
    await containers.start(id);
    await waitFor(
      "its end",
      failFast(10_000),
      async () => (await containers.look(spec.id))?.state === "exited",
    );
    expect(docker("logs", id)).toBe("a tool\npackedtool\nword");
    const { images } = await containers.stock(fetched, []);
    expect(images.map(({ inUse }) => inUse)).toEqual([true, true]);
  });
});
