/** Files from outside reach a volume on one real node. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import * as fs from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { text } from "node:stream/consumers";
import { SeededRandom } from "../../../agent/test/fakes/seeded-random";
import { AwkwardFiles, described } from "../../../agent/test/volumes/awkward-files";
import { attempt, run } from "../../../scripts/command";
import { agentBundle, demoImage } from "../../../scripts/paths";
import { waitFor, waitToPass } from "../../../scripts/wait";
import { expectDone } from "../terraform-project";
import { place, project, setResources } from "./node";

const covey = place.covey.with({ deadlineMs: 120_000 });
const volume = {
  cluster: "${covey_cluster.c.access_key}",
  size_mib: 64,
  depends_on: ["covey_node.n1"],
  on_destroy: "delete",
  delete_after_ms: 0,
};
const named = `covey-e2e-import-${process.pid}`;
let scratch: string;

const importing = (...words: string[]) => covey("volumes", "import", "site", ...words);

function awkwardFolder(name: string): string {
  const folder = join(scratch, name);
  fs.mkdirSync(folder, { mode: 0o751 });
  new AwkwardFiles(folder, new SeededRandom(name)).change(40);
  return folder;
}

function declare(folder: string): void {
  const volumes = ["site", "note"].map((name) => ({
    volume: `\${covey_volume.${name}.name}`,
    target: `/${name}`,
  }));
  const command = ["sh", "-c", "cat /note/note.txt > /note/seen; exec httpd -f -p 80"];
  setResources("volume-data", {
    covey_volume: {
      site: { ...volume, name: "site", fill_from: folder },
      note: { ...volume, name: "note", fill_from: join(dirname(folder), "note.txt") },
      unused: { ...volume, name: "unused" },
    },
    covey_service: { site: place.service({ name: "site", command, volumes, kill_grace_ms: 0 }) },
  });
}

/** The files that the running task has at /site. */
function mounted(): Promise<string[]> {
  const format = '{{range .Mounts}}{{if eq .Destination "/site"}}{{.Source}}{{end}}{{end}}';
  const filters = ["--filter", `label=covey.cluster=${place.name}`, "--filter", "volume=/site"];
  return waitFor({ what: "the task of 'site'", deadlineMs: 60_000 }, async () => {
    const id = (await run("docker", ["ps", "-q", ...filters])).trim();
    return described((await run("docker", ["inspect", "--format", format, id])).trim());
  });
}

async function expectUnchangedBy(failures: () => Promise<void>): Promise<void> {
  const look = async () => [
    (await covey.json("volumes why", "site")).members[0]?.tasks,
    fs.readdirSync(`${place.dataDir}.volumes`),
    await mounted(),
  ];
  await mounted();
  const before = await look();
  await failures();
  await waitToPass("the removal of the new copy", 60_000, async () => {
    expect(await look()).toEqual(before);
  });
}

describe("a volume with files from outside", () => {
  beforeAll(() => {
    scratch = fs.mkdtempSync(join(tmpdir(), "covey-volume-data-"));
  });

  afterAll(async () => {
    await attempt("docker", ["rm", "--force", named]);
    await attempt("docker", ["volume", "rm", named]);
    setResources("volume-data", {});
    fs.rmSync(scratch, { recursive: true });
  });

  it("is filled before its first task starts, and only once", async () => {
    const folder = awkwardFolder("first");
    fs.writeFileSync(join(scratch, "note.txt"), "from the project");
    declare(folder);
    expectDone(await project.apply());
    expect(await mounted()).toEqual(described(folder));
    expect(await covey("exec", "site", "cat", "/note/seen")).toBe("from the project");
    declare(join(scratch, "another laptop", "first"));
    expect((await project.plan()).text).toContain("No changes");
  });

  it("imports a folder while it is in use, and goes back as the command says", async () => {
    const [before, folder] = [await mounted(), awkwardFolder("second")];
    const [, back = ""] = /To go back: covey (.*)/.exec(await importing("--from", folder)) ?? [];
    expect(await mounted()).toEqual(described(folder));
    await covey(...back.split(" "));
    expect(await mounted()).toEqual(before);
  });

  it("imports a Docker volume, here and on a node, once its container has stopped", async () => {
    const folder = awkwardFolder("third");
    const mounts = ["-v", `${named}:/to`, "-v", `${folder}:/from:ro`];
    await run("docker", ["run", "-d", "--name", named, ...mounts, demoImage, "httpd", "-f"]);
    await run("docker", ["exec", named, "busybox", "cp", "-a", "/from/.", "/to"]);
    const ways = [
      ["--docker-volume", named],
      ["--docker-volume", named, "--node", "n1"],
    ];
    for (const way of ways) await expect(importing(...way)).rejects.toThrow(`docker stop ${named}`);
    await run("docker", ["rm", "--force", named]);
    for (const way of ways) {
      await importing(...way);
      expect(await mounted()).toEqual(described(folder));
    }
    expect(await run("docker", ["ps", "-aq", "--filter", `volume=${named}`])).toBe("");
  });

  it("stays as it is after a wrong source, too much data and Ctrl-C", () =>
    expectUnchangedBy(async () => {
      const folder = join(scratch, "wrong");
      await expect(importing("--docker-volume", `${named}x`)).rejects.toThrow("has no volume");
      await expect(importing("--from", folder, "--node", "n1")).rejects.toThrow("does not exist");
      fs.mkdirSync(folder);
      await expect(importing("--from", folder)).rejects.toThrow("has no files");
      fs.writeFileSync(join(folder, "large"), Buffer.alloc(70e6, 1));
      await expect(importing("--from", folder)).rejects.toThrow("raise its size");
      // Reading this hole would take minutes.
      for (const size of [0, 1e12]) fs.truncateSync(join(folder, "large"), size);
      const words = [
        "volumes",
        "import",
        "site",
        "--from",
        folder,
        "--config",
        join(place.dataDir, "agent.json"),
      ];
      const child = spawn(process.execPath, [agentBundle, ...words]);
      await once(child.stderr, "readable");
      child.kill("SIGINT");
      expect(await text(child.stderr)).toContain("is unchanged: the import was interrupted");
    }));

  it("imports into a volume without a node, and lets only an operator read a node's files", async () => {
    const { token } = await covey.json("principals set", "importer", "--may", "operate=volumes");
    const limited = covey.with({ env: { COVEY_TOKEN: token } });
    const words = ["volumes", "import", "unused", "--from", join(scratch, "note.txt")];
    await expect(limited(...words, "--node", "n1")).rejects.toThrow("read the files of a node");
    expect(await limited(...words)).toContain("unused is free on n1");
  });
});
