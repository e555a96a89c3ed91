/**
 * Each mistake gets an error that names the thing, the value and the way out. The next apply
 * continues from the state that it leaves.
 */
import { createServer } from "node:net";
import { once } from "node:events";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { run } from "../../../scripts/command";
import { expectDone } from "../terraform-project";
import { place, project, setResources } from "./node";

const takenPort = 31987;

/** Writes these resources beside the cluster and its good node. */
function write(
  nodes: Record<string, unknown>,
  services: Record<string, unknown>,
  clusters: Record<string, unknown> = {},
): void {
  setResources("bad input", {
    covey_cluster: clusters,
    covey_node: nodes,
    covey_service: services,
  });
}

/** Another node on this machine. */
function node(name: string, more: Record<string, unknown>): Record<string, unknown> {
  return place.node({ name, data_dir: `${place.dataDir}-${name}`, ...more });
}

/** The cluster's access key, but with a wrong token. */
function forgedKey(): string {
  const access = String(project.attributes("covey_cluster", "c")?.["access_key"]);
  const [prefix = "", body = ""] = access.split(".");
  const key = JSON.parse(Buffer.from(body, "base64url").toString()) as Record<string, unknown>;
  const forged = Buffer.from(JSON.stringify({ ...key, token: "0".repeat(43) }));
  return `${prefix}.${forged.toString("base64url")}`;
}

const good = {
  fat: place.service({ name: "fat" }),
  nowhere: place.service({ name: "nowhere" }),
  squeezed: place.service({ name: "squeezed" }),
  stranger: place.service({ name: "stranger" }),
};

describe("bad input", () => {
  beforeAll(async () => {
    write({}, {});
    expectDone(await project.apply());
  });
  afterAll(() => write({}, {}));

  it("a plan refuses clusters with a wrong number of voters, or with two at one address", async () => {
    const cluster = (name: string, ...addresses: string[]): Record<string, unknown> => ({
      name,
      voters: Object.fromEntries(addresses.map((address, index) => [`n${index + 1}`, address])),
    });
    const clusters = {
      none: cluster("none"),
      two: cluster("two", "127.78.9.1", "127.78.9.2"),
      same: cluster("same", "127.78.9.1", "127.78.9.7", "127.78.9.7"),
    };
    write({}, {}, clusters);
    const planned = await project.plan();
    expect(planned.code).toBe(1);
    expect(planned.text).toMatch(/0 voters/);
    expect(planned.text).toMatch(/2 voters/);
    expect(planned.text).toMatch(/1, 3, 5 or 7/);
    expect(planned.text).toMatch(/127\.78\.9\.7/);
  });

  it("a plan refuses a node at the address of another, and warns of a service for which no node has room", async () => {
    const nodes = { n2: node("n2", { address: place.address }) };
    write(nodes, { fat: { ...good.fat, memory_mib: 900_000 } });
    const { code, text } = await project.plan();
    expect(code).toBe(1);
    expect(text).toContain(`Node 'n2' has address ${place.address}, which belongs to voter 'n1'`);
    expect(text).toMatch(/Service 'fat' does not fit into cluster .* as it is now/);
    expect(text).toMatch(/n1: needs 900000 MiB of memory/);
  });

  it("an apply refuses each bad node and service with its reason; the next one makes good ones from the same state", async () => {
    const docker_socket = "/nonexistent/docker.sock";
    const ports = [{ name: "http", container_port: 80, host_port: takenPort }];
    const squatter = createServer().listen(takenPort, place.address);
    await once(squatter, "listening");
    try {
      write(
        { n2: node("n2", { address: "10.78.32.1", docker_socket }) },
        {
          fat: { ...good.fat, memory_mib: 900_000 },
          nowhere: { ...good.nowhere, image: "covey-no-such-image:7" },
          squeezed: { ...good.squeezed, ports },
          stranger: { ...good.stranger, cluster: forgedKey() },
        },
      );
      const refused = await project.apply();
      expect(refused.code).toBe(1);
      for (const word of [
        /\/nonexistent\/docker\.sock/,
        /n1: needs 900000 MiB/,
        /covey-no-such-image:7/,
        /31987/,
        /token/i,
      ])
        expect(refused.text).toMatch(word);
    } finally {
      squatter.close();
    }
    write({}, good);
    expectDone(await project.apply());
    for (const name of Object.keys(good))
      expect(project.attributes("covey_service", name)).toMatchObject({ healthy: 1 });
  });

  it("an agent refuses a configuration with an unknown key, naming it and what may have been meant", async () => {
    const file = join(place.dataDir, "agent.json");
    const config = JSON.parse(readFileSync(file, "utf8")) as Record<string, unknown>;
    const wrong = join(project.dir, "agent.json");
    writeFileSync(wrong, JSON.stringify({ ...config, datacentre: "dc9" }), { mode: 0o600 });
    const refusal = run(process.execPath, ["agent/dist/covey.js", "agent", "--config", wrong]);
    await expect(refusal).rejects.toThrow(/datacentre.*datacenter/s);
  });
});
