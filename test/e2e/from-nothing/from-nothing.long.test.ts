/**
 * One `cdktf deploy` on an empty account of AWS ends with WordPress on MariaDB behind HTTPS. The server
 * with the data freezes, and the cloud's fence brings the site back. One edit replaces that server.
 */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { loadavg, tmpdir } from "node:os";
import { join } from "node:path";
import { attempt, type CommandResult } from "../../../scripts/command";
import { coveyCli } from "../../../scripts/covey";
import { ensureHaproxyImage } from "../../../scripts/images/haproxy-image";
import { ensureMariaDbImage } from "../../../scripts/images/mariadb-image";
import { ensureResticImage } from "../../../scripts/images/restic-image";
import { ensureWordPressImage } from "../../../scripts/images/wordpress-image";
import { AcmeServer, ensureCaddy } from "../../../scripts/lab/acme-server";
import { AwsAccount } from "../../../scripts/lab/aws/aws-account";
import { Lab } from "../../../scripts/lab/lab";
import { repository } from "../../../scripts/paths";
import { projectEnvironment } from "../../../scripts/project-environment";
import { waitFor, waitToPass } from "../../../scripts/wait";
import type { LabFacts } from "./lab";

jest.setTimeout(1_500_000);

const domain = "blog.example.test";
const fenceMs = 30_000;
const patience = { deadlineMs: 300_000, everyMs: 1000 };
const folder = mkdtempSync(join(tmpdir(), "covey-from-nothing-"));
const project = join(folder, "blog");
const lab = new Lab(join(folder, "lab"));
const account = new AwsAccount(lab, 16_384);
const covey = coveyCli({ launch: (words) => onLaptop("covey", ...words) });
const say = (line: string) => process.stderr.write(`from-nothing: ${line}\n`);
const program = readFileSync(join(__dirname, "blog-program.ts"), "utf8");
let empty: readonly string[];
/** The node with the database, and the public address of another. */
let victim: string;
let door: string;
let nonce: string;

function onLaptop(...command: string[]): Promise<CommandResult> {
  const [name, ...args] = account.laptop.command(...command);
  const env = { ...projectEnvironment(), ...account.environment };
  return attempt(name, args, { cwd: project, env, deadlineMs: 1_200_000 });
}

async function cdktf(verb: "deploy" | "destroy"): Promise<void> {
  const { code, stdout, stderr } = await onLaptop("cdktf", verb, "--auto-approve");
  expect(code === 0 ? "done" : (stdout + stderr).slice(-8000)).toBe("done");
  await account.followed();
}

async function site(path: string, ...more: string[]): Promise<string> {
  const trust = ["--cacert", "root.crt", "--resolve", `${domain}:443:${door}`];
  const words = ["-fsS", "-m", "20", "-b", "cookies", "-c", "cookies", ...trust, ...more];
  const { code, stdout, stderr } = await onLaptop("curl", ...words, `https://${domain}${path}`);
  if (code !== 0) throw new Error(stderr);
  return stdout;
}

const tags = "/index.php?rest_route=/wp/v2/tags";
const addTag = (name: string) => site(tags, "-H", `X-WP-Nonce: ${nonce}`, "-d", `name=${name}`);
const member = async () => (await covey.json("volumes why", "db")).members[0];
const causes = async () => (await covey.json("problems")).map(({ cause }) => cause);
const hostOf = async (node: string) => (await account.instance(`blog-${node}`)).host;

async function tagNames(): Promise<string[]> {
  const all = JSON.parse(await site(`${tags}&per_page=100`)) as { name: string }[];
  return all.map(({ name }) => name);
}

/** The user points the domain at the servers as soon as they have addresses. */
async function pointDomain(): Promise<void> {
  const instances = await waitFor("three servers", patience, async () => {
    const all = (await account.contents()).instances.filter((one) => one.publicAddress);
    return all.length === 3 && all;
  });
  await account.followed();
  const lines = instances.map(({ publicAddress }) => `${publicAddress} ${domain}`).join("\n");
  const hosts = await Promise.all([1, 2, 3].map((number) => hostOf(`node-${number}`)));
  for (const host of [lab.host("h1"), ...hosts]) await host.shell(`echo '${lines}' >>/etc/hosts`);
}

async function labFacts(): Promise<LabFacts> {
  const quiet = () => undefined;
  const [haproxy, restic] = [await ensureHaproxyImage(quiet), await ensureResticImage(quiet)];
  const [mariadb, wordpress] = [await ensureMariaDbImage(quiet), await ensureWordPressImage(quiet)];
  await ensureCaddy();
  await lab.up({ hosts: 1, diskMib: 4096 });
  for (const image of [haproxy, restic, mariadb, wordpress]) await lab.push(image);
  await account.open();
  const { registry, keyFile, hosts } = lab.state;
  const at = (image: string): string => `${registry}/${image}`;
  const authority = new AcmeServer(lab.host("h1"));
  return {
    login: {
      sshKeys: [readFileSync(`${keyFile}.pub`, "utf8")],
      login: { privateKeyFile: keyFile },
    },
    key: { accessKeyId: "AKIAOFTHELABONLY", secretAccessKey: "lab", endpoint: account.endpoint },
    images: { haproxy: at(haproxy), mariadb: at(mariadb), wordpress: at(wordpress) },
    https: { directory: authority.directory, directoryCa: await authority.start() },
    repository: {
      repository: `sftp:root@${lab.host("h1").address}:/tmp/backups`,
      image: at(restic),
      password: "a password of one's own",
      credentials: {
        SSH_KEY: readFileSync(keyFile, "utf8"),
        SSH_KNOWN_HOSTS: hosts.map(({ address, hostKey }) => `${address} ${hostKey}`).join("\n"),
      },
    },
  };
}

beforeAll(async () => {
  const facts = await labFacts();
  const settings = { language: "typescript", app: "tsx main.ts", sendCrashReports: "false" };
  const files = {
    "cdktf.json": JSON.stringify({ ...settings, projectId: "blog" }),
    "lab.json": JSON.stringify(facts),
    "lab.ts": readFileSync(join(__dirname, "lab.ts"), "utf8"),
    "main.ts": program,
    "root.crt": facts.https.directoryCa,
  };
  mkdirSync(project);
  for (const [name, text] of Object.entries(files)) writeFileSync(join(project, name), text);
  symlinkSync(join(repository, "node_modules"), join(project, "node_modules"));
  empty = (await account.contents()).things;
});

afterAll(async () => {
  await account.close();
  await lab.down();
  rmSync(folder, { recursive: true, force: true });
});

it("serves WordPress by HTTPS after one deploy of at most 20 lines", async () => {
  expect(program.split("\n").filter((line) => !/^(import |$)/.test(line)).length).toBeLessThan(21);
  await Promise.all([cdktf("deploy"), pointDomain()]);
  victim = (await member())?.node ?? "";
  const { instances } = await account.contents();
  door = instances.find(({ name }) => name !== `blog-${victim}`)?.publicAddress ?? "";
  const admin = "user_name=admin&admin_email=admin@example.test&pw_weak=1&weblog_title=Covey";
  await waitFor("the certificate", patience, () => site("/wp-admin/install.php"));
  await site("/wp-admin/install.php?step=2", "-d", `${admin}&admin_password=x&admin_password2=x`);
  expect(await site("/")).toContain("Hello world!");
  await site("/wp-login.php", "-d", "log=admin&pwd=x");
  nonce = await site("/wp-admin/admin-ajax.php?action=rest-nonce");
  await addTag("first");
  expect(await causes()).not.toContain("fence-fails");
});

it("lets nothing take over while the cloud's API fails", async () => {
  await waitFor("a standby copy", patience, async () => (await member())?.standby?.copy);
  const host = await hostOf(victim);
  await account.refuse(["StopInstances"]);
  await host.freeze();
  await waitFor("the problem", patience, async () => (await causes()).includes("fence-waits"));
  expect(await member()).toMatchObject({ node: victim, state: "unreachable" });
  host.thaw();
  await waitFor("the node", patience, async () => !(await causes()).includes("lost"));
  await account.refuse([]);
  // A new master has tried the fence meanwhile.
  await waitFor("the next trial", patience, async () => !(await causes()).includes("fence-fails"));
  await waitToPass("the site", patience, async () => expect(await tagNames()).toContain("first"));
});

it("is back by itself after its server has frozen, and loses no more than what-if has said", async () => {
  const written: { name: string; atMs: number }[] = [];
  await waitFor("a copy with new writes", { ...patience, everyMs: 3000 }, async () => {
    const name = `tag-${Date.now()}`;
    await addTag(name);
    written.push({ name, atMs: Date.now() });
    return ((await member())?.standby?.copy?.atMs ?? 0) > (written[0]?.atMs ?? NaN);
  });
  const askedMs = Date.now();
  const { scenarios } = await covey.json("what-if", victim);
  const effect = scenarios[0]?.effects.find(({ kind, name }) => kind === "volume" && name === "db");
  expect(effect).toMatchObject({ outcome: "pauses", loss: { kind: "since-standby" } });
  await (await hostOf(victim)).freeze();
  const frozenMs = Date.now();
  await waitFor("the site", patience, () => addTag(`after-${Date.now()}`));
  const afterS = (Date.now() - frozenMs - fenceMs) / 1000;
  say(`the site took a write ${afterS} s after the fence's time, at a load of ${loadavg()[0]}`);
  const safe = written.filter(
    ({ atMs }, index) => index === 0 || atMs < askedMs - (effect?.loss?.ageMs ?? 0),
  );
  expect(await tagNames()).toEqual(expect.arrayContaining(safe.map(({ name }) => name)));
  expect((await account.instance(`blog-${victim}`)).state).toBe("stopped");
  expect(await causes()).toContain("fenced");
});

it("replaces that server by one edit", async () => {
  const numbers = [1, 2, 3, 4].filter((number) => `node-${number}` !== victim);
  writeFileSync(join(project, "main.ts"), program.replace("[1, 2, 3]", `[${numbers.join()}]`));
  await cdktf("deploy");
  const { instances } = await account.contents();
  expect(instances.map(({ name }) => name).sort()).toEqual(numbers.map((n) => `blog-node-${n}`));
  expect(await causes()).not.toContain("fenced");
  expect(await tagNames()).toContain("first");
});

it("leaves nothing in the account after a destroy", async () => {
  await cdktf("destroy");
  expect((await account.contents()).things).toEqual(empty);
});
