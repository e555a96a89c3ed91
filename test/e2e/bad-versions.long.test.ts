/** Ten rounds of three kinds of bad versions under load from wrk, and a canary that a person judges. */
import type { ServiceView } from "../../agent/src/contract/index";
import { Wrk } from "../../scripts/bench/worker/wrk";
import { ensureHaproxyImage } from "../../scripts/images/haproxy-image";
import { haproxyImage } from "../../scripts/paths";
import { waitFor } from "../../scripts/wait";
import { OneNode } from "./one-node";
import { expectDone, TerraformProject } from "./terraform-project";

jest.setTimeout(300_000);

const rounds = Number(process.env["COVEY_ROUNDS"] ?? 10);
const place = new OneNode("bad", "127.78.61.1");
const { covey } = place;
const project = new TerraformProject();
const url = `http://${place.address}:8080/`;

/** A server that passes its check and answers all other requests with this status. */
const answering = (status: number): string =>
  `echo 'I answer ${status}'; printf 'global\\n maxconn 200\\n nbthread 1\\nfrontend f\\n mode http\\n timeout client 1m\\n bind :80\\n monitor-uri /up\\n http-request return status ${status}\\n' > /tmp/c; exec haproxy -f /tmp/c`;

function write(script: string, update: object = { canary: 1 }): void {
  const web = place.service({
    image: haproxyImage,
    instances: 3,
    cpus: 0.5,
    memory_mib: 64,
    update,
    command: ["sh", "-c", script],
    health: { http: "/up", port: "http", grace_ms: 1000, interval_ms: 500 },
  });
  const front = {
    name: "front",
    image: haproxyImage,
    cluster: "${covey_cluster.c.access_key}",
    listeners: [{ port: 8080, service: "${covey_service.web.name}" }],
  };
  project.write({
    covey_cluster: { c: place.cluster() },
    covey_node: { n1: place.node({ resources: { cpus: 8, memory_mib: 2048 } }) },
    covey_service: { web },
    covey_load_balancer: { front },
  });
}

/** Resolves when three instances run, all of the current version. */
function whole(): Promise<ServiceView> {
  return waitFor({ what: "web to be whole", deadlineMs: 60_000 }, async () => {
    const all = await covey.json("services");
    return all.find(
      (one) => one.spec.name === "web" && one.phase === "running" && one.running === 3,
    );
  });
}

beforeAll(async () => {
  await ensureHaproxyImage(() => undefined);
  write(answering(200));
  expectDone(await project.init());
  expectDone(await project.apply());
});

afterAll(async () => {
  await project.destroy();
  project.remove();
  place.remove();
});

const kinds = [
  [
    "crashes at its start",
    "echo no configuration; exit 9",
    /exit code 9.* said last: no configuration/,
  ],
  [
    "is never healthy",
    "echo no database; exec sleep 999",
    /ended on n1: .* said last: no database/,
  ],
  ["answers 500", answering(500), /requests to the canary failed.* said last: I answer 500/],
] as const;

describe.each(Array.from({ length: rounds }, (_, index) => index + 1))("in round %d", (round) => {
  it.each(kinds)("a version that %s is rolled back", async (kind, script, cause) => {
    const good = (await whole()).version;
    write(script, kind === "answers 500" || round % 2 === 0 ? { canary: 1 } : {});
    // Only the canary itself answers 500. The load balancer's own errors are 502 to 504.
    const load = new Wrk(url, 4, { counted: 500 });
    const applied = await project.apply();
    const { version, rolledBack } = await whole().finally(() => load.stop());
    const afterMs = Date.now() - (rolledBack?.atMs ?? 0);
    const { answered, failed, counted } = await load.stop();
    process.stderr.write(
      `bad version: ${kind}: whole ${afterMs} ms after the verdict; of ${answered} requests the canary failed ${counted}, others ${failed - counted}\n`,
    );
    expect(applied.text).toMatch(cause);
    expect([applied.code, version, failed - counted]).toEqual([1, good, 0]);
    expect(answered).toBeGreaterThan(100);
    expect((await project.plan()).text).toContain("because command changes");
  });
});

it("a person promotes a canary and goes back, and the next plan shows the difference", async () => {
  const old = (await whole()).version;
  const load = new Wrk(url, 4);
  try {
    write(answering(201), { canary: 1, promote: "manual" });
    const applied = await project.apply();
    expectDone(applied);
    expect(applied.text).toContain("covey promote web");
    await covey("promote", "web");
    expect((await whole()).version).not.toBe(old);
    expectDone(await project.plan());
    await covey("rollback", "web");
    expect((await whole()).version).toBe(old);
  } finally {
    await load.stop();
  }
  expect((await load.stop()).failed).toBe(0);
  expect(await covey("history", "web")).toMatch(/current .* command.* back from version/);
  expect((await project.plan()).code).toBe(2);
});
