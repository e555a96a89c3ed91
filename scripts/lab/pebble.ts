import { type ChildProcess, spawn } from "node:child_process";
import { existsSync, mkdirSync, openSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { run } from "../command";
import { cacheDir } from "../paths";
import { downloadPackage, inScratch, takeProgram } from "../setup-steps/debian-package";
import { waitFor } from "../wait";
import type { Lab } from "./lab";

const pebble = join(cacheDir, "bin/pebble");

/** Unpacks Debian's Pebble. */
export async function ensurePebble(): Promise<void> {
  if (existsSync(pebble)) return;
  await inScratch("pebble", async (scratch) => {
    await downloadPackage(scratch, "pebble");
    await takeProgram(scratch, { path: "usr/bin/pebble", target: pebble });
  });
}

/** Let's Encrypt's server for tests, in the lab's switch, where it outlives every host. */
export class Pebble {
  #process: ChildProcess | undefined;

  constructor(
    private readonly lab: Lab,
    private readonly folder: string,
  ) {}

  get directory(): string {
    return `https://${this.lab.plan.registry}:14000/dir`;
  }

  /** The certificate of its own server. */
  get directoryCa(): string {
    return readFileSync(this.#path("server.crt"), "utf8");
  }

  get log(): string {
    return readFileSync(this.#path("log"), "utf8");
  }

  /** Resolves to the root of the certificates that it issues. */
  async start(nameServer: string): Promise<string> {
    const { registry: address } = this.lab.plan;
    const [certificate, privateKey] = [this.#path("server.crt"), this.#path("server.key")];
    mkdirSync(this.folder, { recursive: true });
    await run("openssl", [
      ...["req", "-x509", "-newkey", "rsa:2048", "-nodes", "-subj", "/CN=pebble"],
      ...["-addext", `subjectAltName=IP:${address}`, "-keyout", privateKey, "-out", certificate],
    ]);
    const places = {
      listenAddress: `${address}:14000`,
      managementListenAddress: `${address}:15000`,
    };
    const settings = { pebble: { ...places, certificate, privateKey, httpPort: 80, tlsPort: 443 } };
    writeFileSync(this.#path("pebble.json"), JSON.stringify(settings));
    const flags = ["-config", this.#path("pebble.json"), "-dnsserver", nameServer];
    const [program, ...words] = this.lab.lan.network.command(pebble, ...flags);
    const log = openSync(this.#path("log"), "a");
    const env = { PATH: process.env["PATH"], PEBBLE_VA_NOSLEEP: "1" };
    this.#process = spawn(program, words, { env, stdio: ["ignore", log, log] });
    const root = `https://${places.managementListenAddress}/roots/0`;
    return waitFor("Pebble", { deadlineMs: 60_000, everyMs: 200, explain: () => this.log }, () =>
      run("curl", ["-fsS", "--noproxy", "*", "--cacert", certificate, root]),
    );
  }

  stop(): void {
    this.#process?.kill();
  }

  #path(name: string): string {
    return join(this.folder, name);
  }
}
