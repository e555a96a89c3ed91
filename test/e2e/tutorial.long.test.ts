/** A new user follows docs/tutorial.md on three hosts: its files, its commands and their output. */
import { copyFileSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { runsCdktn } from "../../agent/src/cli/init/toolchain";
import { attempt, run } from "../../scripts/command";
import { ensureHaproxyImage } from "../../scripts/images/haproxy-image";
import { ensurePostgresImage } from "../../scripts/images/postgres-image";
import { ensureResticImage } from "../../scripts/images/restic-image";
import { AcmeServer, ensureCaddy } from "../../scripts/lab/acme-server";
import { Lab } from "../../scripts/lab/lab";
import { binDir, dockerSocket, repository } from "../../scripts/paths";
import { packForNpm } from "../../scripts/release/npm-package";
import { NewUser, npmOfMachine, programOnPath } from "./new-user";
import { stepsOf, type PageStep } from "./page-steps";
import { standInForImages } from "./stand-in-images";

jest.setTimeout(1_800_000);

const page = readFileSync(join(repository, "docs/tutorial.md"), "utf8");
const domain = "shop.example.test";
const docker = ["-H", `unix://${dockerSocket}`];
const base = { official: "debian:12-slim", local: "covey-system-base:1" };
const quiet = (): void => undefined;
let user: NewUser;
let lab: Lab;
let isBaseOurs = false;
let lastSaid = "";
/** All that differs from the page, besides the images: a text of the page, and what replaces it. */
let substitutions: Readonly<Record<string, string>>;

/** No registry can be reached, so local images get the names of the official ones. */
async function provideImages(images: Readonly<Record<string, string>>): Promise<void> {
  isBaseOurs = (await attempt("docker", [...docker, "inspect", base.official])).code !== 0;
  if (isBaseOurs) await run("docker", [...docker, "tag", base.local, base.official]);
  await standInForImages(lab, images, user.home);
}

/** The user has logged in to the hosts before, and the domain leads to them. */
async function introduce(root: string): Promise<void> {
  const { hosts, keyFile } = lab.state;
  const at = (name: string): string => join(user.home, name);
  const { address } = lab.host("h2");
  mkdirSync(at(".ssh"));
  copyFileSync(keyFile, at(".ssh/id_ed25519"));
  writeFileSync(at(".ssh/known_hosts"), hosts.map((h) => `${h.address} ${h.hostKey}\n`).join(""));
  writeFileSync(at("root.crt"), root);
  writeFileSync(at(".curlrc"), `cacert ${at("root.crt")}\nresolve ${domain}:443:${address}\n`);
  for (const host of lab.hosts) await host.shell(`echo '${address} ${domain}' >> /etc/hosts`);
}

beforeAll(async () => {
  user = new NewUser({
    project: "work",
    programs: {
      ...Object.fromEntries(["npm", "npx"].map((name) => [name, programOnPath(name)])),
      ...Object.fromEntries(["terraform", "consul"].map((name) => [name, join(binDir, name)])),
      node: process.execPath,
    },
    env: await npmOfMachine(),
  });
  lab = new Lab(join(user.home, "../lab"));
  await ensureCaddy();
  const images = {
    "haproxy:3.0": await ensureHaproxyImage(quiet),
    "ghcr.io/zalando/spilo-18:4.1-p2": await ensurePostgresImage(quiet),
    "restic/restic:0.18.1": await ensureResticImage(quiet),
  };
  await lab.up({ hosts: 3, diskMib: 10_240 });
  const [packed] = await Promise.all([packForNpm(user.folder), provideImages(images)]);
  const authority = new AcmeServer(lab.host("h1"));
  const root = await authority.start();
  await introduce(root);
  const engine = runsCdktn(process.versions.node) ? "cdktn" : "cdktf";
  substitutions = {
    "../covey-VERSION.tgz": packed,
    ...Object.fromEntries(lab.hosts.map(({ address }, at) => [`@10.0.0.${at + 1}`, `@${address}`])),
    "shop.example.org": domain,
    'email: "ops@example.org"': `email: "ops@example.test", directory: "${authority.directory}", directoryCa: ${JSON.stringify(root)}`,
    "s3:s3.example.org/backups/shop": `sftp:root@${lab.host("h1").address}:/tmp/backups`,
    AWS_ACCESS_KEY_ID: "SSH_KNOWN_HOSTS",
    AWS_SECRET_ACCESS_KEY: "SSH_KEY",
    YOUR_KEY_ID: '"$(cat ~/.ssh/known_hosts)"',
    YOUR_SECRET_KEY: '"$(cat ~/.ssh/id_ed25519)"',
    "npx cdktf deploy": `npx ${engine} deploy --auto-approve`,
    "npx cdktf destroy": `npx ${engine} destroy --auto-approve`,
    '"cdktf"': `"${engine}"`,
  };
});

afterAll(async () => {
  await lab.down();
  if (isBaseOurs) await run("docker", [...docker, "rmi", "--no-prune", base.official]);
  user.leave();
});

async function take(step: PageStep): Promise<void> {
  if (step.kind === "run") {
    const said = await type(step.command, step.shows);
    for (const line of step.shows) expect(said).toContain(line);
    return;
  }
  const file = join(user.folder, "shop", step.file);
  if (step.kind === "write") {
    writeFileSync(file, step.text);
    return;
  }
  const text = readFileSync(file, "utf8");
  expect(text).toContain(step.from);
  writeFileSync(file, text.split(step.from).join(step.to));
}

async function type(command: string, shows: readonly string[] = []): Promise<string> {
  const words = [join(__dirname, "typed-line.sh"), command];
  const startMs = performance.now();
  const said = command.endsWith(" -f")
    ? await user.follows(shows, "bash", ...words)
    : await user.runs("bash", ...words).catch(explain);
  lastSaid = said;
  const seconds = ((performance.now() - startMs) / 1000).toFixed(0);
  process.stderr.write(`tutorial: ${seconds} s: ${command}\n`);
  return said;
}

/** The cause of a failure often lies in the step before, and the cluster is gone after the test. */
async function explain(cause: unknown): Promise<never> {
  const look = "npx covey status; npx covey tasks; npx covey why front";
  const { stdout } = await user.tries("bash", join(__dirname, "typed-line.sh"), look);
  throw new Error(`the step before said:\n${lastSaid.slice(-2500)}\n${stdout}`, { cause });
}

it("leads from an empty folder to a restored database", async () => {
  // If one were missing, the test would ask the real authority or the machines of the example.
  expect(Object.keys(substitutions).filter((text) => !page.includes(text))).toEqual([]);
  const here = Object.entries(substitutions).reduce(
    (text, [from, to]) => text.split(from).join(to),
    page,
  );
  const steps = stepsOf(here);
  for (const step of steps.slice(0, -1)) await take(step);
  await type("npx tsc --noEmit");
  for (const step of steps.slice(-1)) await take(step);
  for (const host of lab.hosts) expect(await host.shell("docker ps -q")).toBe("");
});
