/** Lets Terraform and today's provider plan configurations, without a way to the servers that they name. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { encodePrincipalKey, type PrincipalKey } from "../../../agent/src/contract/principal-key";
import { selfSigned } from "../../../scripts/self-signed";
import { expectDone, TerraformProject } from "../../../test/e2e/terraform-project";

/** In this network every address is its own loopback, where nothing listens. */
const alone = 'ip link set lo up && ip route add local default dev lo && exec "$@"';

/** The variables that take no arbitrary text. */
const someValues = {
  domain: "shop.example.org",
  branch: "7",
  slack_url: "https://hooks.example.org/a",
  heartbeat_url: "https://monitor.example.org/a",
};

interface Line {
  readonly diagnostic?: Record<"severity" | "summary" | "detail", string>;
}

interface Stack {
  readonly resource?: Readonly<Record<string, unknown>>;
  readonly variable?: Readonly<Record<string, unknown>>;
  readonly terraform?: object;
}

export class Plans {
  /** The program runs here. */
  readonly folder = mkdtempSync(join(tmpdir(), "covey-manual-"));
  readonly #root = join(this.folder, "cdktf.out/stacks/given");
  readonly #alone = new TerraformProject(["unshare", "--net", "sh", "-c", alone, "sh"], this.#root);
  /** A stack without nodes asks its cluster. */
  readonly #connected = new TerraformProject([], this.#root);

  readonly #own = selfSigned("shop.example.org");

  /** @param existing leads to the cluster of each `ExistingCluster` */
  constructor(private readonly existing: Omit<PrincipalKey, "cluster">) {}

  async init(): Promise<void> {
    mkdirSync(this.#root, { recursive: true });
    Object.assign(this.#alone.environment, { HOME: this.folder, SSH_AUTH_SOCK: "" });
    writeFileSync(join(this.folder, "fullchain.pem"), this.#own.certificate);
    this.#write({});
    expectDone(await this.#alone.init());
  }

  /** The errors of a synthesized stack. It gets a local state. */
  ofStack(configuration: string): Promise<string[]> {
    const { terraform: _, ...rest } = JSON.parse(filledIn(configuration)) as Stack;
    this.#write(rest);
    const [, cluster] = /"cluster": "([a-z]+)"/.exec(configuration) ?? [];
    if (cluster)
      this.#connected.environment["COVEY_ACCESS_KEY"] = encodePrincipalKey({
        ...this.existing,
        cluster,
      });
    const project = rest.resource?.["covey_node"] ? this.#alone : this.#connected;
    return this.#errors(project, Object.keys(rest.variable ?? {}));
  }

  async ofHcl(text: string): Promise<string[]> {
    const file = join(this.#root, "example.tf");
    this.#write(text.includes("required_providers") ? { terraform: {} } : {});
    writeFileSync(file, text);
    try {
      return await this.#errors(this.#alone, text.match(/(?<=^variable ")\w+/gm) ?? []);
    } finally {
      rmSync(file);
    }
  }

  #write(stack: Stack): void {
    this.#alone.write({}, { resource: undefined, ...stack });
  }

  async #errors(project: TerraformProject, variables: readonly string[]): Promise<string[]> {
    const known: Readonly<Record<string, string>> = { ...someValues, key: this.#own.key };
    const values = variables.map((name) => `-var=${name}=${known[name] ?? "a-value-of-ones-own"}`);
    const lines = await project.json<Line>("plan", "-input=false", ...values);
    return lines.flatMap(({ diagnostic: one }) =>
      one?.severity === "error" ? [`${one.summary}: ${one.detail}`] : [],
    );
  }

  remove(): void {
    rmSync(this.folder, { recursive: true, force: true });
  }
}

/** The manual leaves checksums and the ids of backups to its reader. */
function filledIn(configuration: string): string {
  return configuration.replaceAll(/"(\.\.\.|ID)"/g, `"${"0a".repeat(32)}"`);
}
