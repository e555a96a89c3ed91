import { createHash } from "node:crypto";
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { hostname, tmpdir } from "node:os";
import { join } from "node:path";
import { buffer } from "node:stream/consumers";
import { ZipFile } from "yazl";
import { ConsulSupply, worksWith } from "./consul-supply";
import { consulRelease, hashicorpRelease } from "./hashicorp-release";
import type { Release } from "./hashicorp-release";
import type { Source } from "./source";

const x64 = { os: "linux", arch: "x64" };
const arm64 = { os: "linux", arch: "arm64" };

const root = mkdtempSync(join(tmpdir(), "covey-supply-"));
const cache = join(root, "covey");
const wanted = { prefix: join(cache, "bin/consul") };
const target = `${wanted.prefix}-1.99.0`;
const told: string[] = [];
const operation = { info: (line: string) => void told.push(line) };

/** Files of HashiCorp's form below `/consul`, by path; each question for one is counted. */
const files = new Map<string, Buffer>();
const asked: string[] = [];
/** How many of the next answers break off. */
let cuts = 0;
const server = createServer(({ url = "" }, answer) => {
  asked.push(url);
  const file = files.get(url);
  if (cuts-- > 0) return void answer.writeHead(200).write("half", () => answer.destroy());
  answer.writeHead(file ? 200 : 404).end(file);
});
let mirror = "";
let release: Release;

beforeAll(async () => {
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  mirror = `http://127.0.0.1:${(server.address() as AddressInfo).port}/consul`;
  const sums: Record<string, string> = {};
  for (const arch of ["amd64", "arm64"]) {
    const zip = new ZipFile();
    zip.addBuffer(Buffer.from("terms"), "LICENSE.txt");
    zip.addBuffer(Buffer.from(`#!/bin/sh\necho Consul v1.99.0 for ${arch}\n`), "consul");
    zip.end({ forceZip64Format: false, comment: "made for a test" });
    const bytes = await buffer(zip.outputStream);
    files.set(`/consul/1.99.0/consul_1.99.0_linux_${arch}.zip`, bytes);
    sums[arch] = createHash("sha256").update(bytes).digest("hex");
  }
  release = { version: "1.99.0", sums };
});
beforeEach(() => {
  rmSync(cache, { recursive: true, force: true });
  asked.length = told.length = cuts = 0;
});
afterAll(async () => {
  rmSync(root, { recursive: true, force: true });
  server.closeAllConnections();
  await new Promise((resolve) => server.close(resolve));
});

const second: Source = {
  name: "Debian's Consul",
  version: "1.8.7",
  fetch({ folder }) {
    const program = join(folder, "program");
    writeFileSync(program, "");
    return Promise.resolve({ program, from: "a mirror" });
  },
};

/** The files that a fetch has left beside the program. */
const remains = (): string[] => readdirSync(cache).filter((name) => name !== "bin");

test("ten nodes that ask at once get one download, and one of them tells of it", async () => {
  const supply = new ConsulSupply([hashicorpRelease(mirror, release)]);
  const all = await Promise.all(
    Array.from({ length: 10 }, () => supply.fetch(x64, wanted, operation)),
  );
  expect(asked).toEqual(["/consul/1.99.0/consul_1.99.0_linux_amd64.zip"]);
  expect(all.map(({ path }) => path)).toEqual(Array(10).fill(target));
  expect(all.flatMap(({ news }) => news ?? [])).toEqual([
    `HashiCorp's Consul 1.99.0 was downloaded from ${mirror}/1.99.0/consul_1.99.0_linux_amd64.zip and verified. It is kept in ${target}, where the next deploy finds it.`,
  ]);
  expect(readFileSync(target, "utf8")).toContain("for amd64");
  expect(statSync(target).mode & 0o777).toBe(0o755);
  expect(remains()).toEqual([]);
});

test("a later node gets the same, and another where somebody emptied the cache", async () => {
  const supply = new ConsulSupply([hashicorpRelease(mirror, release)]);
  await supply.fetch(x64, wanted, operation);
  expect(await supply.fetch(x64, wanted, operation)).toEqual({ path: target });
  expect(asked).toHaveLength(1);
  rmSync(target);
  await Promise.all([1, 2, 3].map(() => supply.fetch(x64, wanted, operation)));
  expect(existsSync(target)).toBe(true);
  expect(asked).toHaveLength(2);
});

test("nodes of two kinds get one each", async () => {
  const supply = new ConsulSupply([hashicorpRelease(`${mirror}/`, release)]);
  const other = { prefix: `${wanted.prefix}-linux-arm64` };
  await Promise.all([supply.fetch(x64, wanted, operation), supply.fetch(arm64, other, operation)]);
  expect(readFileSync(target, "utf8")).toContain("for amd64");
  expect(readFileSync(`${other.prefix}-1.99.0`, "utf8")).toContain("for arm64");
});

test("a mirror's file is used only where it is what HashiCorp published", async () => {
  const name = `/consul/${consulRelease.version}/consul_${consulRelease.version}_linux_amd64.zip`;
  files.set(name, files.get("/consul/1.99.0/consul_1.99.0_linux_amd64.zip") ?? Buffer.alloc(0));
  const supply = new ConsulSupply([hashicorpRelease(mirror)]);
  await expect(supply.fetch(x64, wanted, operation)).rejects.toThrow(
    /_linux_amd64\.zip was rejected, because it is not the file that HashiCorp published: its SHA-256 is [0-9a-f]{64}, not fe25cecd/,
  );
  expect(existsSync(`${wanted.prefix}-${consulRelease.version}`)).toBe(false);
  expect(remains()).toEqual([]);
});

test("where one fitting source fails the next is asked, and who deploys is told why", async () => {
  const near = { ...second, version: "1.98.0" };
  const supply = new ConsulSupply([hashicorpRelease(`${mirror}/none`, release), near]);
  const { news } = await supply.fetch(x64, { ...wanted, like: "1.99.0" }, operation);
  expect(news).toMatch(
    /^Debian's Consul was downloaded from a mirror and verified\..* Other sources failed before: HashiCorp's Consul 1\.99\.0: http:.*: it answered 404\.$/,
  );
});

describe("over several deploys", () => {
  const deploy = (from: string, like?: string, pin = release) =>
    new ConsulSupply([hashicorpRelease(from, pin), second]).fetch(
      x64,
      { ...wanted, like },
      operation,
    );
  const fallback = `${wanted.prefix}-1.8.7`;

  test("one network fault does not lead to the next source", async () => {
    cuts = 1;
    expect((await deploy(mirror)).path).toBe(target);
  });

  test("a new cluster gets the pin or nothing, also if the cache has an old Consul", async () => {
    await expect(deploy(`${mirror}/none`)).rejects.toThrow(/404$/);
    await deploy(mirror, "1.8.7");
    await expect(deploy(`${mirror}/none`)).rejects.toThrow(/404$/);
    expect((await deploy(mirror)).path).toBe(target);
    expect(await deploy(`${mirror}/none`)).toEqual({ path: target });
  });

  test("a new pin is downloaded although an older one is in the cache", async () => {
    await deploy(mirror);
    const zip = files.get("/consul/1.99.0/consul_1.99.0_linux_amd64.zip");
    files.set("/consul/2.0.0/consul_2.0.0_linux_amd64.zip", zip!);
    const { path } = await deploy(mirror, undefined, { ...release, version: "2.0.0" });
    expect(path).toBe(`${wanted.prefix}-2.0.0`);
  });

  test("a running cluster gets a version that works with its own, or nothing", async () => {
    expect((await deploy(mirror, "1.8.7")).path).toBe(fallback);
    await expect(deploy(`${mirror}/none`, "1.99.3")).rejects.toThrow(/404$/);
    await expect(deploy(mirror, "1.16.2")).rejects.toThrow("no source has that version");
    expect((await deploy(mirror, "1.99.3")).path).toBe(target);
  });
});

test.each([
  ["1.22.7", "2.0.4", true],
  ["1.20.1+ent", "1.22.7", true],
  ["1.19.2", "1.22.7", false],
  ["1.8.7", "2.8.0", false],
])("Consul %s works with %s: %s", (one, other, works) => {
  expect(worksWith(one, other)).toBe(works);
});

test("a failure names all that was tried, and stands for all nodes of the deploy", async () => {
  const sources = ["none", "nothing"].map((path) => hashicorpRelease(`${mirror}/${path}`, release));
  const supply = new ConsulSupply(sources);
  const failed = {
    name: "NotFetched",
    message: expect.stringMatching(/none\/.*404; .*nothing\/.*404$/) as string,
  };
  const joining = { ...wanted, like: release.version };
  await expect(supply.fetch(x64, joining, operation)).rejects.toMatchObject(failed);
  await expect(supply.fetch(x64, joining, operation)).rejects.toMatchObject(failed);
  expect(asked).toHaveLength(2);
});

test.each([
  [x64, "ftp://mirror/consul", "COVEY_CONSUL_MIRROR is not an http or https URL"],
  [{ os: "linux", arch: "s390x" }, undefined, "there is no release for linux/s390x"],
  [{ os: "darwin", arch: "arm64" }, undefined, "there is no release for darwin/arm64"],
])("for %j at %s nothing is asked", async (platform, from, message) => {
  const supply = new ConsulSupply([hashicorpRelease(from, release)]);
  await expect(supply.fetch(platform, wanted, operation)).rejects.toThrow(message);
});

describe("a fetch that does not come to its end", () => {
  const slow = (begun: (folder: string) => void): Source => ({
    name: "a slow source",
    version: "1.99.0",
    fetch: ({ folder, signal }) =>
      new Promise((_, reject) => {
        writeFileSync(join(folder, "consul.zip"), "half");
        signal.addEventListener("abort", () => {
          reject(new Error("aborted"));
        });
        begun(folder);
      }),
  });

  test("leaves nothing where it is interrupted, asks no other source, and can be begun anew", async () => {
    const interrupt = new AbortController();
    const sources = [
      slow(() => {
        interrupt.abort(new Error("interrupted"));
      }),
      hashicorpRelease(mirror, release),
    ];
    const supply = new ConsulSupply(sources);
    const interrupted = { ...operation, signal: interrupt.signal };
    await expect(supply.fetch(x64, wanted, interrupted)).rejects.toThrow(/^interrupted$/);
    expect(asked).toEqual([]);
    expect(remains()).toEqual([]);
    expect(existsSync(target)).toBe(false);
  });

  test("leaves nothing that the next takes for whole where it is killed, and the next removes it", async () => {
    // No process has this number.
    const killed = `fetching-${hostname()}-4194305-abc`;
    const others = `fetching-elsewhere-4194305-abc`;
    for (const name of [killed, others]) mkdirSync(join(cache, name), { recursive: true });
    await new ConsulSupply([hashicorpRelease(mirror, release)]).fetch(x64, wanted, operation);
    expect(remains()).toEqual([others]);
  });
});
