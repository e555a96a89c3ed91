/**
 * Every route against the key of another scope. A new route fails here until it has a verdict. gRPC has
 * no row, because it admits only the certificates of nodes (`api/grpc/link.test.ts`).
 */
import { waitFor } from "../../../../scripts/wait";
import { systemClock } from "../../../src/adapters/system/clock";
import { routes as chronosRoutes } from "../../../src/compat/chronos/chronos-api";
import { appRoutes } from "../../../src/compat/marathon/app-routes";
import { groupRoutes } from "../../../src/compat/marathon/group-routes";
import { createWatch } from "../../../src/compat/marathon/watch/watch";
import { changes } from "../../../src/compat/mesos/operator/changes";
import { getters } from "../../../src/compat/mesos/operator/operator-api";
import { mesosLists } from "../../../src/contract/index";
import { api } from "../../../src/contract/routes";
import { hidden, type Request, TwoScopes } from "./two-scopes";

const site = new TwoScopes();
let before = "";

beforeAll(async () => {
  await site.start();
  before = site.production();
});
afterAll(() => site.stop());
afterEach(() => {
  site.closeStreams();
  expect(site.production()).toBe(before);
});

const words = (text: string): string[] => text.trim().split(/\s+/);
const verdicts = {
  /** The answer is the same for all, and tells only of the machines or of the caller. */
  open: words(
    `health status agent members identity consoleTicket nodes node nodeUsage voters keys survival`,
  ),
  /** The answer lists the preview's things. */
  listed: words("activity listTasks searchLogs services volumes jobs owners whatIf"),
  /** The preview has nothing that the answer lists. */
  empty: words("problems images domains frameworks listOffers roles judgeSurvival"),
  /** The key may use it for its own thing, and not for production's. */
  own: words(`logs taskLines readStats service putService restartService promoteService rollBack
    beginMaintenance endMaintenance startServiceOneOff
    renewCertificate serviceHistory dryRun why serviceUsage endedInstances serviceLines image putImage
    deleteImage volume putVolume actOnVolume beginImport continueImport cancelImport job putJob whyJob
    pauseJob resumeJob backfill runs requestRun run stopRun retryRun runOutput startOneOff oneOff putOwner
    deleteOwner killInstance retireService deleteService deleteVolume deleteJob`),
  refused: words(`recover recoverConsul signRenewal runSelfTest callBack leave audit
    reportAudit notify putNotify deleteNotify testNotify drainNode undrain forget revokeNode objections shutdown
    putShutdown cancelShutdown transferMaster putVoters rotateKeys buildImage backup putRepository
    deleteRepository backups backUp downloadBackup uploadBackup planRestore restore resumeRestoredJobs
    whyFramework supply teardown role putRole deleteRole principals digestKey putPrincipal deletePrincipal
    network putSurvival deleteSurvival fence putFence deleteFence`),
  /** Simulated agents lack these parts, so `api/http/scopes.test.ts` has them. */
  apart: words("secrets putSecrets selfTest putPiece requests listStats"),
  /** A test below has it. */
  stream: ["events"],
};

const digest = `sha256:${"0".repeat(64)}`;
const repository = { repository: "/backups", password: "p", joinKey: "k" };

/** These values make each request valid, so that only the rights can refuse it. */
function inputsOf(scope: string, name: string): Record<string, object | string> {
  const definition = { name, scope, image: "other:1" };
  return {
    ...{ putService: definition, dryRun: definition, putJob: definition },
    putVolume: { name, scope, sizeMiB: 128 },
    putImage: { name, source: "", configs: ["{}"] },
    revokeNode: { beforeMs: 1 },
    buildImage: { source: "", platforms: ["linux/amd64"], files: {}, args: {} },
    actOnVolume: { action: "snapshot" },
    backfill: { from: "2026-01-01T00:00:00Z", to: "2026-01-02T00:00:00Z" },
    startOneOff: { command: ["sh"], key: "k" },
    startServiceOneOff: { command: ["sh"], key: "k" },
    putOwner: { id: "thief", stack: "thief" },
    putFence: { cloud: "hetzner", secret: "s", servers: [{ node: "n1", id: "1" }] },
    putSurvival: { servers: 0 },
    putVoters: { names: ["n1"] },
    putShutdown: { nodes: ["n1"] },
    putNotify: { receivers: [{ url: "https://alerts.example.org" }] },
    putRepository: repository,
    planRestore: { backup: digest },
    restore: { backup: digest, key: "k", mark: "" },
    putRole: { name },
    putPrincipal: { name },
    reportAudit: {
      reports: [
        { key: "k", kind: "cluster", name: "", text: "lied", cause: "token", outcome: "done" },
      ],
    },
    continueImport: "?offset=0",
    uploadBackup: `?kind=store&digest=${digest}&offset=0`,
    downloadBackup: `?file=${digest}&offset=0`,
  };
}

async function requestOf(route: string, scope: string): Promise<Request> {
  const { method, url, ...traits } = api[route as keyof typeof api];
  const kind = url.split("/")[2] ?? "";
  const others: Record<string, string> = { nodes: "n1", frameworks: "services", roles: "services" };
  const ending = { jobs: "-job", volumes: "-data" }[kind] ?? "";
  const name = others[kind] ?? `${scope}-web${ending}`;
  const task = await site.taskOf(`${scope}-web`);
  const parts: Record<string, string> = { name, id: task, task, kind: "service" };
  const input = inputsOf(scope, name)[route] ?? {};
  const path = url.replaceAll(/:(\w+)/g, (_all, part: string) => parts[part] ?? "x");
  const hasBody = "body" in traits || "bytes" in traits;
  return {
    method,
    path: typeof input === "string" ? path + input : path,
    body: hasBody ? input : undefined,
  };
}

async function asPreview(asked: Request) {
  const answer = await site.ask("previews", asked);
  expect(answer.text).not.toContain(hidden);
  return answer;
}

describe("Covey's own API", () => {
  it("has one verdict for each route", () => {
    expect(Object.values(verdicts).flat().sort()).toEqual(Object.keys(api).sort());
  });

  it.each([...verdicts.open, ...verdicts.empty])("answers %s without production", async (route) => {
    const { status, text } = await asPreview(await requestOf(route, "prod"));
    expect([status, text]).toEqual([200, expect.not.stringContaining("prod-")]);
  });

  it.each(verdicts.listed)("lists only the preview in %s", async (route) => {
    const asked = await requestOf(route, "prod");
    expect(await site.must(asked)).toContain("prod-");
    const { text } = await asPreview(asked);
    expect(text).toContain("pr-1-");
    expect(text).not.toContain("prod-");
  });

  it.each([...verdicts.own, ...verdicts.refused])("refuses %s", async (route) => {
    expect(await asPreview(await requestOf(route, "prod"))).toMatchObject({ status: 403 });
  });

  it.each([
    ["/v1/tasks/:id/exec", 101],
    ["/v1/tasks/:id/forward", 404],
    ["/v1/tasks/:id/attach", 404],
    ["/v1/services/:name/forward", 404],
  ])("opens %s only in the preview", async (url, ownStatus) => {
    const key = "dGhlIHNhbXBsZSBub25jZQ==";
    const upgrade = { connection: "upgrade", upgrade: "websocket" };
    const headers = { ...upgrade, "sec-websocket-version": "13", "sec-websocket-key": key };
    const statusIn = async (name: string) => {
      const path = url.replace(":id", await site.taskOf(name)).replace(":name", name);
      return (await asPreview({ path, headers })).status;
    };
    expect([await statusIn("prod-web"), await statusIn("pr-1-web")]).toEqual([403, ownStatus]);
  });

  it("refuses the metrics", async () => {
    expect(await asPreview({ path: "/metrics" })).toMatchObject({ status: 403 });
  });
});

const app = { container: { docker: { image: "other:1", network: "BRIDGE" } }, mem: 32, cpus: 0.1 };

it.each(Object.keys({ ...appRoutes, ...groupRoutes, ...createWatch(systemClock).routes }))(
  "Marathon's %s neither shows nor changes production",
  async (route) => {
    const [method = "", url = ""] = route.split(" ");
    const task = await site.taskOf("prod-web");
    const path = `/v2/${url.replace("ID", "prod-web").replace("*", task)}?force=true`;
    const own = { ...app, id: "/prod-web" };
    const [isList, isGroup] = [
      route.endsWith(" apps") && method !== "POST",
      url.startsWith("groups"),
    ];
    const body =
      url === "tasks/delete" ? { ids: [task] } : isList ? [own] : isGroup ? { apps: [own] } : own;
    // A request for the root group removes the preview's own apps, which other tests need.
    const token = route === "DELETE groups" ? "idle" : "previews";
    if (token === "idle")
      await site.grant("idle", {
        rights: { read: ["/"], launch: ["/"] },
        limits: { scopes: ["none"] },
      });
    const { status, text } = await site.ask(token, {
      method,
      path,
      body: /^P/.test(method) ? body : undefined,
    });
    if (token === "idle") await site.must({ method: "DELETE", path: "/v1/principals/idle" });
    expect([status < 500, text]).toEqual([true, expect.not.stringContaining(hidden)]);
    expect(await site.taskOf("prod-web")).toBe(task);
  },
);

it.each(Object.keys(chronosRoutes))(
  "Chronos' %s neither shows nor changes production",
  async (route) => {
    const [method = "", url = ""] = route.split(" ");
    const name = "prod-web-job";
    const task = await site.taskOf(name);
    const when =
      url === "dependency" ? { parents: [name] } : { schedule: "R/2030-01-01T00:00:00Z/PT24H" };
    const job = {
      name,
      command: "true",
      container: { type: "DOCKER", image: "other:1", network: "BRIDGE" },
      ...when,
    };
    const path = `/v1/scheduler/${url.replace("*", url.startsWith("stats") ? "median" : name)}`;
    const { status } = await asPreview({ method, path, body: /^P/.test(method) ? job : undefined });
    expect(status).toBeLessThan(method === "GET" ? 500 : Infinity);
    expect(method === "GET" || status >= 400).toBe(true);
    expect(await site.taskOf(name)).toBe(task);
  },
);

describe("Mesos", () => {
  const call = (body: object, path = "/api/v1") => asPreview({ method: "POST", path, body });

  it.each(mesosLists)("shows no production in %s", async (path) => {
    expect((await asPreview({ path })).text).not.toContain("prod-");
  });

  it.each(Object.keys(getters))("shows no production in %s", async (type) => {
    const { status, text } = await call({ type, get_metrics: {} });
    expect([status, text]).toEqual([
      type === "GET_METRICS" ? 403 : 200,
      expect.not.stringContaining("prod-"),
    ]);
  });

  const agent = { agent_id: { value: "n1" } };
  const machines = [{ hostname: "n1" }];
  const reservations = [{ type: "DYNAMIC", role: "eng" }];
  const disk = { name: "disk", type: "SCALAR", scalar: { value: 64 }, reservations };
  const volume = {
    ...disk,
    disk: { persistence: { id: "v" }, volume: { mode: "RW", container_path: "v" } },
  };
  const parts: Record<keyof typeof changes, object> = {
    update_weights: { weight_infos: [{ role: "services", weight: 2 }] },
    update_quota: { quota_configs: [{ role: "services" }] },
    set_quota: { quota_request: { role: "services" } },
    remove_quota: { role: "services" },
    teardown: { framework_id: { value: "services" } },
    ...{
      drain_agent: agent,
      deactivate_agent: agent,
      reactivate_agent: agent,
      mark_agent_gone: agent,
    },
    reserve_resources: { ...agent, resources: [disk] },
    unreserve_resources: { ...agent, resources: [disk] },
    create_volumes: { ...agent, volumes: [volume] },
    destroy_volumes: { ...agent, volumes: [volume] },
    grow_volume: { ...agent, volume, addition: disk },
    shrink_volume: { ...agent, volume, subtract: { value: 1 } },
    update_maintenance_schedule: { schedule: {} },
    ...{ start_maintenance: { machines }, stop_maintenance: { machines } },
  };

  it.each(Object.keys(changes))("refuses %s", async (name) => {
    const part = parts[name as keyof typeof changes];
    expect(await call({ type: name.toUpperCase(), [name]: part })).toMatchObject({ status: 403 });
  });

  it("refuses production's files", async () => {
    const path = `/frameworks/services/executors/${await site.taskOf("prod-web")}/runs/latest/stdout`;
    const { status } = await call({ type: "READ_FILE", read_file: { path, offset: 0 } });
    expect(status).toBe(403);
  });

  it("registers no framework", async () => {
    const framework_info = { user: "root", name: "thief", role: "services" };
    const answer = await call(
      { type: "SUBSCRIBE", subscribe: { framework_info } },
      "/api/v1/scheduler",
    );
    await waitFor("the refusal", () => answer.text.includes("may not register"));
    expect(answer.text).not.toContain("SUBSCRIBED");
  });
});

it.each<Request>([
  { path: "/v1/events" },
  { path: "/v2/events" },
  { method: "POST", path: "/api/v1", body: { type: "SUBSCRIBE" } },
])("the stream $path tells only of the preview's changes", async (asked) => {
  const [own, whole] = [await asPreview(asked), await site.ask(site.cluster.token, asked)];
  await waitFor("both streams", () => own.text !== "" && whole.text !== "");
  const id = `/prod-${hidden}-app`;
  await site.must({ method: "POST", path: "/v2/apps", body: { ...app, id } });
  await waitFor("the change in the whole stream", () => whole.text.includes(`${hidden}-app`));
  await site.must({ method: "DELETE", path: `/v2/apps${id}?force=true` });
  await site.store("services", { name: "pr-1-late", scope: "pr-1", image: "open:1" });
  await waitFor("the preview's change", () => own.text.includes("pr-1-late"));
  await site.must({ method: "DELETE", path: "/v1/services/pr-1-late" });
  await waitFor("its end", async () => (await site.taskOf("pr-1-late")) === "none");
  expect(own.text).not.toContain("prod-");
});

it("the stream of events has only the preview's domains", async () => {
  const asked = { path: "/v1/events" };
  const [own, whole] = [await asPreview(asked), await site.ask(site.cluster.token, asked)];
  const ports = [{ name: "main", containerPort: 80 }];
  for (const scope of ["prod", "pr-1"]) {
    const domains = [`${scope}.preview.example.org`];
    await site.store("services", { name: `${scope}-site`, scope, image: "a:1", ports, domains });
  }
  const has = (text: string, scope: string) => text.includes(`"domain":"${scope}.preview`);
  await waitFor("both domains", () => has(whole.text, "prod") && has(own.text, "pr-1"));
  for (const scope of ["prod", "pr-1"])
    await site.must({ method: "DELETE", path: `/v1/services/${scope}-site` });
  await waitFor("their removal", () => own.text.includes('"pr-1.preview.example.org pr-1-site"'));
  expect(own.text).not.toContain("prod.preview");
});

// Last, because it removes the preview's things.
it.each(verdicts.own)("the key may use %s in its own scope", async (route) => {
  const { status, text } = await asPreview(await requestOf(route, "pr-1"));
  expect(status).not.toBe(403);
  expect(text).not.toContain("may not");
});
