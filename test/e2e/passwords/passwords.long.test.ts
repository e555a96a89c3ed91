/** Passwords of PostgreSQL, Valkey and RabbitMQ change while clients log in anew several times a second. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { ensureExampleShopImage } from "../../../scripts/images/example-shop-image";
import { ensurePostgresImage } from "../../../scripts/images/postgres-image";
import { ensureRabbitMQImage } from "../../../scripts/images/rabbitmq-image";
import { ensureValkeyImage } from "../../../scripts/images/valkey-image";
import { awaitEndOfFormer } from "../former-passwords";
import { LabCluster } from "../lab-cluster";
import { expectDone } from "../terraform-project";

jest.setTimeout(1_200_000);

const place = new LabCluster();
const variables = ["SHOP_URL", "ADMIN_URL", "CACHE_URL", "QUEUE_URL"];
const client = readFileSync(join(__dirname, "client.py"), "utf8");
/** Longer than PAM takes. */
const third = "third".repeat(120);
let images: string[];

function deploy(password: string, command = ["python3", "/client.py"]) {
  return place.deploy((cluster) => {
    const [app, postgres, valkey, rabbitmq] = images.map((one) => place.image(one));
    const db = cluster.addPostgres("db", { image: postgres ?? "", size: "1GiB", memory: "256MiB" });
    const uses = {
      SHOP_URL: db.addDatabase("shop", { password }),
      ADMIN_URL: db,
      CACHE_URL: cluster.addValkey("cache", {
        image: valkey ?? "",
        size: "128MiB",
        memory: "64MiB",
      }),
      QUEUE_URL: cluster.addRabbitMQ("queue", {
        image: rabbitmq ?? "",
        size: "512MiB",
        memory: "512MiB",
      }),
    };
    const common = { image: app ?? "", uses, files: { "/client.py": client } };
    const beforeUpdate = cluster.addJob("migrate", { ...common, command: ["sleep", "5"] });
    cluster.addService("app", { ...common, command, beforeUpdate });
  });
}

const urlOf = (variable: string) => place.covey("exec", "app", "cat", `/run/secrets/${variable}`);
const tryLogin = async (url: string) =>
  (await place.covey("exec", "app", "python3", "/client.py", url)).trim();

/** The distinct outcomes of the logins since then. */
async function outcomesSince(since: Date): Promise<string[]> {
  const text = await place.covey("logs", "app", "--since", since.toISOString());
  return [...new Set(text.match(/\w+_URL (admitted|refused|failed).*/g))].sort();
}

/** The members' own logins, at the addresses that the app has for its clients. */
async function membersUrls(): Promise<string[]> {
  const logins = [
    ["db", "ADMIN_URL", "replicator"],
    ["cache", "CACHE_URL", "covey"],
  ] as const;
  return Promise.all(
    logins.map(async ([service, variable, user]) => {
      const password = await place.covey("exec", service, "cat", "/run/secrets/members");
      return (await urlOf(variable)).replace(/\/\/.*@/, `//${user}:${password}@`);
    }),
  );
}

beforeAll(async () => {
  place.project.environment["XDG_STATE_HOME"] = place.project.dir;
  place.project.deadlineMs = 900_000;
  images = [];
  for (const ensure of [
    ensureExampleShopImage,
    ensurePostgresImage,
    ensureValkeyImage,
    ensureRabbitMQImage,
  ])
    images.push(await ensure(() => undefined));
  await place.up(3, images);
  expectDone(await deploy("shop"));
});

afterAll(() => place.down());

it("changes a database's password without a failed login, and then refuses the former one", async () => {
  const [since, former] = [new Date(), await urlOf("SHOP_URL")];
  expectDone(await deploy("it's (the) second: ü"));
  await awaitEndOfFormer(place.covey);
  expect(await outcomesSince(since)).toEqual(variables.map((one) => `${one} admitted`).sort());
  expect(await tryLogin(former)).toBe("refused");
});

it("keeps the former password, and only that, for a client that is rolled back", async () => {
  const [since, former] = [new Date(), await urlOf("SHOP_URL")];
  await place.covey(
    "exec",
    "db",
    "psql",
    "-c",
    "create role analyst login password 'own' in role shop",
  );
  expect((await deploy(third, ["false"])).text).toContain("rolled back");
  expect(await tryLogin(former)).toBe("admitted");
  expect(await tryLogin(former.replace(/:[^:]*@/, `:${third}@`))).toBe("admitted");
  expect(await tryLogin(former.replace(/\/\/.*@/, "//analyst:own@"))).toBe("admitted");
  for (const guess of ["shop", "third", "own"])
    expect(await tryLogin(former.replace(/:[^:]*@/, `:${guess}@`))).toBe("refused");
  expectDone(await deploy(third));
  await awaitEndOfFormer(place.covey);
  expect(await outcomesSince(since)).toEqual(variables.map((one) => `${one} admitted`).sort());
  expect(await tryLogin(former)).toBe("refused");
});

it("changes the generated passwords in a rotation, and refuses no client meanwhile", async () => {
  const since = new Date();
  const former = [...(await Promise.all(variables.slice(1).map(urlOf))), ...(await membersUrls())];
  for (const url of former) expect(await tryLogin(url)).toBe("admitted");
  place.options = { secretsVersion: 2 };
  expectDone(await deploy(third));
  await awaitEndOfFormer(place.covey);
  // Each switchover cuts connections, as in any update of the members.
  expect((await outcomesSince(since)).filter((one) => one.endsWith("refused"))).toEqual([]);
  for (const url of former) expect(await tryLogin(url)).toBe("refused");
  for (const url of [...(await Promise.all(variables.map(urlOf))), ...(await membersUrls())])
    expect(await tryLogin(url)).toBe("admitted");
  expectDone(await place.project.plan());
});
