/** The members of one Valkey as plain containers, so that a test decides when and on what each one runs. */
import { chmodSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { Size } from "../../../constructs/src/size";
import { settingsFile } from "../../../constructs/src/systems/valkey/settings";
import { attempt, type CommandResult, run } from "../../../scripts/command";
import { dockerSocket, repository } from "../../../scripts/paths";
import type { Server } from "./valkey-client";

const program = join(repository, "constructs/src/systems/valkey/program");
const engine = ["-H", `unix://${dockerSocket}`];
const docker = (...words: string[]) => run("docker", [...engine, ...words]);
const password = '#a it\'s "a" pass\\word: ü';
const ports = { VALKEY_PORT: "6379", PEER_PORT: "16379", PORT_STATUS: "31000" };

export class ValkeyContainers {
  readonly #folder = mkdtempSync(join(tmpdir(), "covey-valkey-"));
  readonly #name = basename(this.#folder).toLowerCase();
  readonly #addresses = new Map<number, string>();
  #image = "";
  /** The variables of the members that start from now on. */
  env: Readonly<Record<string, string>> = { MEMBERS: "3" };

  async up(image: string): Promise<void> {
    this.#image = image;
    await docker("network", "create", this.#name);
  }

  async down(): Promise<void> {
    await this.kill(0, 1, 2);
    await attempt("docker", [...engine, "network", "rm", this.#name]);
    rmSync(this.#folder, { recursive: true, force: true });
  }

  /** @param secret the password among the members */
  async start(member: number, secret = "0123abcd"): Promise<void> {
    const secrets = join(this.#folder, `secrets-${member}`);
    for (const folder of [secrets, this.dataOf(member)]) mkdirSync(folder, { recursive: true });
    chmodSync(this.dataOf(member), 0o777);
    const settings = settingsFile("Valkey", Size.mebibytes(64), {});
    for (const [name, text] of Object.entries({
      password,
      members: secret,
      group: secret,
      "settings.conf": settings,
    }))
      writeFileSync(join(secrets, name), text);
    const env = { ...ports, COVEY_SERVICE: "q", COVEY_MEMBER: `${member}`, ...this.env };
    const mounts = [
      `${program}/member:/program:ro`,
      `${program}/valkey-cli.sh:/valkey-cli.sh:ro`,
      `${secrets}:/run/secrets:ro`,
      `${this.dataOf(member)}:/data`,
    ];
    await docker(
      ...["run", "--detach", "--init", "--name", this.#container(member), "--user", "999:999"],
      ...["--read-only", "--tmpfs", "/tmp:size=1m", "--memory", "64m", "--network", this.#name],
      ...["--network-alias", `q--${member}.service.consul`],
      ...mounts.flatMap((one) => ["--volume", one]),
      ...Object.entries(env).flatMap(([name, value]) => ["--env", `${name}=${value}`]),
      ...[this.#image, "sh", "-c", "HOST=$(hostname -i) exec perl /program/member.pl"],
    );
    const format = "{{range .NetworkSettings.Networks}}{{.IPAddress}}{{end}}";
    this.#addresses.set(member, await this.#inspect(member, format));
  }

  /** Runs a drill's check on a copy, with the secrets of member 0. */
  checkCopy(copy: string): Promise<CommandResult> {
    const mounts = [
      `${program}/member:/program:ro`,
      `${join(this.#folder, "secrets-0")}:/run/secrets:ro`,
      `${this.dataOf(copy)}:/data`,
    ];
    return attempt("docker", [
      ...[...engine, "run", "--rm", "--user", "999:999", "--read-only", "--tmpfs", "/tmp:size=1m"],
      ...["--network", "none", ...mounts.flatMap((one) => ["--volume", one])],
      ...[this.#image, "sh", "/program/check-copy.sh"],
    ]);
  }

  async kill(...members: number[]): Promise<void> {
    const names = members.map((member) => this.#container(member));
    await attempt("docker", [...engine, "rm", "--force", ...names]);
    for (const member of members) this.#addresses.delete(member);
  }

  /** Stops a member as Covey does for an update. */
  async stop(member: number, reason = "update"): Promise<void> {
    for (const question of ["may-stop", "hand-over"]) {
      const { code, stdout } = await this.ask(member, question, reason);
      if (code !== 0) throw new Error(`${question}: ${stdout}`);
    }
    await docker("stop", "--time", "60", this.#container(member));
    expect(await this.#inspect(member, "{{.State.ExitCode}}")).toBe("0");
    await this.kill(member);
  }

  /** Drops the packets from this member to the others, or lets them pass again. */
  async cutOff(member: number, verb: "add" | "delete"): Promise<void> {
    const inside = ["--net", "--target", await this.#inspect(member, "{{.State.Pid}}")];
    for (const [other, address] of this.#addresses)
      if (other !== member)
        await run("nsenter", [...inside, "ip", "route", verb, "blackhole", address]);
  }

  ask(member: number, question: string, reason = ""): Promise<CommandResult> {
    const words = ["--env", `COVEY_STOP_REASON=${reason}`, this.#container(member)];
    return attempt("docker", [...engine, "exec", ...words, "perl", "/program/ask.pl", question]);
  }

  cli(member: number, ...words: string[]): Promise<string> {
    return docker("exec", this.#container(member), "sh", "/valkey-cli.sh", ...words);
  }

  /** Whether a check of Covey passes, and the member's reason. */
  async check(member: number, path: string): Promise<{ passes: boolean; why: string }> {
    const url = `http://${this.#addresses.get(member)}:${ports.PORT_STATUS}/${path}`;
    const answer = await fetch(url, { signal: AbortSignal.timeout(3000) });
    return { passes: answer.ok, why: await answer.text() };
  }

  get running(): number[] {
    return [...this.#addresses.keys()].sort();
  }

  /** The running members for which this check passes. */
  async passing(path: "ready" | "primary"): Promise<number[]> {
    const { running } = this;
    const answers = await Promise.allSettled(running.map((one) => this.check(one, path)));
    return running.filter(
      (_, at) => answers[at]?.status === "fulfilled" && answers[at].value.passes,
    );
  }

  serverOf(member: number): Server {
    return { host: this.#addresses.get(member) ?? "no.such.member.invalid", port: 6379, password };
  }

  dataOf(place: number | string): string {
    return join(this.#folder, `data-${place}`);
  }

  /** Replaces a member's data, or a copy under a name. Without a source it becomes empty. */
  async copyData(to: number | string, from?: number | string): Promise<void> {
    rmSync(this.dataOf(to), { recursive: true, force: true });
    if (from !== undefined) await run("cp", ["-a", this.dataOf(from), this.dataOf(to)]);
  }

  async logs(): Promise<string> {
    const logs = this.running.map(async (member) => {
      const words = ["logs", "--timestamps", "--tail", "40", this.#container(member)];
      const { stdout, stderr } = await attempt("docker", [...engine, ...words]);
      return `=== member ${member}\n${stdout}${stderr}`;
    });
    return (await Promise.all(logs)).join("\n");
  }

  async #inspect(member: number, format: string): Promise<string> {
    return (await docker("inspect", "--format", format, this.#container(member))).trim();
  }

  #container(member: number): string {
    return `${this.#name}-${member}`;
  }
}
