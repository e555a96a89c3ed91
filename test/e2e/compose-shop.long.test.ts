/**
 * A new user imports the compose project in compose-shop/ and deploys it, unedited, to three hosts.
 * It has a built app, a migration, PostgreSQL, Redis, and nginx with a mounted file.
 */
import { defaultImageTable } from "../../constructs/src/systems/default-images";
import { copyFileSync, cpSync, mkdirSync, statSync, writeFileSync } from "node:fs";
import { connect } from "node:net";
import { join } from "node:path";
import type { TaskView } from "../../agent/src/contract/index";
import { coveyCli } from "../../scripts/covey";
import { ensureNginxImage, ensurePlainPostgresImage } from "../../scripts/images/compose-images";
import { ensureHaproxyImage } from "../../scripts/images/haproxy-image";
import { ensureRedisImage } from "../../scripts/images/redis-image";
import { Lab } from "../../scripts/lab/lab";
import { binDir } from "../../scripts/paths";
import { packForNpm } from "../../scripts/release/npm-package";
import { waitFor } from "../../scripts/wait";
import { NewUser, npmOfMachine, programOnPath, bothStreams } from "./new-user";
import { standInForImages } from "./stand-in-images";
import { ask } from "./traffic";

jest.setTimeout(1_800_000);

const password = "s3cret-0f-the-shop";
const motto = `Pay $5, or \${x}, "as is" and 'now' %{y}`;
const engine = "cdktn";
const quiet = (): void => undefined;
let user: NewUser;
let lab: Lab;

async function install(): Promise<void> {
  await user.runs("npm", "init", "-y");
  await user.runs("npm", "install", "--no-audit", "--no-fund", await packForNpm(user.home));
}

beforeAll(async () => {
  user = new NewUser({
    project: "compose-shop",
    programs: {
      ...Object.fromEntries(["npm", "npx"].map((name) => [name, programOnPath(name)])),
      ...Object.fromEntries(["terraform", "consul"].map((name) => [name, join(binDir, name)])),
      node: process.execPath,
      ssh: join(__dirname, "ssh-of-home.sh"),
    },
    env: await npmOfMachine(),
  });
  lab = new Lab(join(user.home, "../lab"));
  const images = {
    [defaultImageTable.haproxy.image]: await ensureHaproxyImage(quiet),
    "postgres:15": await ensurePlainPostgresImage(quiet),
    "redis:7": await ensureRedisImage(quiet),
    "nginx:stable": await ensureNginxImage(quiet),
  };
  await lab.up({ hosts: 3, diskMib: 8192 });
  await Promise.all([install(), standInForImages(lab, images, user.home)]);
  const { hosts, keyFile } = lab.state;
  const ssh = join(user.home, ".ssh");
  mkdirSync(ssh);
  copyFileSync(keyFile, join(ssh, "id_ed25519"));
  writeFileSync(join(ssh, "known_hosts"), hosts.map((h) => `${h.address} ${h.hostKey}\n`).join(""));
  const config = `IdentityFile ${ssh}/id_ed25519\nUserKnownHostsFile ${ssh}/known_hosts\n`;
  writeFileSync(join(ssh, "config"), config);
  cpSync(join(__dirname, "compose-shop"), user.folder, { recursive: true });
  writeFileSync(join(user.folder, ".env"), `DB_PASSWORD=${password}\n`);
});

afterAll(async () => {
  await lab.down();
  user.leave();
});

const covey = coveyCli({
  launch: (words) => user.tries("npx", "covey", ...words),
  text: bothStreams,
});

async function taskOf(service: string): Promise<TaskView> {
  return waitFor({ what: `one instance of ${service}`, deadlineMs: 180_000 }, async () => {
    const tasks = await covey.json("tasks", `shop-${service}`, "--wait", "60");
    const running = tasks.filter((t) => t.state === "TASK_RUNNING");
    return running.length === 1 ? running[0] : undefined;
  });
}

async function expectShopAt(host: string): Promise<void> {
  const what = `the shop at ${host}`;
  const { text, headers } = await waitFor({ what, deadlineMs: 240_000, everyMs: 500 }, () =>
    ask({ host, port: 8080, path: "/tea" }).then(
      (answer) => (answer.status === 200 ? answer : undefined),
      () => undefined,
    ),
  );
  expect(JSON.parse(text)).toEqual({ goods: ["tea"], visits: expect.any(Number) as number, motto });
  expect(headers["x-asked"]).toBe("GET /tea");
}

function accepts(host: string, port: number): Promise<boolean> {
  const socket = connect({ host, port, timeout: 3000 });
  return new Promise<boolean>((resolve) => {
    socket.on("connect", () => resolve(true));
    socket.on("timeout", () => resolve(false)).on("error", () => resolve(false));
  }).finally(() => socket.destroy());
}

it("imports the project, and keeps the password out of the program and the output", async () => {
  const said = await covey("init", "--compose", ...lab.hosts.map((one) => `root@${one.address}`));
  expect(said + user.text("compose.ts")).not.toContain(password);
  expect(said).not.toContain("TODO");
  expect(statSync(join(user.folder, "secrets.auto.tfvars.json")).mode & 0o777).toBe(0o600);
  expect(user.text(".gitignore")).toContain("*.tfvars*");
});

it("deploys it unedited, and every host answers on the published port", async () => {
  expect(await user.runs("npx", engine, "deploy", "--auto-approve")).not.toContain(password);
  for (const { address } of lab.hosts) await expectShopAt(address);
});

it("keeps the port that was bound to 127.0.0.1 closed to strangers", async () => {
  const { address, ports } = await taskOf("db");
  const hostPort = ports[0]?.hostPort ?? 0;
  const neighbour = lab.hosts.find((one) => one.address !== address);
  await neighbour?.shell(`timeout 10 bash -c ': </dev/tcp/${address}/${hostPort}'`);
  expect(await Promise.all([5432, hostPort].map((port) => accepts(address, port)))).toEqual([
    false,
    false,
  ]);
});

it("answers again after the app's host has died", async () => {
  // Services fill one node first, and a volume waits for its node. So the app must leave the database.
  const db = await taskOf("db");
  await covey("drain", db.node, "--deadline", "3600");
  const app = await waitFor({ what: "the app apart from db", deadlineMs: 180_000 }, async () => {
    const task = await taskOf("app");
    return task.node === db.node ? undefined : task;
  });
  await covey("undrain", db.node);
  await lab.hosts.find(({ address }) => address === app.address)?.kill();
  for (const { address } of lab.hosts) if (address !== app.address) await expectShopAt(address);
  expect((await taskOf("app")).node).not.toBe(app.node);
});
