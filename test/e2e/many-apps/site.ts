/** Three hosts with a certificate authority, and the repositories that deploy to them. */
import { X509Certificate } from "node:crypto";
import { once } from "node:events";
import { cpSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { connect } from "node:tls";
import { defaultImageTable } from "../../../constructs/src/systems/default-images";
import { coveyCli } from "../../../scripts/covey";
import { ensureHaproxyImage } from "../../../scripts/images/haproxy-image";
import { ensurePostgresBase } from "../../../scripts/images/postgres-image";
import { ensureValkeyImage } from "../../../scripts/images/valkey-image";
import { AcmeServer, ensureCaddy } from "../../../scripts/lab/acme-server";
import { Lab } from "../../../scripts/lab/lab";
import type { LabHost } from "../../../scripts/lab/lab-host";
import { repository } from "../../../scripts/paths";
import { removeBuiltImages } from "../built-images";
import { checkOut, ensureWheels } from "../real-apps/releases";
import { standInForImages } from "../stand-in-images";
import type { Asked } from "../traffic";
import { Stack } from "./stack";

const askHaproxy = join(repository, "provider/src/resources/load-balancer/ask.pl");
/** pip chooses dependencies by this machine's Python, and only the image's needs `async-timeout`. */
const besideWagtail = [
  "rq==3.1.0",
  "redis==8.2.1",
  "async-timeout==5.0.1",
  "uvicorn==0.58.0",
  "websockets==17.4",
];
const quietly = (): void => undefined;

export const domainOf = (stage: string): string => `${stage}.example.test`;

export interface Way {
  readonly address: string;
  readonly port: number;
  /** Sends a request with this header `Host`. */
  readonly host?: string;
  /** Sends it by HTTPS. */
  readonly servername?: string;
}

export class Site {
  readonly #folder = mkdtempSync(join(tmpdir(), "covey-many-"));
  readonly lab = new Lab(join(this.#folder, "lab"));
  readonly shop = new Stack(join(this.#folder, "shop"), "shop-program.ts", "acme", {});
  readonly covey = coveyCli({
    cwd: this.shop.checkout,
    deadlineMs: 300_000,
    flags: ["--wait", "90", "--timeout", "30"],
  });
  #root = "";

  get authority(): AcmeServer {
    return new AcmeServer(this.lab.host("h1"));
  }

  async up(): Promise<void> {
    const images = {
      [defaultImageTable.postgres.image]: await ensurePostgresBase(quietly),
      [defaultImageTable.valkey.image]: await ensureValkeyImage(quietly),
      [defaultImageTable.haproxy.image]: await ensureHaproxyImage(quietly),
    };
    await ensureCaddy();
    await this.#checkOutShop();
    await this.lab.up({ hosts: 3, diskMib: 65_536 });
    await standInForImages(this.lab, images, this.#folder);
    this.#root = await this.authority.start();
    Object.assign(this.shop.terraform.environment, {
      LAB_FOLDER: this.lab.folder,
      ACME_DIRECTORY: this.authority.directory,
      ACME_ROOT: this.#root,
    });
  }

  async #checkOutShop(): Promise<void> {
    const app = join(this.shop.checkout, "app");
    await checkOut({ app: "wagtail", version: "7.4.5" }, app);
    cpSync(join(__dirname, "shop"), app, { recursive: true });
    cpSync(await ensureWheels(besideWagtail), join(app, "packages"), { recursive: true });
  }

  /** A checkout of the second repository, which has nothing of the cluster but this key. */
  blog(stage: string, key: string, domain = domainOf(stage)): Stack {
    const checkout = mkdtempSync(join(this.#folder, `${stage}-`));
    cpSync(join(__dirname, "blog"), join(checkout, "app"), { recursive: true });
    const variables = { STAGE: stage, DOMAIN: domain, COVEY_ACCESS_KEY: key };
    return new Stack(checkout, "blog-program.ts", stage, variables);
  }

  /** A preview with data systems of its own, in the image of the shop. `wish` names a way out. */
  withData(key: string, wish = ""): Stack {
    const checkout = join(this.#folder, "with-data");
    cpSync(join(this.shop.checkout, "app"), join(checkout, "app"), { recursive: true });
    return new Stack(checkout, "data-program.ts", "pr-data", { WISH: wish, COVEY_ACCESS_KEY: key });
  }

  /** Sets the address at which the cluster and the authority find these domains. */
  async point(domains: readonly string[], address: string): Promise<void> {
    for (const host of this.lab.hosts)
      await host.shell(`echo '${address} ${domains.join(" ")}' >> /etc/hosts`);
  }

  /** A request for the domain to the load balancer of each host. */
  requests(domain: string, path = "/"): Asked[] {
    const tls = { servername: domain, ca: [this.#root] };
    const headers = { host: domain };
    return this.lab.hosts.map(({ address }) => ({ host: address, port: 443, path, headers, tls }));
  }

  /** The serial number of the domain's certificate at each host. */
  serials(domain: string): Promise<string[]> {
    const shown = this.requests(domain).map(async ({ host, port, tls }) => {
      const socket = connect({ host, port, ...tls });
      await once(socket, "secureConnect");
      const { raw } = socket.getPeerCertificate();
      socket.destroy();
      return new X509Certificate(raw).serialNumber;
    });
    return Promise.all(shown);
  }

  /** The output of a command in a container of the service. */
  async inside(service: string, command: readonly string[]): Promise<string> {
    return (await this.covey.with({ flags: [] })("exec", service, ...command)).trim();
  }

  /** What `reach.py` says of each way, in a container of this service or on a host. */
  async reach(from: string | LabHost, ways: readonly Way[]): Promise<string[]> {
    const program = readFileSync(join(__dirname, "reach.py"), "utf8");
    const command = ["python3", "-c", program, ...ways.map((way) => JSON.stringify(way))];
    const said =
      typeof from === "string"
        ? await this.inside(from, command)
        : (await from.exec(command)).stdout;
    return said.trim().split("\n");
  }

  /** The routes, servers and certificates that HAProxy itself lists on each host. */
  heldByBalancers(): Promise<string[]> {
    const folder = "/dev/shm/covey-routes";
    const questions = [
      `show map ${folder}/hosts.map`,
      "show servers state",
      `show ssl crt-list ${folder}/certificates.list`,
      "show ssl cert",
    ].join("; ");
    const perl = ["perl", "-e", readFileSync(askHaproxy, "utf8"), `${folder}.sock`, questions];
    const answers = this.lab.hosts.map(async (host) => {
      const container = (await host.shell("docker ps -qf name=^covey-front")).trim();
      const { stdout, stderr } = await host.exec(["docker", "exec", container, ...perl]);
      return stdout + stderr;
    });
    return Promise.all(answers);
  }

  /** The lines that a command prints on all hosts. */
  async onEach(command: string): Promise<string[]> {
    const said = await Promise.all(this.lab.hosts.map((host) => host.shell(command)));
    return said.flatMap((text) => text.split("\n")).filter(Boolean);
  }

  async down(): Promise<void> {
    await this.lab.down();
    await removeBuiltImages("many-apps");
    rmSync(this.#folder, { recursive: true, force: true });
  }
}
