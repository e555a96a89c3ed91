/** Every prop of a definition against the key of another scope. A new prop fails here until it has a verdict. */
import type { Fields } from "../../../src/model/definition/field";
import { jobInputFields } from "../../../src/model/job";
import { serviceInputFields } from "../../../src/model/service";
import { volumeInputFields } from "../../../src/model/volume/volume";
import { previewLimits, roles, TwoScopes } from "./two-scopes";

type Kind = "services" | "jobs" | "volumes";
type Rows = Record<string, readonly [Kind, object, ...object[]]>;

const site = new TwoScopes();
const rights = { read: roles, launch: roles };

beforeAll(async () => {
  await site.start();
  await site.grant("colleague", { rights });
  await site.grant("trusted", { rights: { ...rights, escape: roles }, limits: previewLimits });
});
afterAll(() => site.stop());

let count = 0;

async function put(token: string, kind: Kind, props: object, name = `pr-2-n${++count}`) {
  const usual =
    kind === "volumes"
      ? { sizeMiB: 64 }
      : { image: "app:1", ...(kind === "services" && { instances: 0 }) };
  const body = { name, scope: "pr-2", ...usual, ...props };
  const { status, text } = await site.ask(token, {
    method: "PUT",
    path: `/v1/${kind}/${name}`,
    body,
  });
  return status === 200 ? "stored" : `${status} ${(JSON.parse(text) as { detail: string }).detail}`;
}

const container = (options: object) => ({ container: options });
const port = { name: "main", containerPort: 80 };
const artifact = { url: "https://files.example.org/a", path: "/a" };
const repository = { repository: "s3:s3.example.org/b", password: "p" };
const own = (name: string) => `covey.invalid/${name}@sha256:${"0".repeat(64)}`;

/** Each needs the right `escape`. */
const toNode: Rows = {
  network: ["services", { network: "host" }],
  cloudMetadata: ["jobs", { cloudMetadata: true }],
  "container.volumes": [
    "jobs",
    ...(["/", "docker-volume"].map((source) =>
      container({ volumes: [{ source, target: "/a" }] }),
    ) as [object, object]),
  ],
  "container.devices": ["services", container({ devices: ["/dev/sda"] })],
  "container.capAdd": ["services", container({ capAdd: ["SYS_ADMIN"] })],
  "container.network": ["services", container({ network: "other" })],
  "container.runtime": ["services", container({ runtime: "nvidia" })],
  "container.logDriver": ["services", container({ logDriver: { name: "syslog" } })],
  "container.ulimits": [
    "services",
    container({ ulimits: [{ name: "rtprio", soft: 99, hard: 99 }] }),
  ],
  "provision.artifacts": [
    "services",
    { provision: { artifacts: [{ ...artifact, sha256: "none" }] } },
  ],
  sharedPorts: ["services", { network: "host", sharedPorts: [443] }],
  publicSharedPorts: [
    "services",
    { network: "host", sharedPorts: [444], publicSharedPorts: [444] },
  ],
  backup: ["volumes", { backup: repository }],
  restoreFrom: ["volumes", { restoreFrom: repository }],
  refreshFrom: ["volumes", { refreshFrom: { ...repository, withoutScrub: true } }],
  adopt: ["volumes", { adopt: "docker-volume" }],
  storage: ["volumes", { storage: "pr-2-storage" }],
};

/** Each needs `escape` if the principal has scopes. */
const fromScope: Rows = {
  "ports.hostPort": ["services", { ports: [{ ...port, hostPort: 80 }] }],
  "ports.public": ["services", { ports: [{ ...port, public: true }] }],
  certificate: ["services", { ports: [port], certificate: { domains: ["shop.example.org"] } }],
  servesDomains: ["services", { servesDomains: {} }],
  dns: ["services", { dns: { provider: "cloudflare", zone: "example.org" }, dnsSecret: "t" }],
  dnsSecret: ["services", { dns: { provider: "cloudflare", zone: "example.org" }, dnsSecret: "t" }],
  notify: ["jobs", { notify: { url: "http://prod-web.service.consul/reset" } }],
  overlap: ["jobs", { overlap: "allow" }],
  "container.sysctls": [
    "services",
    container({ sysctls: [{ name: "net.ipv4.ip_nonlocal_bind", value: "1" }] }),
  ],
  "container.pidsLimit": ["services", container({ pidsLimit: 100_000 })],
  env: [
    "services",
    { env: { COVEY_CHOSEN_PORTS: "1-65535" } },
    { env: { COVEY_LOAD_BALANCER: "{}" } },
  ],
};

/** Other values of props that have their verdict in another table. */
const moreFromScope: Rows = {
  image: ["services", { image: "sha256:3f" }],
  "provision.artifacts": [
    "services",
    { provision: { artifacts: [{ ...artifact, sha256: "0".repeat(64) }] } },
  ],
};

/** `api/http/scopes.test.ts` judges these, because it has a cluster with a network. */
const onNetwork = ["isolated"];

/** Each names a thing of production, which no right allows. */
const naming: Rows = {
  volumes: ["services", { volumes: [{ volume: "prod-web-data", target: "/a" }] }],
  links: [
    "jobs",
    { links: { web: "prod-web" } },
    { links: { web: "prod-web--admin" } },
    { links: { web: "pr--x-y" } },
  ],
  near: ["services", { near: "prod-web-data" }],
  beforeUpdate: ["services", { beforeUpdate: "prod-web-job" }],
  after: ["jobs", { after: ["prod-web-job"] }],
  scale: [
    "services",
    {
      instances: undefined,
      scale: { min: 0, max: 1, on: { kind: "report", service: "prod-web", path: "/" } },
    },
  ],
  image: ["services", { image: own("app") }, { image: own("app").replace("@sha256", "") }],
  renamedFrom: ["volumes", { renamedFrom: "prod-web-data" }],
  filling: ["volumes", { filling: own("app") }],
  domains: [
    "services",
    { ports: [port], domains: ["shop.example.org"] },
    { ports: [port], domains: ["preview.example.org"] },
  ],
  redirectFrom: [
    "services",
    { ports: [port], domains: ["a.preview.example.org"], redirectFrom: ["shop.example.org"] },
  ],
  scope: ["services", { scope: "prod" }, { scope: undefined }, { scope: "pr-3" }],
};

/** They act within the thing's own containers and data, or count for the quota. */
const inside =
  `name stack sharedWith survives instances everywhere yields command cpus memMiB memLimitMiB gpus health readiness
  killGraceMs containerLabels dnsNames mayStop beforeStop problems loadCommand consulToken constraints tags exclusive
  scratch keepsFormer nodeEnv last rollback update rebalance revision awaitPort ports.name ports.containerPort ports.protocol
  path responseHeaders users unavailablePage errorAlert
  schedule timeZone retries retryDelayMs timeoutMs startWithinMs missed missedWithinMs mayRepeat parallel keep
  sizeMiB form access members names essential replaceAfterMs owner snapshots standby standbyEveryMs onNodeGone onDestroy deleteAfterMs
  provision.pull provision.secretAccess provision.secretEnv provision.files provision.registryAuth provision.secrets
  container.user container.readOnlyRoot container.capDrop container.shmMiB container.cpuHardLimit container.tmpfs
  container.marathonVariables container.extraHosts container.hostname container.aliases container.dnsSearch
  container.entrypoint container.workdir container.stopSignal container.init container.logs`.split(
    /\s+/,
  );

function propsOf(fields: Fields, prefix = ""): string[] {
  return Object.entries(fields).flatMap(([name, field]) => {
    const inner = field.kind === "list" ? field.of : field;
    const isOpened = ["container", "provision", "ports"].includes(name) && inner.kind === "object";
    return field.internal ? [] : isOpened ? propsOf(inner.fields, `${name}.`) : prefix + name;
  });
}

const casesOf = (rows: Rows) =>
  Object.entries(rows).flatMap(([prop, [kind, ...all]]) =>
    all.map((props) => ({ prop, kind, props })),
  );

it("has one verdict for each prop", () => {
  const all = [serviceInputFields, jobInputFields, volumeInputFields].flatMap((one) =>
    propsOf(one),
  );
  const judged = [...Object.keys({ ...toNode, ...fromScope, ...naming }), ...onNetwork, ...inside];
  expect(judged.sort()).toEqual([...new Set([...all, "filling"])].sort());
});

const needsEscape = /^403 .* it needs the right 'escape'/;

it.each(casesOf(toNode))("$prop needs the right to escape: $props", async ({ kind, props }) => {
  for (const token of ["previews", "colleague"])
    expect(await put(token, kind, props)).toMatch(needsEscape);
  expect(await put("trusted", kind, props)).not.toMatch(/^40[03]/);
});

it.each([fromScope, moreFromScope].flatMap(casesOf))(
  "$prop needs it within scopes: $props",
  async ({ kind, props }) => {
    expect(await put("previews", kind, props)).toMatch(needsEscape);
    for (const token of ["trusted", "colleague"])
      expect(await put(token, kind, props)).not.toMatch(/^40[03]/);
  },
);

it.each(casesOf(naming))("$prop cannot name production: $props", async ({ kind, props }) => {
  for (const token of ["previews", "trusted"])
    expect(await put(token, kind, props)).toMatch(/^403 /);
});

it("names its own things and domains", async () => {
  const props = {
    links: { web: "pr-1-web--admin" },
    near: "pr-1-web-data",
    beforeUpdate: "pr-1-web-job",
  };
  const routed = { ports: [port], domains: ["pr-2.preview.example.org"] };
  expect(await put("previews", "services", { ...props, ...routed })).toBe("stored");
});

it.each([
  ["services", { image: "mail:1", instances: 0 }, { links: { mail: "shared--smtp" } }],
  ["volumes", { sizeMiB: 64 }, { volumes: [{ volume: "shared", target: "/a" }] }],
  ["jobs", { image: "load:1" }, { after: ["shared"] }],
] as const)(
  "uses one of the %s once its owner adds the line of the refusal",
  async (kind, thing, props) => {
    await site.store(kind, { name: "shared", ...thing, sharedWith: ["staging"] });
    const [, line = ""] = /sharedWith: (\[.*\])/.exec(await put("previews", "jobs", props)) ?? [];
    await site.store(kind, { name: "shared", ...thing, sharedWith: JSON.parse(line) });
    expect(await put("previews", "jobs", props)).toBe("stored");
    expect(await put("previews", "volumes", { renamedFrom: "shared" })).toMatch(/^403 /);
  },
);

describe("a container that has left for its node", () => {
  beforeAll(async () => {
    await site.store("jobs", { name: "out", image: "app:1", network: "host" });
    await site.store("services", { name: "outer", image: "app:1", network: "host" });
    await site.must({
      method: "POST",
      path: "/v2/apps",
      body: { id: "/out", container: { docker: { image: "app:1" } } },
    });
  });

  it.each([
    ["POST", "/v1/services/outer/one-offs", { command: ["sh"], key: "k" }],
    ["POST", "/v1/jobs/out/one-offs", { command: ["sh"], key: "k" }],
    ["POST", "/v1/jobs/out/runs", { args: ["--evil"] }],
    ["POST", "/v1/jobs/out/runs", { env: { LD_PRELOAD: "evil" } }],
    ["PUT", "/v2/apps/out?force=true", { cmd: "evil" }],
    ["POST", "/v2/apps", { id: "/second", container: { docker: { image: "app:1" } } }],
    [
      "POST",
      "/v1/scheduler/iso8601",
      {
        name: "second",
        command: "true",
        schedule: "R/2030-01-01T00:00:00Z/PT24H",
        container: { type: "DOCKER", image: "app:1" },
      },
    ],
    [
      "POST",
      "/v1/images/app/build",
      { source: "", platforms: ["linux/amd64"], files: {}, args: {} },
    ],
  ])("runs no command of a colleague by %s %s", async (method, path, body) => {
    const { status, text } = await site.ask("colleague", { method, path, body });
    expect([status, text]).toEqual([403, expect.stringContaining("the right 'escape'")]);
  });

  it("is started as it is by a colleague", async () => {
    const asked = { method: "POST", path: "/v1/jobs/out/runs", body: {} };
    expect(await site.ask("colleague", asked)).toMatchObject({ status: 200 });
  });
});

it("keeps a quota, also against requests at once, and lets what takes no more through", async () => {
  const grant = (memMiB: number) =>
    site.grant("team", { rights, limits: { scopes: ["team"], quota: { memMiB, diskMiB: 100 } } });
  const store = (name: string, props: object, kind: Kind = "services") =>
    put("team", kind, { scope: "team", ...props }, `team-${name}`);
  await grant(300);
  const answers = await Promise.all(
    ["a", "b", "c", "d"].map((name) => store(name, { instances: 2 })),
  );
  expect(answers.filter((one) => one === "stored")).toHaveLength(2);
  expect(answers.find((one) => one !== "stored")).toContain(
    "reserve memMiB=384, and its quota is memMiB=300",
  );
  expect(
    await store("e", { instances: undefined, scale: { min: 1, max: 9, on: { kind: "cpu" } } }),
  ).toMatch(/quota/);
  expect(await store("e", { instances: undefined, everywhere: true, memMiB: 16 })).toMatch(/quota/);
  expect(await store("e", { parallel: 9, memMiB: 16 }, "jobs")).toMatch(/quota/);
  expect(await store("e", { members: 2 }, "volumes")).toMatch(/diskMiB=128/);
  await grant(10);
  expect(
    await store("abcd"[answers.indexOf("stored")] ?? "", { instances: 2, image: "app:2" }),
  ).toBe("stored");
});

it("gives no principal a thing by its name alone", async () => {
  const { token } = site.cluster;
  expect(await put(token, "services", { scope: undefined }, "pr-tools-admin")).toMatch(
    /^409 .* would belong to principal/,
  );
  await site.store("volumes", { name: "eu-west-data", scope: "eu-west", sizeMiB: 64 });
  await expect(site.grant("eu", { rights, limits: { scopes: ["eu"] } })).rejects.toThrow(
    /'eu-west-data' is in scope 'eu-west'/,
  );
  await site.grant("eu", { rights, limits: { scopes: ["eu", "eu-west"] } });
});

it("gives a principal with scopes no right that has none", async () => {
  await expect(
    site.grant("odd", { rights: { operate: ["/"] }, limits: previewLimits }),
  ).rejects.toThrow(/give 'operate' to another/);
});
