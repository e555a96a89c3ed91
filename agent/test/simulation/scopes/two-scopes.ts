/** Production and a preview on simulated machines, behind the real API. */
import type { IncomingMessage } from "node:http";
import { request } from "node:https";
import { waitFor } from "../../../../scripts/wait";
import { type SimulatedCluster, startSimulatedCluster } from "../../benches/simulated-cluster";
import { sha256 } from "../../fakes/principals";

export interface Request {
  readonly method?: string;
  readonly path: string;
  readonly body?: unknown;
  readonly headers?: Readonly<Record<string, string>>;
}

export interface Answer {
  readonly status: number;
  /** For a stream, this is the text that has arrived so far. */
  readonly text: string;
}

/** Only production's definitions have this word, and no request names it. */
export const hidden = "hush";
export const roles = ["services", "jobs", "volumes", "images"];
export const previewLimits = { scopes: ["pr-*"], domains: ["*.preview.example.org"] };
const main = [{ name: "main", containerPort: 80 }];

export class TwoScopes {
  #cluster: SimulatedCluster | undefined;
  readonly #streams = new Set<IncomingMessage>();

  get cluster(): SimulatedCluster {
    if (!this.#cluster) throw new Error("the cluster has not started");
    return this.#cluster;
  }

  async start(): Promise<void> {
    this.#cluster = await startSimulatedCluster({ size: "disks" });
    await this.grant("previews", { rights: { read: roles, launch: roles }, limits: previewLimits });
    for (const [scope, word] of [
      ["prod", hidden],
      ["pr-1", "open"],
    ] as const) {
      const common = { scope, image: `${word}:1`, env: { WORD: word } };
      for (const name of [`${scope}-web`, `${scope}-${word}`]) {
        await this.store("services", { ...common, name, ports: main });
        await this.store("jobs", { ...common, name: `${name}-job` });
        await this.store("volumes", { scope, name: `${name}-data`, sizeMiB: 64 });
        await this.must({ method: "POST", path: `/v1/jobs/${name}-job/runs`, body: {} });
        const body = { id: word, stack: word };
        await this.must({ method: "PUT", path: `/v1/owners/service/${name}`, body });
      }
    }
    await waitFor("all tasks", async () => {
      const tasks = await this.#tasks();
      return tasks.filter(({ state }) => state === "TASK_RUNNING").length === 8;
    });
  }

  async stop(): Promise<void> {
    this.closeStreams();
    await this.#cluster?.close();
  }

  /** The principal's token is its name. */
  async grant(name: string, settings: object): Promise<void> {
    await this.store("principals", { name, tokens: [sha256(name)], ...settings });
    await waitFor("the agents to know the principal", async () => {
      const { text } = await this.ask(name, { path: "/v1/identity" });
      const stored = this.cluster.world.store.state.principals?.[name];
      const { rights, limits } = JSON.parse(text) as Record<string, unknown>;
      return JSON.stringify([rights, limits]) === JSON.stringify([stored?.rights, stored?.limits]);
    });
  }

  store(kind: string, body: { readonly name: string } & Record<string, unknown>): Promise<string> {
    return this.must({ method: "PUT", path: `/v1/${kind}/${body.name}`, body });
  }

  /** With the cluster's token. */
  async must(asked: Request): Promise<string> {
    const { status, text } = await this.ask(this.cluster.token, asked);
    if (status >= 300) throw new Error(`${asked.path} was answered with ${status}: ${text}`);
    return text;
  }

  async taskOf(name: string): Promise<string> {
    return (await this.#tasks()).find(({ id }) => id.startsWith(`${name}.`))?.id ?? "none";
  }

  /** All definitions, principals and settings of the cluster but those of previews. */
  production(): string {
    const { items = {}, services, reserved: _disks, ...settings } = this.cluster.world.store.state;
    const others = (all: object) => Object.entries(all).filter(([name]) => !name.includes("pr-"));
    return JSON.stringify([others(services), others(items), settings]);
  }

  /** Follows redirects. A stream's answer goes on growing. */
  ask(token: string, asked: Request, url = new URL(asked.path, this.cluster.url)): Promise<Answer> {
    const { method = "GET", body } = asked;
    const headers = {
      authorization: `Bearer ${token}`,
      ...(body !== undefined && { "content-type": "application/json" }),
      ...asked.headers,
    };
    return new Promise((resolve, reject) => {
      const sent = request(
        url,
        { method, headers, ca: this.cluster.ca, agent: false },
        (message) => {
          const { statusCode: status = 0, headers: said } = message;
          if (status === 307) resolve(this.ask(token, asked, new URL(said.location ?? "", url)));
          const answer = { status, text: "" };
          message.setEncoding("utf8").on("data", (text: string) => (answer.text += text));
          message.on("error", () => undefined).once("end", () => resolve(answer));
          const isStream = said["content-type"]?.includes("event-stream") ?? false;
          if (!isStream && (body as { type?: string } | undefined)?.type !== "SUBSCRIBE") return;
          this.#streams.add(message);
          resolve(answer);
        },
      );
      sent.once("upgrade", (_message, socket) => {
        socket.destroy();
        resolve({ status: 101, text: "" });
      });
      sent.once("error", reject).end(body === undefined ? undefined : JSON.stringify(body));
    });
  }

  closeStreams(): void {
    for (const stream of this.#streams) stream.destroy();
    this.#streams.clear();
  }

  async #tasks(): Promise<{ id: string; state: string }[]> {
    return JSON.parse(await this.must({ path: "/v1/tasks" })) as { id: string; state: string }[];
  }
}
