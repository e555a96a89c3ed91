import { type ChildProcess, spawn } from "node:child_process";
import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { attempt, run } from "../command";
import { cacheDir } from "../paths";
import { downloadPackage, inScratch, installPackages } from "../setup-steps/debian-package";
import { takeProgram } from "../setup-steps/debian-package";
import { waitFor } from "../wait";

const named = join(cacheDir, "bin/named");

/** Unpacks Debian's BIND, whose package would start a service. Call it before a lab is up. */
export async function ensureBind(): Promise<void> {
  if (existsSync(named) && (await attempt(named, ["-v"])).code === 0) return;
  await installPackages(["bind9-libs", "bind9-dnsutils"]);
  await inScratch("bind9", async (scratch) => {
    await downloadPackage(scratch, "bind9");
    await takeProgram(scratch, { path: "usr/sbin/named", tried: "-v", target: named });
  });
}

interface NameServerOptions {
  readonly folder: string;
  readonly address: string;
  readonly port: number;
  /** Lines of the zone's file. */
  readonly records?: readonly string[];
  /** The words that run a program in another network. */
  readonly within?: readonly string[];
}

/** BIND as the only server of `example.test`, with the lines that docs/guides/dns.md asks for. */
export class NameServer {
  readonly zone = "example.test";
  readonly keyName = "covey";
  readonly secret = randomBytes(32).toString("base64");
  #process: ChildProcess | undefined;

  constructor(private readonly options: NameServerOptions) {}

  get server(): string {
    return `${this.options.address}:${this.options.port}`;
  }

  /** Has a line for each record that an update has changed, with the client's address. */
  get log(): string {
    return readFileSync(join(this.options.folder, "log"), "utf8");
  }

  async start(): Promise<void> {
    const { folder, address, records = [], within = [] } = this.options;
    mkdirSync(folder, { recursive: true });
    const apex = ["$TTL 300", "@ SOA ns ops 1 300 300 3000 300", "@ NS ns", `ns A ${address}`];
    writeFileSync(join(folder, "zone"), [...apex, ...records, ""].join("\n"));
    writeFileSync(join(folder, "named.conf"), this.#settings(), { mode: 0o600 });
    const flags = ["-f", "-n", "1", "-c", join(folder, "named.conf"), "-L", join(folder, "log")];
    const [program = named, ...words] = [...within, named, ...flags];
    this.#process = spawn(program, words, { stdio: "ignore" });
    await waitFor("BIND", { deadlineMs: 60_000, explain: () => this.log }, async () =>
      (await this.resolve(this.zone, "SOA")).at(0),
    );
  }

  /** Sorted. */
  async resolve(name: string, type = "A"): Promise<string[]> {
    const { address, port } = this.options;
    const words = ["+short", "+time=1", `@${address}`, "-p", String(port), name, type];
    return (await run("dig", words)).split("\n").filter(Boolean).sort();
  }

  async stop(): Promise<void> {
    if (this.#process?.exitCode === null && this.#process.kill()) await once(this.#process, "exit");
  }

  #settings(): string {
    const { folder, address, port } = this.options;
    const { zone, keyName, secret } = this;
    return `options {
  directory "${folder}"; pid-file none; session-keyfile none;
  listen-on port ${port} { ${address}; }; listen-on-v6 { none; };
  recursion no; dnssec-validation no; notify no;
};
controls { };
key "${keyName}" { algorithm hmac-sha256; secret "${secret}"; };
zone "${zone}" {
  type primary; file "zone";
  update-policy { grant ${keyName} zonesub A AAAA TXT; };
  allow-transfer { key ${keyName}; };
};
`;
  }
}
