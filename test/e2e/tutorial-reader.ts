import { defaultImageTable } from "../../constructs/src/systems/default-images";
import { copyFileSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { coveyCli } from "../../scripts/covey";
import { ensureHaproxyImage } from "../../scripts/images/haproxy-image";
import { ensurePostgresBase } from "../../scripts/images/postgres-image";
import { ensureResticImage } from "../../scripts/images/restic-image";
import { AcmeServer, ensureCaddy } from "../../scripts/lab/acme-server";
import { Lab } from "../../scripts/lab/lab";
import type { LabHost } from "../../scripts/lab/lab-host";
import { binDir, repository } from "../../scripts/paths";
import { findProgram } from "../../scripts/programs";
import { packForNpm } from "../../scripts/release/npm-package";
import { installPackages } from "../../scripts/setup-steps/debian-package";
import { NewUser, npmOfMachine, programOnPath } from "./new-user";
import { stepsOf, type PageStep } from "./page-steps";
import { lendName, standInForImages } from "./stand-in-images";

const page = readFileSync(join(repository, "docs/start/tutorial.md"), "utf8");
export const domain = "shop.example.test";
export const secondDomain = "outlet.example.test";
const restic = "restic/restic:0.18.1";
const typedLine = join(__dirname, "typed-line.sh");
const quiet = (): void => undefined;
export const engine = "cdktn";

type Substitutions = Readonly<Record<string, string>>;

interface Setting {
  readonly cloud: boolean;
  /** The host with the certificate authority and the backups. `h4` is a further one. Default: `h1`. */
  readonly outside?: "h1" | "h4";
  /** The server to which the domains lead. Default: `h2`. */
  readonly entry?: string;
  /** The size of each host's disk. Default: 10 GiB. */
  readonly diskMib?: number;
}

/** A new user who follows docs/start/tutorial.md on three hosts of a lab. */
export class TutorialReader {
  readonly covey = coveyCli({
    launch: async (words) => ({
      code: 0,
      stdout: await this.type(`npx covey ${words.join(" ")}`),
      stderr: "",
    }),
  });
  readonly lab: Lab;
  /** All that differs from the page. */
  #substitutions: Substitutions = {};
  /** The load balancer's prop that leads to the lab's certificate authority. */
  #https = "";
  /** The local image for each official one. */
  #images: Readonly<Record<string, string>> = {};
  /** Each ends the use of an official name in the user's own Docker. */
  readonly #lent: (() => Promise<void>)[] = [];
  #lastSaid = "";

  private constructor(private readonly user: NewUser) {
    this.lab = new Lab(join(user.home, "../lab"));
  }

  static async create(): Promise<TutorialReader> {
    const programs = {
      ...Object.fromEntries(["npm", "npx"].map((name) => [name, programOnPath(name)])),
      ...Object.fromEntries(["terraform", "consul"].map((name) => [name, join(binDir, name)])),
      node: process.execPath,
      ssh: join(__dirname, "ssh-of-home.sh"),
    };
    return new TutorialReader(
      new NewUser({ project: "work", programs, env: await npmOfMachine() }),
    );
  }

  get servers(): readonly LabHost[] {
    return this.lab.hosts.slice(0, 3);
  }

  get project(): string {
    return join(this.user.folder, "shop");
  }

  /** Provides all that the page asks for at its top. */
  async setUp({ cloud, outside = "h1", entry = "h2", diskMib = 10_240 }: Setting): Promise<void> {
    const { lab, user } = this;
    if (findProgram("psql") === undefined) await installPackages(["postgresql-client"]);
    await ensureCaddy();
    this.#images = {
      [defaultImageTable.haproxy.image]: await ensureHaproxyImage(quiet),
      [defaultImageTable.postgres.image]: await ensurePostgresBase(quiet),
      [restic]: await ensureResticImage(quiet),
    };
    await lab.up({ hosts: outside === "h4" ? 4 : 3, diskMib, cloud });
    const [packed] = await Promise.all([packForNpm(user.folder), this.#provideImages()]);
    const authority = new AcmeServer(lab.host(outside));
    const root = await authority.start();
    await this.#introduce(root, lab.host(entry), [domain, secondDomain]);
    this.#https = `{ directory: "${authority.directory}", directoryCa: ${JSON.stringify(root)} }`;
    this.#substitutions = {
      "../covey-VERSION.tgz": packed,
      "root@203.0.113.1 root@203.0.113.2 root@203.0.113.3": this.servers
        .map((host) => `root@${host.publicAddress}`)
        .join(" "),
      "shop.example.org": domain,
      "outlet.example.org": secondDomain,
      "s3:s3.example.org/backups/shop": `sftp:root@${lab.host(outside).publicAddress}:/tmp/backups`,
      AWS_ACCESS_KEY_ID: "SSH_KNOWN_HOSTS",
      AWS_SECRET_ACCESS_KEY: "SSH_KEY",
      YOUR_KEY_ID: '"$(cat ~/.ssh/known_hosts)"',
      YOUR_SECRET_KEY: '"$(cat ~/.ssh/id_ed25519)"',
      "npx covey deploy": "npx covey deploy --yes",
      "npx covey destroy": "npx covey destroy --yes",
    };
    // If one were missing, the test would ask the machines of the example.
    expect(missingIn(page, this.#substitutions)).toEqual([]);
  }

  async leave(): Promise<void> {
    await this.lab.down();
    for (const giveBack of this.#lent) await giveBack();
    this.user.leave();
  }

  /**
   * Takes all steps but the last, which removes the cluster.
   * @param own as for `stepsIn`
   */
  async build(own: Substitutions = {}): Promise<void> {
    await this.take(this.stepsIn(page, own).slice(0, -1));
    await this.type("npx tsc --noEmit");
  }

  /**
   * The steps of a text of the manual, as they apply to this lab.
   * @param own what else differs: a part of the text, and what replaces it
   */
  stepsIn(text: string, own: Substitutions = {}): PageStep[] {
    expect(missingIn(text, own)).toEqual([]);
    const front = 'addLoadBalancer("front"';
    const [from, to] = [`${front})`, `${front}, { https: ${this.#https} })`];
    // An edit fails if its text is missing, so no deploy asks the real authority.
    return stepsOf(substituted(text, { ...this.#substitutions, ...own })).flatMap<PageStep>(
      (step) =>
        step.kind === "run" && step.command.includes("covey init --domain")
          ? [step, { kind: "edit", file: "main.ts", from, to }]
          : step,
    );
  }

  async take(steps: readonly PageStep[]): Promise<void> {
    const left = [...steps];
    while (left.length > 0) await this.#takeNext(left);
  }

  /** Boots a server with an empty disk and a new host key, as after a rebuild by its provider. */
  async reinstall(name: string): Promise<void> {
    await this.lab.erase(name);
    await this.lab.boot(name);
    await standInForImages({ hosts: [this.lab.host(name)] }, this.#images, this.user.home);
  }

  /** Returns the containers that still run afterwards. */
  async remove(): Promise<string> {
    await this.take(this.stepsIn(page).slice(-1));
    return (await Promise.all(this.servers.map((host) => host.shell("docker ps -q")))).join("");
  }

  /** Resolves to the output of a line in the user's shell. @throws Error if it fails */
  async type(command: string): Promise<string> {
    const startMs = performance.now();
    const said = await this.user
      .runs("bash", typedLine, command)
      .catch((cause: unknown) => this.#explain(cause));
    this.#lastSaid = said;
    const seconds = ((performance.now() - startMs) / 1000).toFixed(0);
    process.stderr.write(`tutorial: ${seconds} s: ${command}\n`);
    return said;
  }

  /** Runs a command in a second terminal. Once it shows these texts, `use` runs, and then Ctrl-C. */
  during(
    command: string,
    shows: readonly string[],
    use?: (said: string) => Promise<void>,
  ): Promise<void> {
    return this.user.follows(["bash", typedLine, `exec ${command}`], shows, use);
  }

  async #takeNext(steps: PageStep[]): Promise<void> {
    const step = steps.shift();
    if (step === undefined) throw new Error("the page has no further step");
    if (step.kind !== "run") {
      this.#change(step);
      return;
    }
    const { command, shows } = step;
    if (command.endsWith(" -f")) return this.during(command, shows);
    if (command.includes("covey forward"))
      return this.during(command, shows, () => this.#takeNext(steps));
    const said = await this.type(command);
    for (const line of shows) expect(said).toContain(line);
  }

  #change(step: Exclude<PageStep, { kind: "run" }>): void {
    const file = join(this.project, step.file);
    if (step.kind === "write") {
      writeFileSync(file, step.text);
      return;
    }
    const text = readFileSync(file, "utf8");
    expect(text).toContain(step.from);
    writeFileSync(file, text.split(step.from).join(step.to));
  }

  /** The cause of a failure often lies in the step before, and the cluster is gone after the test. */
  async #explain(cause: unknown): Promise<never> {
    const look = "npx covey status; npx covey tasks; npx covey why front";
    const { stdout } = await this.user.tries("bash", typedLine, look);
    throw new Error(`the step before said:\n${this.#lastSaid.slice(-2500)}\n${stdout}`, { cause });
  }

  /** No registry can be reached, so local images get the names of the official ones. */
  async #provideImages(): Promise<void> {
    // The user's Docker builds the app, and `covey rebuild` runs restic in it.
    const ofUser = {
      "debian:bookworm-slim": "covey-system-base:1",
      [restic]: await ensureResticImage(quiet),
    };
    for (const [official, local] of Object.entries(ofUser))
      this.#lent.push(await lendName(official, local));
    await standInForImages({ hosts: this.servers }, this.#images, this.user.home);
  }

  /** The user has logged in to the hosts before, and the domains lead to them. */
  async #introduce(root: string, entry: LabHost, domains: readonly string[]): Promise<void> {
    const { lab, user } = this;
    const { hosts, keyFile } = lab.state;
    const at = (name: string): string => join(user.home, name);
    const [key, known] = [at(".ssh/id_ed25519"), at(".ssh/known_hosts")];
    const address = entry.publicAddress;
    mkdirSync(at(".ssh"));
    copyFileSync(keyFile, key);
    writeFileSync(
      known,
      hosts.map((h) => `${h.publicAddress ?? h.address} ${h.hostKey}\n`).join(""),
    );
    writeFileSync(at(".ssh/config"), `IdentityFile ${key}\nUserKnownHostsFile ${known}\n`);
    writeFileSync(at("root.crt"), root);
    const resolved = domains.map((one) => `resolve ${one}:443:${address}\n`);
    writeFileSync(at(".curlrc"), `cacert ${at("root.crt")}\n${resolved.join("")}`);
    for (const host of lab.hosts)
      await host.shell(`echo '${address} ${domains.join(" ")}' >> /etc/hosts`);
  }
}

function missingIn(text: string, substitutions: Substitutions): string[] {
  return Object.keys(substitutions).filter((part) => !text.includes(part));
}

/** Reads the text once, because the lab's addresses may look like those of the page. */
function substituted(text: string, substitutions: Substitutions): string {
  const parts = Object.keys(substitutions).map((part) => part.replace(/\W/g, "\\$&"));
  return text.replace(new RegExp(parts.join("|"), "g"), (part) => substitutions[part] ?? part);
}
