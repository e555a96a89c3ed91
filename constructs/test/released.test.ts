/**
 * A program written for a released version still compiles, gives the same configuration, and can be
 * planned.
 */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { TerraformStack, Testing } from "cdktf";
import { run } from "../../scripts/command";
import { providerVersion } from "../../scripts/paths";
import { projectEnvironment } from "../../scripts/project-environment";
import * as covey from "../src/index";
import first from "./released/0.1.0.json";
import second from "./released/0.2.0.json";
import third from "./released/0.3.0.json";
import fourth from "./released/0.4.0.json";
import { announced } from "./released/announced";
import { digested } from "./released/digested";
import { declareReleased } from "./released/program";
import { declareSince020 } from "./released/program-0.2.0";
import { declareSince030 } from "./released/program-0.3.0";
import { declareSince040 } from "./released/program-0.4.0";

/** Each attribute's JSON by `TYPE.ID.ATTRIBUTE`. Nested objects, such as `env`, go on with dots. */
function attributesOf(value: unknown, path = ""): (readonly [string, string])[] {
  if (typeof value !== "object" || value === null || Array.isArray(value))
    return [[path, JSON.stringify(value, digested)]];
  const inner = Object.entries(value).flatMap(([name, one]) =>
    attributesOf(one, path ? `${path}.${name}` : name),
  );
  return [[path, "{}"], ...inner];
}

function differences(before: object, after: object): string[] {
  const [old, now] = [new Map(attributesOf(before)), new Map(attributesOf(after))];
  return [...new Set([...old.keys(), ...now.keys()])].filter(
    (path) => old.get(path) !== now.get(path),
  );
}

const addressesOf = (resources: Readonly<Record<string, object>>): string[] =>
  Object.entries(resources).flatMap(([type, all]) => Object.keys(all).map((id) => `${type}.${id}`));

type Services = Readonly<
  Record<string, { image: string; former_images?: string[]; volumes?: unknown }>
>;

/** The images on which the service stays. */
function imagesOf(services: Services, id: string): string[] {
  const { image = "", former_images: former = [] } = services[id] ?? {};
  const [, followed] = /^\$\{covey_service\.(.+)\.image\}$/.exec(image) ?? [];
  return followed === undefined ? [image, ...former] : imagesOf(services, followed);
}

/**
 * A plan logs in to new machines. The programs' addresses may belong to somebody's real ones.
 * Loopback addresses stay, because nodes with encryption must each have a machine of their own.
 */
function withoutMachines(key: string, value: unknown): unknown {
  const { host } = (["ssh", "jump"].includes(key) ? value : {}) as { readonly host?: string };
  if (host === undefined) return value;
  return { ...(value as object), host: host.startsWith("127.") ? host : "127.0.0.1", port: 1 };
}

describe.each([
  { release: "0.1.0", released: first, declare: declareReleased },
  { release: "0.2.0", released: second, declare: declareSince020 },
  { release: "0.3.0", released: third, declare: declareSince030 },
  { release: "0.4.0", released: fourth, declare: declareSince040 },
] as const)("a program written against version $release", ({ release, released, declare }) => {
  const folder = mkdtempSync(join(tmpdir(), "covey-released-"));
  const stack = new TerraformStack(Testing.app({ outdir: join(folder, "out") }), "released");
  declare(stack, covey);
  const configuration = Testing.synth(stack);
  const { terraform, resource, ...rest } = JSON.parse(configuration) as typeof released;

  afterAll(() => {
    rmSync(folder, { recursive: true, force: true });
  });

  it("has the same addresses and the same provider, in today's version", () => {
    const { terraform: before, resource: resourceBefore, ...restBefore } = released;
    expect(addressesOf(resource)).toEqual(addressesOf(resourceBefore));
    expect(rest).toEqual(restBefore);
    const provider = before.required_providers.covey;
    expect(terraform.required_providers.covey).toEqual({ ...provider, version: providerVersion });
  });

  it("differs only as announced: add to released/announced.ts what a changeset tells users", () => {
    const found = differences(released.resource, resource);
    const patterns = announced[release];
    expect(found.filter((path) => !patterns.some((one) => one.test(path)))).toEqual([]);
    expect(patterns.filter((one) => !found.some((path) => one.test(path)))).toEqual([]);
  });

  it("keeps the images of its data: add a changed default to formerImages in default-images.ts", () => {
    const services = (all: object): Services => (all as { covey_service: Services }).covey_service;
    const [before, today] = [services(released.resource), services(resource)];
    const moved = Object.entries(before).flatMap(([id, { volumes }]) => {
      const [image = ""] = imagesOf(before, id);
      return volumes && !imagesOf(today, id).includes(image) ? `${id} leaves ${image}` : [];
    });
    expect(moved).toEqual([]);
  });

  it("is planned by today's provider", async () => {
    // The plan reads the program that nodes run, and the folder of an image.
    const app = join(folder, "app");
    mkdirSync(app);
    writeFileSync(join(app, "Dockerfile"), "FROM scratch\n");
    const here = configuration
      .replaceAll("/opt/node", process.execPath)
      .replaceAll("/opt/app", app);
    writeFileSync(join(folder, "main.tf.json"), JSON.stringify(JSON.parse(here, withoutMachines)));
    const options = { cwd: folder, env: projectEnvironment(), deadlineMs: 180_000 };
    await run("terraform", ["init", "-no-color"], options);
    const plan = await run("terraform", ["plan", "-no-color", "-input=false"], options);
    const count = addressesOf(released.resource).length;
    expect(plan).toContain(`Plan: ${count} to add, 0 to change, 0 to destroy.`);
  }, 240_000);
});

it("the systems of 0.2.0 stand on a Ground as that release knew it", () => {
  const cluster = new covey.Cluster(new TerraformStack(Testing.app(), "stack"), "shop", {
    voters: 1,
  });
  const ground = {
    addVolume: cluster.addVolume.bind(cluster),
    addService: cluster.addService.bind(cluster),
    addJob: cluster.addJob.bind(cluster),
    secretFor: cluster.secretFor.bind(cluster),
  };
  const zookeeper = new covey.ZooKeeper(ground, "zk", {});
  const services = [
    zookeeper.service,
    new covey.Postgres(ground, "db", {}).service,
    new covey.RabbitMQ(ground, "bus", {}).service,
    new covey.Spark(ground, "spark", { zookeeper }).masters,
  ];
  expect(services.map(({ name }) => name)).toEqual(["zk", "db", "bus", "spark"]);
});
