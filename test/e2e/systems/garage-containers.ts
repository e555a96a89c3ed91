/** One Garage as plain containers on loopback addresses, so that a test decides when and on what each runs. */
import { createHash } from "node:crypto";
import { chmodSync, cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { forGarage } from "../../../constructs/src/systems/garage/bucket";
import { synthesized } from "../../../constructs/test/synthesized";
import { attempt, type CommandResult, run } from "../../../scripts/command";
import { repository } from "../../../scripts/paths";
import { waitFor } from "../../../scripts/wait";
import { ask, type Site } from "./uploads";

const sources = join(repository, "constructs/src");
const net = "127.62.0";
const addressOf = (member: number): string => `${net}.${member + 1}`;
const statusPort = 3909;
const declared = synthesized((cluster) => void cluster.addGarage("files"))("service", "files").env;

type Texts = Readonly<Record<string, string>>;

export class GarageContainers {
  readonly folder = mkdtempSync(join(tmpdir(), "covey-garage-"));
  readonly #started = new Set<string>();
  images = { garage: "", app: "" };
  /** The members that start from now on get these variables. */
  env: Texts = { MEMBERS: "3" };
  readonly patience = {
    deadlineMs: 120_000,
    everyMs: 200,
    explain: (): Promise<string> => this.logs(),
  };

  constructor() {
    const program = join(this.folder, "program");
    cpSync(join(sources, "systems/garage/program/member"), program, { recursive: true });
    cpSync(join(sources, "members/program/supervise"), join(program, "supervise"));
    chmodSync(join(program, "supervise"), 0o755);
  }

  volume(name: number | string): string {
    return join(this.folder, `volume-${name}`);
  }

  async start(...members: number[]): Promise<void> {
    for (const member of members) {
      mkdirSync(this.volume(member), { recursive: true });
      chmodSync(this.volume(member), 0o777);
      await this.#run(member, [...this.#asMember(member, member), "/program/start.py"]);
    }
  }

  /** As Covey does: member 0 gets a copy of the volume, and the others start empty when it is ready. */
  async restore(volume: string, id: string, members: readonly number[]): Promise<void> {
    await this.kill(0, 1, 2);
    this.erase(1, 2);
    await this.copy(volume, 0);
    this.env = { MEMBERS: `${members.length}`, COVEY_RESTORE_ID: id };
    await this.start(0);
    await this.ready(0);
    await this.start(...members.slice(1));
    await this.ready(...members);
  }

  async copy(from: number | string, to: number | string): Promise<void> {
    this.erase(to);
    await run("cp", ["--archive", this.volume(from), this.volume(to)]);
  }

  async ready(...members: number[]): Promise<void> {
    for (const member of members)
      await waitFor(`member ${member}`, this.patience, () => this.isReady(member));
  }

  async isReady(member: number): Promise<boolean> {
    const site = { address: addressOf(member), port: statusPort };
    return (await ask(site, "GET", "/ready")).status === 200;
  }

  /** Starts the keeper of the bucket `media` anew, and waits for it. The first secret is the present one. */
  async keep(secrets: readonly string[], domains = ""): Promise<void> {
    await this.kill("keeper");
    const keys = secrets.map((one, at) => [at ? `key.former-0${at}` : "key", one] as const);
    const env = { BUCKET: "media", DOMAINS: domains, MEMBER_HOST: addressOf(0) };
    await this.#run("keeper", [
      ...this.#secrets("keeper", { buckets: "of buckets", ...Object.fromEntries(keys) }),
      ...variables({ ...env, MEMBER_PORT: declared["PEER_PORT"] ?? "" }),
      `--volume=${sources}/systems/garage/program/keep.py:/keep.py:ro`,
      ...["--network=host", "--user=1000:1000", this.images.garage, "python3", "/keep.py"],
    ]);
    const isReady = () => this.exec("keeper", "test", "-e", "/dev/shm/ready");
    await waitFor("the keeper", this.patience, async () => (await isReady()).code === 0);
  }

  /** Starts an app with this key, which talks to this member. */
  async app(member: number, secret: string): Promise<Site> {
    const [name, address] = [`app-${member}`, `${net}.${member + 11}`];
    await this.kill(name);
    const env = {
      LISTEN: address,
      S3_BUCKET: "media",
      AWS_ENDPOINT_URL: `http://${addressOf(member)}:${declared["S3_PORT"]}`,
      AWS_REGION: declared["REGION"] ?? "",
      AWS_ACCESS_KEY_ID: `GK${createHash("sha256").update(secret).digest("hex").slice(0, 24)}`,
      AWS_SECRET_ACCESS_KEY: secret,
      AWS_EC2_METADATA_DISABLED: "true",
      ...forGarage,
    };
    await this.#run(name, ["--network=host", ...variables(env), this.images.app]);
    const site = { address, port: 8000 };
    await waitFor("the app", this.patience, () => ask(site, "GET", "/"));
    return site;
  }

  web(member: number, domain: string): Site {
    return { address: addressOf(member), port: Number(declared["PORT_WEB"]), domain };
  }

  exec(name: number | string, ...words: string[]): Promise<CommandResult> {
    return attempt("docker", ["exec", this.#container(name), ...words], { deadlineMs: 120_000 });
  }

  /** Runs the work while the member's processes stand still. */
  async paused(member: number, work: () => Promise<unknown>): Promise<void> {
    await run("docker", ["pause", this.#container(member)]);
    await work().finally(() => run("docker", ["unpause", this.#container(member)]));
  }

  /** Runs a program of the members on a volume, without a network. */
  alone(volume: number | string, program: string, ...own: string[]): Promise<CommandResult> {
    const words = [...this.#asMember(0, volume, "none"), `/program/${program}`, ...own];
    return attempt("docker", ["run", "--rm", ...words], { deadlineMs: 120_000 });
  }

  async kill(...names: (number | string)[]): Promise<void> {
    await attempt("docker", ["rm", "--force", ...names.map((name) => this.#container(name))]);
    for (const name of names) this.#started.delete(`${name}`);
  }

  erase(...volumes: (number | string)[]): void {
    for (const one of volumes) rmSync(this.volume(one), { recursive: true, force: true });
  }

  async logs(): Promise<string> {
    const all = [...this.#started].map(async (name) => {
      const words = ["logs", "--tail=25", this.#container(name)];
      const { stdout, stderr } = await attempt("docker", words);
      return `=== ${name}\n${stdout}${stderr}`;
    });
    return (await Promise.all(all)).join("\n");
  }

  async down(): Promise<void> {
    await this.kill(...this.#started);
    rmSync(this.folder, { recursive: true, force: true });
  }

  #asMember(member: number, volume: number | string, network = "host"): string[] {
    const own = { COVEY_SERVICE: "files", COVEY_MEMBER: `${member}`, HOST: addressOf(member) };
    return [
      ...["--init", "--user=1000:1000", "--read-only", "--tmpfs=/tmp", `--network=${network}`],
      ...[0, 1, 2].map((one) => `--add-host=files--${one}.service.consul:${addressOf(one)}`),
      ...[`--volume=${this.folder}/program:/program:ro`, `--volume=${this.volume(volume)}:/data`],
      ...this.#secrets("member", { members: "of members", buckets: "of buckets" }),
      ...variables({ ...declared, ...own, PORT_STATUS: `${statusPort}`, ...this.env }),
      ...[this.images.garage, "python3", "-B"],
    ];
  }

  #secrets(owner: string, secrets: Texts): string[] {
    const folder = mkdtempSync(join(this.folder, `secrets-${owner}-`));
    chmodSync(folder, 0o755);
    for (const [name, text] of Object.entries(secrets)) writeFileSync(join(folder, name), text);
    return [`--volume=${folder}:/run/secrets:ro`];
  }

  async #run(name: number | string, words: readonly string[]): Promise<void> {
    this.#started.add(`${name}`);
    await run("docker", ["run", "--detach", `--name=${this.#container(name)}`, ...words]);
  }

  #container(name: number | string): string {
    return `${basename(this.folder).toLowerCase()}-${name}`;
  }
}

function variables(env: Texts): string[] {
  return Object.entries(env).map(([name, value]) => `--env=${name}=${value}`);
}
