/** `--official` against a registry of the test's own, which has a stand-in under ZooKeeper's official name. */
import { existsSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { TestRegistry } from "../../../agent/test/docker/registry";
import { defaultImageTable } from "../../../constructs/src/systems/default-images";
import { attempt, type CommandResult } from "../../../scripts/command";
import { ensureZooKeeperImage } from "../../../scripts/images/zookeeper-image";
import { repository } from "../../../scripts/paths";
import { docker } from "../../../scripts/test-run/official-images";

jest.setTimeout(1_200_000);

const { image } = defaultImageTable.zookeeper;
const registry = new TestRegistry("127.77.3.62", 31862);
const source = `${registry.host}/${image}`;
const folder = mkdtempSync(join(tmpdir(), "official-"));
const record = join(folder, "record.json");

function official(): Promise<CommandResult> {
  const options = ["--official", "--mirror", registry.host, "--record", record];
  const words = ["--import", "tsx", "scripts/test-long.ts", ...options, "zookeeper"];
  return attempt(process.execPath, words, { cwd: repository, deadlineMs: 1_100_000 });
}

/** One more layer makes it differ from every image of this machine. */
async function pushStandIn(): Promise<void> {
  const standIn = await ensureZooKeeperImage(() => undefined);
  const id = (await docker("create", "--network", "none", standIn)).trim();
  try {
    await docker("cp", folder, `${id}:/opt`);
    await docker("commit", id, source);
  } finally {
    await docker("rm", "--volumes", id);
  }
  await registry.push(source, image);
}

beforeAll(() => registry.start());
afterAll(async () => {
  await registry.stop();
  await docker("rmi", source).catch(() => undefined);
  rmSync(folder, { recursive: true, force: true });
});

it("runs no test without a registry, and says what to do", async () => {
  await registry.refuse();
  const { code, stderr } = await official().finally(() => registry.listen());
  expect(stderr).toContain(`--official cannot pull ${source}, so no test has run. Use a machine`);
  expect([code, existsSync(record)]).toEqual([1, false]);
});

it("runs the system on the image that it has pulled, and records its digest", async () => {
  await pushStandIn();
  const outcome = await official();
  if (outcome.code !== 0) throw new Error(outcome.stderr);
  const manifest = await fetch(`http://${registry.host}/v2/${image.replace(":", "/manifests/")}`, {
    headers: {
      accept:
        "application/vnd.docker.distribution.manifest.v2+json, application/vnd.oci.image.manifest.v1+json",
    },
  });
  const known = expect.stringMatching(/\d/) as unknown;
  expect(JSON.parse(readFileSync(record, "utf8"))).toMatchObject({
    images: [{ source, digest: manifest.headers.get("docker-content-digest") }],
    processor: known,
    kernel: known,
    docker: known,
    results: { zookeeper: { passed: 1, failed: 0 } },
  });
});
