import { existsSync } from "node:fs";
import { join } from "node:path";
import { cacheDir } from "../paths";
import { downloadPackage, inScratch, takeProgram } from "../setup-steps/debian-package";
import { waitFor } from "../wait";
import type { LabHost } from "./lab-host";

const caddy = join(cacheDir, "bin/caddy");
const folder = "/tmp/acme";

/** Unpacks Debian's Caddy, whose package would start a service. Call it before the lab is up. */
export async function ensureCaddy(): Promise<void> {
  if (existsSync(caddy)) return;
  await inScratch("caddy", async (scratch) => {
    await downloadPackage(scratch, "caddy");
    await takeProgram(scratch, { path: "usr/bin/caddy", tried: "version", target: caddy });
  });
}

/**
 * Caddy's ACME server on a host of the lab. It finds domains in that host's /etc/hosts. Its
 * certificates are valid for 12 hours.
 */
export class AcmeServer {
  readonly #origin: string;
  readonly directory: string;

  constructor(private readonly host: LabHost) {
    this.#origin = `https://${host.name}:9443`;
    this.directory = `${this.#origin}/acme/local/directory`;
  }

  /** Resolves to its root certificate, which is the same after a restart. */
  async start(): Promise<string> {
    await this.host.shell(`mkdir -p ${folder}; cd ${folder}; cat > Caddyfile <<END
{
  admin off
  skip_install_trust
  auto_https disable_redirects
  storage file_system ${folder}
}
${this.#origin} {
  tls internal
  acme_server
}
END
env -i HOME=${folder} setsid ${caddy} run --pidfile pid >> log 2>&1 < /dev/null &`);
    const root = `${folder}/pki/authorities/local/root.crt`;
    return waitFor({ what: "the ACME server", deadlineMs: 60_000 }, () =>
      this.host.shell(
        `curl -fsS --noproxy '*' --cacert ${root} ${this.directory} >&2 && cat ${root}`,
      ),
    );
  }

  async signal(name: "KILL" | "STOP" | "CONT"): Promise<void> {
    await this.host.shell(`kill -${name} "$(cat ${folder}/pid)"`);
  }

  /** Resolves when a request waits for the stopped server. */
  async asked(): Promise<void> {
    await waitFor({ what: "a request to the ACME server", deadlineMs: 120_000 }, () =>
      this.host.shell("ss -Htn state established sport = :9443 | grep '^[1-9]'"),
    );
  }
}
