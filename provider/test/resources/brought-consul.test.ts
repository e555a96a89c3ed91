/**
 * The Consul of nodes whose machine has none, or one that is too old: over SSH, and in a container.
 */
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { tmpdir, userInfo } from "node:os";
import { join } from "node:path";
import { describeWith, dockerProbe } from "../../../agent/test/needs";
import { ConsulSupply, Machines } from "../../src/connection";
import type { Source } from "../../src/connection/supply/source";
import type { ProviderData } from "../../src/resources";
import { decodeJoinKey, encodeJoinKey } from "../../src/resources/keys/join-key";
import { run } from "../../../scripts/command";
import { useNodeImage } from "../connection/node-image";
import { sshdProbe, SshKeys, SshServer } from "../connection/ssh-server";
import { untouched } from "../connection/untouched";
import { clusterName, Driver, joinKey } from "./driver";
import type { Model } from "./driver";
import { writeFakeBundle } from "./fake-agent";

jest.setTimeout(180_000);

const sourceOf = (version: string): Source => ({
  name: "a test's Consul",
  version,
  fetch: ({ folder }) => {
    const fetched = join(folder, "consul");
    writeFileSync(fetched, `#!/bin/sh\necho Consul v${version}\n`);
    return Promise.resolve({ program: fetched, from: "nowhere" });
  },
});

describeWith(
  "sshd and docker",
  () => sshdProbe() ?? dockerProbe(),
  "a managed Consul",
  () => {
    const directory = mkdtempSync(join(tmpdir(), "covey-ssh-consul-"));
    const cacheHome = process.env["XDG_CACHE_HOME"];
    const machines = new Machines();
    const told: string[] = [];
    const image = useNodeImage();
    let keys: SshKeys;
    let server: SshServer;

    beforeAll(async () => {
      program("there/consul", "echo Consul v1.7.1");
      program("here/covey/bin/consul", "echo Consul v1.16.2");
      process.env["XDG_CACHE_HOME"] = join(directory, "here");
      keys = new SshKeys();
      const environment = [`PATH=${join(directory, "there")}:/usr/sbin:/usr/bin:/sbin:/bin`];
      server = await SshServer.start(keys, { environment });
    });
    afterAll(async () => {
      if (cacheHome === undefined) delete process.env["XDG_CACHE_HOME"];
      else process.env["XDG_CACHE_HOME"] = cacheHome;
      await machines.close();
      await server.stop();
      keys.remove();
      rmSync(directory, { recursive: true, force: true });
    });

    function program(name: string, line: string): string {
      const path = join(directory, name);
      mkdirSync(join(path, ".."), { recursive: true });
      writeFileSync(path, `#!/bin/sh\n${line}\n`, { mode: 0o755 });
      return path;
    }

    function managed(address: string): Model {
      const key = decodeJoinKey(joinKey({ n1: address }));
      return { name: "n1", cluster: encodeJoinKey({ ...key, consul: { mode: "managed" } }) };
    }

    function config(more: Model = {}): Model {
      return {
        ...managed("127.77.9.1"),
        data_dir: join(directory, "n1"),
        runtime: program("runtime", `exec '${process.execPath}' "$@"`),
        ...untouched,
        ssh: {
          host: "127.0.0.1",
          port: server.port,
          user: userInfo().username,
          private_key_file: keys.user,
          host_key: keys.publicKey(keys.host),
        },
        timeouts: { create: "30s", update: "30s", delete: "30s" },
        ...more,
      };
    }

    const binaryIn = (text: string): string =>
      (JSON.parse(text) as { consul: { binary: string } }).consul.binary;
    const binary = (): string => binaryIn(readFileSync(join(directory, "n1/agent.json"), "utf8"));
    const brought = (): string[] =>
      readdirSync(join(directory, "n1")).filter((name) => name.startsWith("consul-"));
    const sent = (): number => told.filter((line) => line.includes("copying the Consul")).length;

    function driver(over: Partial<ProviderData> = {}): Driver {
      const bundle = writeFakeBundle(join(directory, "covey.js"));
      return new Driver("covey_node", { bundle, machines, ...over }, (line) => told.push(line));
    }

    test("is copied once to a machine that has no suitable one, and is removed with the node", async () => {
      const over = driver();
      const node = await over.apply(config());
      expect(node.error).toBe("");
      expect(brought()).toEqual([expect.stringMatching(/^consul-[0-9a-f]{64}$/)]);
      expect(binary()).toBe(join(directory, "n1", brought()[0] ?? ""));
      expect(sent()).toBe(1);

      const racked = await over.apply(config({ attributes: { rack: "r1" } }), node);
      expect(racked.error).toBe("");
      expect(sent()).toBe(1);

      const own = program("own", "echo Consul v1.9.0");
      const named = await over.apply(config({ consul_binary: own }), racked);
      expect(named.error).toBe("");
      expect(binary()).toBe(own);
      expect(brought()).toEqual([]);

      expect((await over.destroy(named)).error).toBe("");
      expect(existsSync(join(directory, "n1"))).toBe(false);
    });

    test("is downloaded if no machine has one, with a warning", async () => {
      const { PATH: path, XDG_CACHE_HOME: cache } = process.env;
      process.env["XDG_CACHE_HOME"] = join(directory, "empty");
      process.env["PATH"] = (path ?? "")
        .split(":")
        .filter((folder) => !existsSync(join(folder, "consul")))
        .join(":");
      const over = driver({ consulSupply: new ConsulSupply([sourceOf("1.22.7")]) });
      try {
        const node = await over.apply(config());
        expect(node.error).toBe("");
        expect(binary()).toBe(join(directory, "n1", brought()[0] ?? ""));
        expect(node.warnings).toContainEqual(
          expect.objectContaining({
            summary: "Consul was downloaded for the nodes",
            detail: expect.stringMatching(/^a test's Consul was downloaded from nowhere/) as string,
          }),
        );
        expect((await over.destroy(node)).error).toBe("");

        rmSync(join(directory, "empty"), { recursive: true });
        const { error } = await driver().apply(config());
        expect(error).toMatch(/there is no Consul from 1\.8 .* Downloading it failed/);
      } finally {
        process.env["PATH"] = path;
        process.env["XDG_CACHE_HOME"] = cache;
      }
    });

    test("is the running cluster's version for a node that joins, whatever this machine has", async () => {
      const over = driver({
        bundle: writeFakeBundle(join(directory, "old.js"), { consulVersion: "1.8.7" }),
        consulSupply: new ConsulSupply([sourceOf("1.22.7"), sourceOf("1.8.7")]),
      });
      const voter = await over.apply(config());
      const data_dir = join(directory, "n2");
      const joined = await over.apply(config({ name: "n2", address: "127.77.9.2", data_dir }));
      try {
        expect([voter.error, joined.error]).toEqual(["", ""]);
        const path = binaryIn(readFileSync(join(data_dir, "agent.json"), "utf8"));
        expect(await run(path, ["version"])).toMatch(/^Consul v1\.8\.7/);
      } finally {
        await over.destroy(joined);
        await over.destroy(voter);
      }
    });

    test("is brought to a container in the same way", async () => {
      const over = driver();
      const node = await over.apply({ ...managed("10.214.18.11"), docker: { image: image() } });
      try {
        expect(node.error).toBe("");
        const inside = ["exec", `covey-${clusterName}-n1`];
        const data = String(node.state?.["data_dir"]);
        const path = binaryIn(await run("docker", [...inside, "cat", `${data}/agent.json`]));
        expect(path).toMatch(/\/consul-[0-9a-f]{64}$/);
        expect(await run("docker", [...inside, path, "version"])).toMatch(/^Consul v1\./);
      } finally {
        await over.destroy(node);
      }
    });
  },
);
