/** Two stacks that deploy to one cluster, with every kind of thing that a cluster keeps by name. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { CoveyClient } from "../../src/client";
import { accessOf, withCluster } from "../../src/resources/cluster-client";
import { thingOf, thingTypes } from "../../src/resources/owners/thing";
import { aService } from "./a-service";
import { Driver, type Model, type Outcome, type Setting } from "./driver";
import type { FakeCluster } from "./fake-cluster";
import { FakeThings } from "./fake-things";

// Stands in for Docker and the upload. The fake cluster makes the reference from the folder's hash.
jest.mock(
  "../../src/resources/image/ship.js",
  () => ({
    ship: async (client: CoveyClient, { image }: { image: Record<string, string> }) => {
      const { name = "", source_hash: source = "" } = image;
      return (await client.putImage({ name, source, configs: [] })).image;
    },
  }),
  { virtual: true },
);
jest.mock(
  "../../src/resources/image/source-hash.js",
  () => jest.requireActual<object>("../../src/resources/image/source-hash"),
  { virtual: true },
);
jest.setTimeout(60_000);

let cluster: FakeCluster;
let things: FakeThings;
let key: string;
let scratch: string;

beforeEach(async () => {
  const made = await aService();
  [cluster, key] = [made.cluster, made.config["cluster"] as string];
  things = cluster.things = new FakeThings();
  scratch = mkdtempSync(join(tmpdir(), "covey-one-owner-"));
});
afterEach(async () => {
  rmSync(scratch, { recursive: true, force: true });
  await cluster.close();
});

function folderWith(text: string): string {
  const folder = mkdtempSync(join(scratch, "app-"));
  writeFileSync(join(folder, "Dockerfile"), `FROM ${text}`);
  return folder;
}

/** By type: a definition, in which `n` tells two versions apart. */
const definitions: Readonly<Record<string, (n: number) => Model>> = {
  covey_service: (n) => ({ name: "app", image: `demo:${n}` }),
  covey_load_balancer: (n) => ({ name: "app", listeners: [{ port: 80 + n, service: "web" }] }),
  covey_image: (n) => ({ name: "app", folder: folderWith(`base:${n}`) }),
  covey_job: (n) => ({ name: "app", image: `job:${n}` }),
  covey_volume: (n) => ({ name: "app", size_mib: 64 * n }),
  covey_role: (n) => ({ name: "eng/app", weight: n }),
  covey_framework: (n) => ({ name: "app", roles: [`role${n}`] }),
  covey_notify: (n) => ({ receivers: [{ url: `https://alerts.example.org/${n}` }] }),
  covey_backup: (n) => ({ repository: `/backups/${n}`, password: "p", join_key: "k" }),
};

/** @param state where the stack has its state */
function stackOf(type: string, stack: string, state = stack, more: Setting = {}): Driver {
  const own = { id: state, stack, recoverCommand: `'covey recover-state --stack ${stack}'` };
  return new Driver(type, { accessKey: key }, undefined, { stack: own, ...more });
}

function succeeded(outcome: Outcome): Outcome {
  expect(outcome).toMatchObject({ error: "", state: expect.anything() as unknown });
  return outcome;
}

it("has a row for each type that has an owner", () => {
  expect(Object.keys(definitions).sort()).toEqual(Object.keys(thingTypes).sort());
});

describe.each(Object.entries(definitions))("%s", (type, define) => {
  const config = (n = 1) => ({ ...define(n), cluster: key });
  const thing = () => thingOf(thingTypes[type]!, config());
  const production = (): Driver => stackOf(type, "production");
  const staging = (): Driver => stackOf(type, "staging");
  const deployed = async (): Promise<Outcome> => succeeded(await production().apply(config()));
  const inCluster = (): Promise<unknown> =>
    withCluster(accessOf(key), (client) => thing().declared.find(client, thing().name));

  it.each([1, 2])("is refused to a second stack, in its plan (definition %d)", async (n) => {
    await deployed();
    const before = await inCluster();
    const { diagnostics } = await staging().plan(config(n));
    expect(diagnostics.map(({ detail }) => detail).join()).toContain("to stack 'production'");
    // A stack cannot read every state, so the apply has its own refusal.
    const blind = stackOf(type, "staging", "staging", { addressOf: () => Promise.resolve("a") });
    const { error, state } = await blind.apply(config(n));
    expect(error).toContain("to stack 'production'");
    expect(error).not.toContain("recover-state");
    expect([state, await inCluster()]).toEqual([undefined, before]);
  });

  it("has a refusal whose ways out work", async () => {
    const own = await deployed();
    const { error } = await staging().apply(config());
    if (thing().isSingle) expect(error).toContain(`leave '${thing().name}' out of this program`);
    else {
      expect(error).toContain("another name");
      succeeded(await staging().apply({ ...config(2), name: "other" }));
      expect((await production().read(own)).warnings).toEqual([]);
    }
    const [, id = ""] = /terraform import ADDRESS ([^']+)'/.exec(error) ?? [];
    const imported = succeeded(await staging().read(await staging().import(id)));
    const before = await inCluster();
    const changed = succeeded(await staging().apply(config(2), imported));
    expect(await inCluster()).not.toEqual(before);
    expect((await production().apply(config())).error).toContain("to stack 'staging'");
    await staging().destroy(changed);
    expect(await inCluster()).toBeUndefined();
  });

  it("that a killed deploy has left is taken up by the next, also after an edit", async () => {
    await deployed();
    const before = await inCluster();
    await deployed();
    succeeded(await production().read(await production().apply(config(2))));
    expect(await inCluster()).not.toEqual(before);
  });

  it("is refused to a second resource of its own stack", async () => {
    await deployed();
    const again = stackOf(type, "production", "production", {
      addressOf: () => Promise.resolve("a"),
    });
    expect((await again.apply(config(2))).error).toContain("exists already");
  });

  it("is left alone by a former owner that still has it in its state", async () => {
    const stale = await deployed();
    await withCluster(accessOf(key), (client) => thing().declared.remove(client, thing().name));
    succeeded(await staging().apply(config()));
    const before = await inCluster();
    expect((await production().read(stale)).state).toBeUndefined();
    expect((await production().apply(config(2), stale)).error).toContain("to stack 'staging'");
    expect((await production().destroy(stale)).warnings).toMatchObject([
      { summary: expect.stringContaining("belongs to another stack") as string },
    ]);
    expect(await inCluster()).toEqual(before);
  });

  it("stays with a state that moves, and is free after its destroy", async () => {
    const moved = stackOf(type, "production", "a remote backend");
    const read = succeeded(await moved.read(await deployed()));
    await moved.destroy(succeeded(await moved.apply(config(2), read)));
    expect([await inCluster(), things.owners?.size]).toEqual([undefined, 0]);
    succeeded(await staging().apply(config()));
  });

  it("comes back by the advised recovery to a state that was lost elsewhere", async () => {
    const { prior } = await deployed();
    const laptop = stackOf(type, "production", "laptop");
    expect((await laptop.apply(config())).error).toContain(
      "'covey recover-state --stack production'",
    );
    const recovery = stackOf(type, "production", "laptop", { isRecovering: true });
    const read = await recovery.read({ prior: { state: prior.state } } as Outcome);
    succeeded(await laptop.apply(config(2), succeeded(await laptop.read(read))));
  });

  it("of an older cluster stays with its stack, and is refused to another", async () => {
    things.owners = undefined;
    const { prior } = await deployed();
    expect((await staging().apply(config())).error).toContain("exists already");
    const before = await production().read({ prior: { state: prior.state } } as Outcome);
    things.owners = new Map();
    const after = succeeded(await production().read(before));
    expect([after.state, after.warnings]).toEqual([before.state, []]);
    expect((await staging().apply(config())).error).toContain("exists already");
    await production().destroy(succeeded(await production().apply(config(2), after)));
    expect(await inCluster()).toBeUndefined();
  });
});

describe("an image that two stacks have shared since 0.4.0", () => {
  let config: Model;
  let own: Outcome;
  const production = (): Driver => stackOf("covey_image", "production");

  beforeEach(async () => {
    things.owners = undefined;
    config = { name: "app", cluster: key, folder: folderWith("release:1") };
    own = succeeded(await production().apply(config));
    const next = { ...config, folder: folderWith("release:2") };
    succeeded(await stackOf("covey_image", "staging").apply(next, own));
  });

  it.each([true, false])("keeps the stack's own version; its folder exists: %s", async (exists) => {
    if (!exists) rmSync(config["folder"] as string, { recursive: true });
    const read = await production().read(own);
    expect(read.state).toEqual(own.state);
    expect(await production().isSettled(config, read)).toBe(true);
  });

  it("is built again if the cluster has removed that version, and never replaced", async () => {
    things.versions.delete(own.state?.["reference"] as string);
    const read = await production().read(own);
    expect(await production().isSettled(config, read)).toBe(false);
    rmSync(config["folder"] as string, { recursive: true });
    expect((await production().apply(config, read)).error).toContain(config["folder"]);
  });
});

describe("renamed_from that names another stack's volume", () => {
  const volume = (name: string, more: Model = {}): Model => ({
    name,
    cluster: key,
    size_mib: 64,
    ...more,
  });
  const heir = (): Model => volume("uploads-staging", { renamed_from: "uploads" });
  const production = (): Driver => stackOf("covey_volume", "production");
  const staging = (more: Setting = {}): Driver =>
    stackOf("covey_volume", "staging", "staging", more);

  it.each([
    ["a new volume", false],
    ["an existing volume", true],
  ])("is refused for %s, until that stack has given it up", async (_, exists) => {
    const own = succeeded(await production().apply(volume("uploads")));
    const prior = exists ? succeeded(await staging().apply(volume("uploads-staging"))) : undefined;
    const { diagnostics } = await staging().plan(heir(), prior);
    expect(diagnostics.map(({ detail }) => detail).join()).toMatch(
      /to stack 'production'.*first deploy that stack without 'uploads'/,
    );
    expect((await production().destroy(own)).error).toBe("");
    succeeded(await staging().apply(heir(), prior));
  });

  it("is refused in the apply, if the other stack has come after the plan", async () => {
    // Only the plan finds the volume in the state, as if it had not existed then.
    const answers = ["covey_volume.uploads"];
    const blind = staging({ addressOf: () => Promise.resolve(answers.shift()) });
    succeeded(await production().apply(volume("uploads")));
    expect((await blind.apply(heir())).error).toContain("to stack 'production'");
    succeeded(await staging().apply(volume("uploads-staging")));
  });

  it("is accepted within one stack", async () => {
    succeeded(await production().apply(volume("uploads")));
    expect((await production().apply(heir())).error).toBe("");
  });
});

describe.each<[string, string, Model]>([
  ["covey_volume", "covey_service", { volumes: [{ volume: "app", target: "/data" }] }],
  ["covey_volume", "covey_job", { volumes: [{ volume: "app", target: "/data", snapshot: true }] }],
  ["covey_volume", "covey_service", { near: "app" }],
  [
    "covey_volume",
    "covey_volume",
    { restore_from: { repository: "/b", password: "p", volume: "app" } },
  ],
  [
    "covey_volume",
    "covey_volume",
    { refresh_from: { repository: "/b", password: "p", volume: "app", scrub: ["s"] } },
  ],
  ["covey_service", "covey_service", { links: { my_db: "app--primary" } }],
  ["covey_load_balancer", "covey_job", { links: { front: "app" } }],
  ["covey_job", "covey_job", { after: ["app"] }],
])("a %s that a %s names by %j", (type, userType, naming) => {
  const owned = (more: Model = {}): Model => ({ ...definitions[type]!(1), cluster: key, ...more });
  const user = (more: Model = {}): Model => ({
    ...definitions[userType]!(1),
    ...{ name: "guest", cluster: key, ...naming, ...more },
  });
  const refusalOf = async (stack: string, more?: Model) => {
    const { diagnostics } = await stackOf(userType, stack).plan(user(more));
    return diagnostics.map(({ detail }) => detail).find((one) => one.includes("has not shared"));
  };

  it("is refused to another stack, until the owner adds the line of the refusal", async () => {
    const production = stackOf(type, "production");
    const first = succeeded(await production.apply(owned()));
    expect(await refusalOf("production")).toBeUndefined();
    const [, line = ""] = /sharedWith: (\[.*\])/.exec((await refusalOf("staging")) ?? "") ?? [];
    succeeded(
      await production.apply(
        owned({ shared_with: [...(JSON.parse(line) as string[]), "pr-*"] }),
        first,
      ),
    );
    expect(await refusalOf("staging")).toBeUndefined();
    expect(await refusalOf("shop", { scope: "pr-7" })).toBeUndefined();
    expect(await refusalOf("shop", { scope: "test" })).toContain('sharedWith: ["test"]');
  });

  it("stays in use after the consent has ended, so that its stack can still plan a destroy", async () => {
    const [production, staging] = [stackOf(type, "production"), stackOf(userType, "staging")];
    const first = succeeded(await production.apply(owned({ shared_with: ["*"] })));
    const used = succeeded(await staging.apply(user()));
    succeeded(await production.apply(owned(), first));
    expect(JSON.stringify((await staging.plan(user(), used)).diagnostics)).not.toContain("shared");
  });

  it("is refused in the apply, if the other stack has come after the plan", async () => {
    const answers = [`${type}.app`];
    const blind = stackOf(userType, "staging", "staging", {
      addressOf: () => Promise.resolve(answers.shift()),
    });
    succeeded(await stackOf(type, "production").apply(owned()));
    expect((await blind.apply(user())).error).toContain("has not shared it with 'staging'");
  });
});

it("refuses the image of another stack", async () => {
  succeeded(
    await stackOf("covey_image", "production").apply({
      ...definitions["covey_image"]!(1),
      cluster: key,
    }),
  );
  const image = `covey.invalid/app@sha256:${"0".repeat(64)}`;
  const { error } = await stackOf("covey_job", "staging").apply({
    name: "guest",
    image,
    cluster: key,
  });
  expect(error).toContain("Build the image in this stack");
});
