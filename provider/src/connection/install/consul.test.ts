import type { Connection } from "../connection";
import { findConsul } from "./consul";
import type { ConsulSearch } from "./consul";
import { nodePaths } from "./node-paths";
import { NotFetched } from "../supply/consul-supply";

const hash = "a".repeat(64);
const directory = "/var/lib/covey/prod/n1";
const far = "ssh root@10.0.0.5";

const x64 = { os: "linux", arch: "x64" };
const arm64 = { os: "linux", arch: "arm64" };

/** A machine with these programs; each says its version. */
function machine(
  description: string,
  programs: Readonly<Record<string, string>>,
  platform = x64,
): Connection {
  const has: Partial<Connection> = {
    description,
    findProgram: (name) =>
      Promise.resolve(Object.keys(programs).find((path) => path === `/usr/bin/${name}`)),
    isExecutable: (path) => Promise.resolve(path in programs),
    cacheDirectory: () => Promise.resolve("/root/.cache"),
    platform: () => Promise.resolve(platform),
    list: () =>
      Promise.resolve(
        Object.keys(programs).flatMap((path) => path.split(`${directory}/`)[1] ?? []),
      ),
    run: (path) => Promise.resolve({ code: 0, stdout: programs[path] ?? "", stderr: "" }),
  };
  return has as Connection;
}

function find(
  there: Readonly<Record<string, string>>,
  here: Readonly<Record<string, string>>,
  configured?: string,
  {
    platform = x64,
    fetch = noSource,
    running,
  }: { platform?: typeof x64; fetch?: ConsulSearch["fetch"]; running?: string } = {},
): ReturnType<typeof findConsul> {
  return findConsul({
    connection: machine(far, there, platform),
    here: machine("this machine", here),
    paths: nodePaths(directory),
    configured,
    hashOf: () => Promise.resolve(hash),
    fetch,
    runningVersion: () => Promise.resolve(running),
  });
}

const noSource: ConsulSearch["fetch"] = () =>
  Promise.reject(new NotFetched("HashiCorp's Consul 1.22.7: no data for 10 s"));

const good = "Consul v1.16.2\nRevision 0";
const brought = `${directory}/consul-${hash}`;

test("a machine's own Consul is taken, by PATH or from the cache", async () => {
  const own = { "/usr/bin/consul": good, "/root/.cache/covey/bin/consul": good };
  expect(await find(own, own)).toEqual({ path: "/usr/bin/consul", brought: undefined });
  const cached = { "/usr/bin/consul": "Consul v1.7.1", "/root/.cache/covey/bin/consul": good };
  expect((await find(cached, own)).path).toBe("/root/.cache/covey/bin/consul");
});

test.each([
  ["has none", {}],
  ["has one that is too old", { "/usr/bin/consul": "Consul v1.7.1" }],
  ["has another program of that name", { "/usr/bin/consul": "diplomat 3" }],
])("a machine that %s gets the one from here", async (_, there) => {
  expect(await find(there, { "/usr/bin/consul": good })).toEqual({
    path: brought,
    brought: { path: "/usr/bin/consul", hash, platform: { os: "linux", arch: "x64" } },
  });
});

test("consul_binary names a program there, or else one from here, which may be for another platform", async () => {
  const named = { "/opt/consul": good };
  expect(await find(named, named, "/opt/consul")).toMatchObject({ path: "/opt/consul" });
  expect(await find({ "/usr/bin/consul": good }, named, "/opt/consul")).toEqual({
    path: brought,
    brought: { path: "/opt/consul", hash, platform: undefined },
  });
});

test("where there is none here any more, the one that was brought is kept", async () => {
  expect(await find({ [brought]: good }, {})).toEqual({ path: brought, brought: undefined });
});

test.each(["1.8.7", "1.22.7"])(
  "a node keeps the %s that was brought, whatever else there is",
  async (version) => {
    const other = `${directory}/consul-${"b".repeat(64)}`;
    const own = { "/usr/bin/consul": good };
    expect(await find({ ...own, [other]: `Consul v${version}` }, own)).toEqual({ path: other });
  },
);

describe("a node that joins a running cluster", () => {
  const here = { "/usr/bin/consul": good, "/opt/consul": "Consul v1.8.7" };

  test.each([
    ["1.18.0", "/usr/bin/consul"],
    ["2.0.4", "/root/.cache/covey/bin/consul-2.0.4"],
    ["1.8.7", "/root/.cache/covey/bin/consul-1.8.7"],
  ])("with Consul %s gets %s", async (running, path) => {
    const fetch: ConsulSearch["fetch"] = (_, { prefix, like = "" }) =>
      Promise.resolve({ path: `${prefix}-${like}`, news: undefined });
    expect((await find({}, here, undefined, { fetch, running })).brought?.path).toBe(path);
  });

  test("is refused rather than given a distant version, until consul_binary names one", async () => {
    await expect(find({}, here, undefined, { running: "1.8.7" })).rejects.toThrow(
      /cluster runs Consul 1\.8\.7.*set consul_binary of this node to the path of a Consul 1\.8\.7/,
    );
    expect((await find({}, here, "/opt/consul", { running: "1.8.7" })).path).toBe(brought);
  });
});

test("where neither machine has one it is fetched for the node's kind, and brought", async () => {
  const asked: unknown[] = [];
  const fetch: ConsulSearch["fetch"] = (platform, { prefix: path }) => {
    asked.push(platform);
    return Promise.resolve({ path, news: "fetched" });
  };
  const path = "/root/.cache/covey/bin/consul";
  expect(await find({}, { "/usr/bin/consul": "Consul v1.7.1" }, undefined, { fetch })).toEqual({
    path: brought,
    brought: { path, hash, platform: x64 },
    news: "fetched",
  });
  // The one here is for another processor.
  const here = { "/usr/bin/consul": good };
  const found = await find({}, here, undefined, { fetch, platform: arm64 });
  expect(found.brought).toEqual({ path: `${path}-linux-arm64`, hash, platform: arm64 });
  expect(asked).toEqual([x64, arm64]);
});

test("one that was fetched for another kind of machine before is taken again", async () => {
  const path = "/root/.cache/covey/bin/consul-linux-arm64";
  const here = { "/usr/bin/consul": good, [path]: "" };
  const found = await find({}, here, undefined, { platform: arm64 });
  expect(found.brought).toEqual({ path, hash, platform: arm64 });
});

test("an interrupted fetch is no missing Consul", async () => {
  const fetch = (): Promise<never> => Promise.reject(new Error("interrupted"));
  await expect(find({}, {}, undefined, { fetch })).rejects.toThrow(/^interrupted$/);
});

test("none on either machine is an error that names the ways out", async () => {
  await expect(find({}, {})).rejects.toThrow(
    /no Consul .* on ssh root@10\.0\.0\.5, nor on the machine Terraform runs on: .*Install it on either, set consul_binary .* mode = "external"/,
  );
  await expect(find({}, {})).rejects.toThrow(
    /Downloading it failed, too \(HashiCorp's Consul 1\.22\.7: no data for 10 s\).* set COVEY_CONSUL_MIRROR to a mirror/,
  );
  await expect(find({}, {}, "/opt/consul")).rejects.toThrow(
    /^\/opt\/consul is not an executable program on ssh root@10\.0\.0\.5, nor on the machine Terraform runs on/,
  );
});
