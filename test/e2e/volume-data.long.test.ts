/** Files reach volumes on a node that is not the master: from the project, through SSH, and from another node. */
import { createHash, randomBytes } from "node:crypto";
import { mkdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { type Cluster, Constraint, Size } from "@covey/constructs";
import { demoImage } from "../../scripts/paths";
import { waitFor } from "../../scripts/wait";
import { LabCluster } from "./lab-cluster";
import { expectDone } from "./terraform-project";

jest.setTimeout(900_000);

const place = new LabCluster({ voters: 1 });
const folder = join(place.project.dir, "files");
const size = Size.mebibytes(512);

function program(cluster: Cluster): void {
  cluster.addService("app", {
    image: place.image(demoImage),
    command: ["httpd", "-f", "-p", "80"],
    killGraceMs: 1000,
    constraints: [Constraint.like("node", "h2")],
    volumes: [
      cluster.addVolume("data", { size, fillFrom: folder }).at("/data"),
      cluster.addVolume("same", { size, fillFrom: folder }).at("/same"),
      cluster.addVolume("plain", { size }).at("/plain"),
    ],
  });
}

/** Returns the file's checksum. */
function writeRandom(bytes: number): string {
  const data = randomBytes(bytes);
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, "file"), data);
  return createHash("md5").update(data).digest("hex");
}

function sumIn(target: string): Promise<string> {
  const wait = { what: "the task", deadlineMs: 120_000, everyMs: 1000 };
  return waitFor(wait, () => place.covey("exec", "app", "busybox", "md5sum", `${target}/file`));
}

beforeAll(() => place.up(2, []));
afterAll(() => place.down());

it("fills several volumes on the node that their service needs", async () => {
  const sum = writeRandom(10e6);
  expectDone(await place.deploy(program));
  for (const target of ["/data", "/same"]) expect(await sumIn(target)).toContain(sum);
});

it("imports a folder through SSH", async () => {
  const sum = writeRandom(200e6);
  await place.covey.with({ env: { COVEY_ROUTE: "ssh" } })(
    "volumes",
    "import",
    "data",
    "--from",
    folder,
  );
  expect(await sumIn("/data")).toContain(sum);
});

it("imports a folder of another node", async () => {
  const script = "mkdir /tmp/old && head -c 50000000 /dev/urandom | tee /tmp/old/file | md5sum";
  const sum = (await place.lab.host("h1").shell(script)).slice(0, 32);
  await place.covey("volumes", "import", "plain", "--from", "/tmp/old", "--node", "h1");
  expect(await sumIn("/plain")).toContain(sum);
});

it("finds the data again in a new cluster, and does not need the folder then", async () => {
  const before = await sumIn("/data");
  rmSync(folder, { recursive: true });
  expectDone(await place.project.destroy());
  expectDone(await place.deploy(program));
  expect(await sumIn("/data")).toBe(before);
});
