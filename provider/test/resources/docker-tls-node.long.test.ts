/** A node in a container of an engine that is reached over TCP with TLS. */
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describeWith, dockerProbe } from "../../../agent/test/needs";
import { makeAuthority } from "../../src/connection";
import { useNodeImage } from "../connection/node-image";
import { TlsEngine } from "../connection/tls-engine";
import { clusterName, Driver, joinKey } from "./driver";
import type { Model, Outcome } from "./driver";
import { writeFakeBundle } from "./fake-agent";

jest.setTimeout(300_000);

const address = "10.214.15.11";

describeWith("docker", dockerProbe, "a node in a container of an engine over TCP with TLS", () => {
  const image = useNodeImage();
  const directory = mkdtempSync(join(tmpdir(), "covey-docker-tls-"));
  let engine: TlsEngine;
  let over: Driver;
  let node: Outcome | undefined;

  beforeAll(async () => {
    engine = await TlsEngine.start([image()]);
    const bundle = writeFakeBundle(join(directory, "covey.js"));
    over = new Driver("covey_node", { bundle, dockerCertPath: engine.certificates });
  }, 240_000);

  afterAll(async () => {
    if (node?.state) await over.destroy(node);
    await engine.stop();
    rmSync(directory, { recursive: true, force: true });
  }, 120_000);

  function config(more: Model = {}): Model {
    const { address: host, certificates } = engine;
    const files = {
      ca_file: `${certificates}/ca.pem`,
      cert_file: `${certificates}/cert.pem`,
      key_file: `${certificates}/key.pem`,
    };
    const docker = { host, image: image(), cpus: 1, memory_mib: 512, ...files, ...more };
    return { name: "n1", cluster: joinKey({ n1: address }), docker };
  }

  function containers(): Promise<string> {
    return engine.docker("ps", "--format", "{{.Names}}");
  }

  test("is made, by certificates in files or in the configuration, and the next plan is empty", async () => {
    node = await over.apply(config());
    expect(node.error).toBe("");
    expect(node.state).toMatchObject({ id: `${clusterName}/n1`, status: "alive" });
    expect(await containers()).toBe(`covey-${clusterName}-n1\n`);
    expect(await over.isSettled(config(), await over.read(node))).toBe(true);

    const text = (name: string): string => readFileSync(join(engine.certificates, name), "utf8");
    const spelledOut = config({
      ca: text("ca.pem"),
      cert: text("cert.pem"),
      key: text("key.pem"),
      ca_file: null,
      cert_file: null,
      key_file: null,
    });
    node = await over.apply(spelledOut, node);
    expect(node.error).toBe("");
    expect(await over.isSettled(spelledOut, await over.read(node))).toBe(true);
  });

  test("is not made at an engine of another authority, nor without a certificate", async () => {
    const { certificate } = await makeAuthority("another", new Date());
    const n2 = (more: Model): Model => ({ ...config(more), name: "n2", address: "10.214.15.12" });
    const other = await over.apply(n2({ ca: certificate, ca_file: null }));
    expect(other.error).toMatch(/Docker at tcp:\/\/127.0.0.1:\d+: .*certificate/);
    const nobody = await over.apply(n2({ cert_file: null, key_file: null }));
    expect(nobody.error).toMatch(/Docker at tcp:\/\/127.0.0.1:\d+: /);
    expect(await containers()).toBe(`covey-${clusterName}-n1\n`);
  });

  test("is imported by its engine and its name, the certificates being those of DOCKER_CERT_PATH", async () => {
    const found = await over.import(`docker+${engine.address}/${clusterName}/n1`);
    expect(found.error).toBe("");
    expect(found.state).toMatchObject({ id: `${clusterName}/n1`, address, status: "alive" });
    expect(found.state?.["docker"]).toMatchObject(config()["docker"] as Model);
    const settled = await over.apply(config(), found);
    expect(settled.error).toBe("");
    expect(await over.isSettled(config(), await over.read(settled))).toBe(true);
  });

  test("goes with its container and its network", async () => {
    if (!node) throw new Error("there is none");
    expect((await over.destroy(node)).error).toBe("");
    node = undefined;
    expect(await containers()).toBe("");
    expect(await engine.docker("network", "ls", "--format", "{{.Name}}")).not.toContain("covey");
  });
});
