/**
 * Records what real agents of the last released version store when every option is used: `tsx
 * scripts/record-stored.ts`. It needs the same programs as the end-to-end tests, and an
 * `every-option.ts` with exactly that version's options. It takes the list of known parts from the
 * sources, so run it before anything is added after a release.
 */
import { execFileSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { consulBinary } from "../agent/test/consul/consul-binary";
import { MesosClient } from "../agent/test/benches/mesos-client";
import { knownParts } from "../agent/test/samples/known-parts";
import { valuesIn } from "./consul-export";
import { LocalAgents } from "./lab/local-agents";
import { lastRelease, releasedVersion } from "./released";
import { waitFor } from "./wait";
import { operatorCall } from "../test/e2e/operator-call";
import { everyOptionOf, principals, roles } from "../agent/test/stored/every-option";

const agentId = (value: string) => ({ agent_id: { value } });
const patience = { deadlineMs: 60_000, everyMs: 200 };

async function main(): Promise<void> {
  const { version, agent } = await releasedVersion(lastRelease);
  const cluster = new LocalAgents({ title: "recorded", net: "127.88.61", count: 4, voters: 1 });
  const watched: MesosClient[] = [];
  try {
    await cluster.startAll(agent);
    const versions = await cluster.withClient(async (client) => {
      for (const role of roles) await client.putRole(role);
      for (const principal of principals) await client.putPrincipal(principal);
      const { jobs, services } = everyOptionOf(version);
      for (const job of jobs) await client.putJob(job);
      for (const service of services) await client.putService(service);
      await client.rotateKeys();
      await client.setVoters(["n1"]);
      const all = await client.services();
      return Object.fromEntries(all.map((one) => [one.spec.name, one.version]));
    });
    await reserve(cluster);
    await planMaintenance(cluster);
    watched.push(await register(cluster));
    // A running agent would attach again without tasks, and be admitted again.
    await cluster.kill("n4");
    await cluster.withClient((client) => client.forget("n4"));
    writeDown(version, await stored(cluster), versions);
  } finally {
    for (const client of watched) client.close();
    await cluster.close();
  }
}

async function reserve(cluster: LocalAgents): Promise<void> {
  const reservations = [{ type: "DYNAMIC", role: "eng", principal: "ann" }];
  const disk = { name: "disk", type: "SCALAR", scalar: { value: 100 }, reservations };
  const persistence = { id: "v1", principal: "ann" };
  const volume = { ...disk, disk: { persistence, volume: { container_path: "data", mode: "RW" } } };
  await operatorCall(cluster, "n1", {
    type: "RESERVE_RESOURCES",
    reserve_resources: { ...agentId("n3"), resources: [disk] },
  });
  await operatorCall(cluster, "n1", {
    type: "CREATE_VOLUMES",
    create_volumes: { ...agentId("n3"), volumes: [volume] },
  });
}

async function planMaintenance(cluster: LocalAgents): Promise<void> {
  const unavailability = { start: { nanoseconds: 4e18 }, duration: { nanoseconds: 36e11 } };
  const windows = [{ machine_ids: [{ hostname: "n2" }, { hostname: "n3" }], unavailability }];
  await operatorCall(cluster, "n1", {
    type: "UPDATE_MAINTENANCE_SCHEDULE",
    update_maintenance_schedule: { schedule: { windows } },
  });
  const machines = [{ hostname: "n2" }];
  await operatorCall(cluster, "n1", { type: "START_MAINTENANCE", start_maintenance: { machines } });
  await operatorCall(cluster, "n1", { type: "DEACTIVATE_AGENT", deactivate_agent: agentId("n3") });
}

/**
 * Also makes the framework kill a task on a node that is unavailable; the kill is stored until the
 * node returns.
 */
async function register(cluster: LocalAgents): Promise<MesosClient> {
  const { ca, token } = cluster;
  const client = new MesosClient({ host: cluster.agent("n1").address, port: 7440, ca, token });
  const { status, text } = await client.subscribe({
    user: "root",
    name: "spark",
    id: { value: "spark" },
    roles: ["eng", "ads"],
    failover_timeout: 3600,
    hostname: "client.example.com",
    webui_url: "http://client.example.com:4040",
    capabilities: [{ type: "MULTI_ROLE" }, { type: "PARTITION_AWARE" }],
    labels: { labels: [{ key: "team", value: "data" }] },
  });
  if (status !== 200) throw new Error(text);
  await waitFor({ what: "to be subscribed", ...patience }, () =>
    Promise.resolve(client.frameworkId === "" ? undefined : true),
  );
  await cluster.kill("n3");
  await waitFor({ what: "n3 to be missed", ...patience }, () =>
    cluster.withClient(async (api) =>
      (await api.nodes()).some((node) => node.name === "n3" && !node.attached) ? true : undefined,
    ),
  );
  await client.call({ type: "KILL", kill: { task_id: { value: "lost" }, ...agentId("n3") } });
  return client;
}

/** The stored values by key, and the copy on the voter's disk. */
async function stored(
  cluster: LocalAgents,
): Promise<{ readonly values: Record<string, unknown>; readonly copy: unknown }> {
  const prefix = `covey/${cluster.cluster}/`;
  const address = `-http-addr=http://${cluster.agent("n1").address}:8500`;
  const env = { ...process.env, CONSUL_HTTP_TOKEN: cluster.consulToken };
  const copyFile = join(cluster.agent("n1").dataDir, "state/desired.json");
  return waitFor({ what: "all to be stored", ...patience }, () => {
    const text = execFileSync(consulBinary(), ["kv", "export", address, prefix], { env });
    const values = valuesIn(text.toString(), prefix);
    const missing = ["electorate", "kills/1", "gone/n4"].find((place) => !(place in values));
    if (missing !== undefined) throw new Error(`no ${missing}`);
    // The second line is the checksum.
    const [copyText = ""] = readFileSync(copyFile, "utf8").split("\n");
    const copy: unknown = JSON.parse(copyText);
    return Promise.resolve(
      JSON.stringify(copy).includes('"kills":{"1"') ? { values, copy } : undefined,
    );
  });
}

function writeDown(
  version: string,
  { values, copy }: Awaited<ReturnType<typeof stored>>,
  versions: Readonly<Record<string, string>>,
): void {
  const file = join(__dirname, `../agent/test/stored/${version}.json`);
  writeFileSync(file, `${JSON.stringify({ versions, values, copy }, undefined, 2)}\n`);
  const parts = JSON.stringify(knownParts(values), undefined, 2);
  writeFileSync(file.replace(/\.json$/, "-parts.json"), `${parts}\n`);
  process.stdout.write(`${file}\n`);
}

void main();
