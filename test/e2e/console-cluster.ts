import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import type { IncomingMessage } from "node:http";
import { get } from "node:https";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { json } from "node:stream/consumers";
import type { AgentConfig, AgentView, StatusView } from "../../agent/src/contract/index";
import { agentConfigSchema, defaultPorts } from "../../agent/src/contract/index";
import { type Covey, coveyCli } from "../../scripts/covey";
import { demoImage } from "../../scripts/paths";
import { waitFor } from "../../scripts/wait";
import { expectDone, type Outcome, TerraformProject } from "./terraform-project";
import { webService } from "./web-service";

type Resource = Record<string, unknown>;

const nodes = ["n1", "n2", "n3"];
const net = "127.78.71";
/** On a bridge, each container would add an address to the machine, which disturbs Chromium. */
const network = "host";

/** Would load an image and run a script, if a page took it for markup. */
export const markup = "<img src=x onerror=alert(1)><b>bold</b>";

/** A web server that writes a numbered line five times a second. */
const working =
  "httpd -p $PORT_HTTP; n=0; while true; do n=$((n+1)); echo tick $n; echo other; sleep 0.2; done";

/** Three real voters with a service, a chain of jobs, and text that looks like markup. */
export class ConsoleCluster {
  private readonly project = new TerraformProject();
  private readonly folder = mkdtempSync(join(tmpdir(), "covey-e2e-console-"));

  async create(): Promise<void> {
    this.write(working);
    expectDone(await this.project.init());
    expectDone(await this.project.apply());
  }

  /** Deploys `web` with this script. A version that fails stays until somebody rolls it back. */
  deployWeb(script: string): Promise<Outcome> {
    this.write(script);
    return this.project.apply();
  }

  get token(): string {
    return this.configOf("n1").token;
  }

  urlOf(node: string): string {
    return `https://${addressOf(node)}:${defaultPorts.api}`;
  }

  coveyOn(node: string): Covey {
    return coveyCli(() => ({ env: { COVEY_CONFIG: this.configFile(node) } }));
  }

  /** The master, and a node that is not. */
  async roles(): Promise<{ readonly master: string; readonly other: string }> {
    const master = await waitFor({ what: "a master", deadlineMs: 60_000 }, async () => {
      return (await this.ask<StatusView>("n1", "/v1/status")).master?.name;
    });
    return { master, other: nodes.find((node) => node !== master) ?? "" };
  }

  /** Each agent learns of a principal from the store, a moment after the master. */
  async untilAllKnow(token: string): Promise<void> {
    for (const node of nodes)
      await waitFor({ what: `${node} to know a token`, deadlineMs: 60_000 }, () =>
        this.ask(node, "/v1/status", token),
      );
  }

  async killAgent(node: string): Promise<void> {
    process.kill((await this.ask<AgentView>(node, "/v1/agent")).pid, "SIGKILL");
  }

  async remove(): Promise<void> {
    await this.project.destroy();
    this.project.remove();
    rmSync(this.folder, { recursive: true, force: true });
  }

  private async ask<Answer>(node: string, path: string, token = this.token): Promise<Answer> {
    const { tls } = this.configOf(node);
    const options = { ca: tls.ca, headers: { authorization: `Bearer ${token}` }, agent: false };
    const [response] = (await once(get(this.urlOf(node) + path, options), "response")) as [
      IncomingMessage,
    ];
    const answer = await json(response);
    if (response.statusCode !== 200) throw new Error(`GET ${path}: ${JSON.stringify(answer)}`);
    return answer as Answer;
  }

  private configFile(node: string): string {
    return join(this.folder, node, "agent.json");
  }

  private configOf(node: string): AgentConfig {
    return agentConfigSchema.parse(JSON.parse(readFileSync(this.configFile(node), "utf8")));
  }

  private write(webScript: string): void {
    const node = (name: string): Resource => ({
      name,
      cluster: "${covey_cluster.c.join_key}",
      data_dir: join(this.folder, name),
      local: {},
      // The nodes share the ports of this machine.
      resources: { cpus: 2, memory_mib: 256, ports: portsOf(name) },
    });
    const depends_on = nodes.map((name) => `covey_node.${name}`);
    const command = ["sh", "-c", webScript];
    const job = (name: string, script: string, parent?: string): Resource => ({
      name,
      cluster: "${covey_cluster.c.access_key}",
      image: demoImage,
      command: ["sh", "-c", script],
      memory_mib: 16,
      network,
      after: parent === undefined ? undefined : [`\${covey_job.${parent}.name}`],
      depends_on,
    });
    this.project.write({
      covey_cluster: {
        c: {
          name: "console",
          voters: Object.fromEntries(nodes.map((one) => [one, addressOf(one)])),
        },
      },
      covey_node: Object.fromEntries(nodes.map((name) => [name, node(name)])),
      covey_service: {
        web: webService({
          instances: 3,
          rollback: false,
          command,
          network,
          ports: [{ name: "http", container_port: 0 }],
          depends_on,
        }),
      },
      covey_job: {
        ingest: job("ingest", "echo fetched 3 files"),
        clean: job("clean", 'echo attempt $COVEY_ATTEMPT; test "$COVEY_ATTEMPT" -gt 1', "ingest"),
        report: job("report", "echo sent the report", "clean"),
        loud: job("loud", `echo '${markup}'; exit 3`),
      },
    });
  }
}

function addressOf(node: string): string {
  return `${net}.${nodes.indexOf(node) + 1}`;
}

function portsOf(node: string): string {
  const first = 27_100 + 100 * nodes.indexOf(node);
  return `${first}-${first + 99}`;
}
