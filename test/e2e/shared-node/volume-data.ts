/** Files from outside reach a volume on one real node. */
import * as fs from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { SeededRandom } from "../../../agent/test/fakes/seeded-random";
import { AwkwardFiles, described } from "../../../agent/test/volumes/awkward-files";
import { run } from "../../../scripts/command";
import { waitFor } from "../../../scripts/wait";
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
let scratch: string;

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

describe("a volume with files from outside", () => {
  beforeAll(() => {
    scratch = fs.mkdtempSync(join(tmpdir(), "covey-volume-data-"));
  });

  afterAll(() => {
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
});
