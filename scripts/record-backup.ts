/**
 * Records a backup that a real cluster of a release makes of itself: `tsx scripts/record-backup.ts
 * [VERSION]`, by default of the last release. It needs the same programs as the end-to-end tests.
 */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { httpsExchange } from "../agent/src/client/index";
import { everyOptionOf, principals, roles } from "../agent/test/stored/every-option";
import { LocalAgents } from "./lab/local-agents";
import { repository } from "./paths";
import { lastRelease, releasedVersion, releasedVersions } from "./released";

async function main(asked: string = lastRelease): Promise<void> {
  const release = releasedVersions.find((one) => one === asked);
  if (!release)
    throw new Error(`'${asked}' is no release: name one of ${releasedVersions.join(", ")}`);
  const options = { title: "recorded", net: "127.88.61", count: 1, apiTimeoutMs: 30_000 };
  const cluster = new LocalAgents(options);
  try {
    await cluster.startAll((await releasedVersion(release)).agent);
    await postApp(cluster);
    const { bytes, data } = await cluster.withClient(async (client) => {
      const { jobs, services } = everyOptionOf(release);
      for (const role of roles) await client.putRole(role);
      for (const principal of principals) await client.putPrincipal(principal);
      for (const job of jobs) await client.putJob(job);
      for (const service of services) await client.putService(service);
      return client.downloadBackup({ file: (await client.backUp()).id, offset: 0 });
    });
    const backup = Buffer.from(data, "base64");
    if (backup.length !== bytes) throw new Error("the backup has more than one piece");
    const file = join(repository, `agent/test/stored/${release}-cluster.backup`);
    writeFileSync(file, backup);
    process.stdout.write(`${file}\n`);
  } finally {
    await cluster.close();
  }
}

/** An app of Marathon's API with a `user`, which releases have stored in different ways. */
async function postApp(cluster: LocalAgents): Promise<void> {
  const container = { type: "DOCKER", docker: { image: "team/tool:3" } };
  const exchange = httpsExchange(cluster.ca);
  try {
    const answer = await exchange.send({
      method: "POST",
      url: new URL("/v2/apps", cluster.apiOf("n1")),
      headers: { authorization: `Bearer ${cluster.token}`, "content-type": "application/json" },
      body: JSON.stringify({ id: "/posted", instances: 0, user: "deploy", container }),
      signal: AbortSignal.timeout(20_000),
    });
    const said = await text(answer.body);
    if (answer.status !== 201) throw new Error(`${answer.status} ${said}`);
  } finally {
    exchange.close();
  }
}

void main(process.argv[2]);
