import { createServer } from "node:https";
import type { Server } from "node:https";
import type { IncomingMessage, ServerResponse } from "node:http";
import type { AddressInfo, Socket } from "node:net";
import { setTimeout as sleep } from "node:timers/promises";
import { claimsOf, type JobInput } from "@covey/agent/contract";
import { issueNodeCertificate } from "../../src/connection";
import type { KeyPair } from "../../src/connection";
import { authority, token } from "./driver";
import { FakeJobs } from "./fake-jobs";
import { FakePrincipals } from "./fake-principals";
import { FakeNotify } from "./fake-notify";
import { FakeRoles } from "./fake-roles";
import type { FakeThings } from "./fake-things";
import { shownProvision } from "./shown-provision";
import type { Provision } from "./shown-provision";

type Json = Readonly<Record<string, unknown>>;

/** A cluster of one node that answers like the API. The test sets what it says about services. */
export class FakeCluster {
  readonly services = new Map<string, Json>();
  /** By service: the users that lead to it. */
  readonly users = new Map<string, string[]>();
  readonly retired = new Set<string>();
  /** Settings of roles, as they were put. */
  readonly roles = new Map<string, Json>();
  readonly #fakeNotify = new FakeNotify();
  readonly fakeRoles = new FakeRoles(this.roles);
  /** As they were put. */
  readonly jobs = new Map<string, JobInput>();
  readonly fakeJobs = new FakeJobs(this.jobs);
  readonly principals = new Map<string, Json>();
  /** Id and principal of each framework. */
  readonly frameworks = new Map<string, string>();
  readonly #fakePrincipals = new FakePrincipals(this.principals, this.frameworks);
  readonly puts: Json[] = [];
  /** Successive answers about a service after it was put. The last one repeats. */
  views: Json[] = [{ phase: "running" }];
  /** By service: what is said about it besides. */
  readonly viewOf = new Map<string, Json>();
  /** How often a service was asked for since the last one was put. */
  looks = 0;
  tasks: Json[][] = [[]];
  /** By service: its tasks, in the place of `tasks`. */
  readonly tasksOf = new Map<string, Json[]>();
  why: Json = { refusals: [], failures: [] };
  nodes: Json[] | undefined;
  /** The answer to `GET /v1/status`. */
  status: Json = {};
  /** The answer to dry runs, which is an error if it has a `status`, and the dry runs. */
  dryRun: Json | undefined;
  readonly dryRuns: Json[] = [];
  /** An error for the next requests, except dry runs. */
  problems: Json[] = [];
  /** Requests that match, as `METHOD PATH`, get their answer after this time. */
  slow: { readonly requests: RegExp; readonly ms: number } | undefined;
  /** undefined: it keeps no owners, volumes or images. */
  things: FakeThings | undefined;
  /** If set, requests are noted here and get no answer. */
  unanswered: string[] | undefined;
  /** All requests, as `METHOD PATH`. */
  readonly requests: string[] = [];
  readonly #server: Server;
  readonly #taken = new Set<Socket>();

  private constructor({ certificate, privateKey }: KeyPair) {
    this.#server = createServer({ cert: certificate, key: privateKey }, (asked, answer) => {
      void this.#answer(asked, answer);
    });
    this.#server.on("connection", (socket: Socket) => this.#taken.add(socket));
  }

  static async make(signer = authority): Promise<FakeCluster> {
    const request = { commonName: "n1", dnsNames: ["n1"], ipAddresses: ["127.0.0.1"] };
    return new FakeCluster(await issueNodeCertificate(signer, request, new Date()));
  }

  get connections(): number {
    return this.#taken.size;
  }

  async listen(): Promise<string> {
    await new Promise<void>((resolve) => this.#server.listen(0, "127.0.0.1", resolve));
    return `https://127.0.0.1:${(this.#server.address() as AddressInfo).port}`;
  }

  close(): Promise<void> {
    // `server.closeAllConnections` would miss connections whose handshake is not complete.
    for (const socket of this.#taken) socket.destroy();
    return new Promise((resolve) =>
      this.#server.close(() => {
        resolve();
      }),
    );
  }

  async #answer(asked: IncomingMessage, answer: ServerResponse): Promise<void> {
    this.requests.push(`${asked.method} ${asked.url}`);
    if (this.unanswered && !this.#lacks(asked))
      return void this.unanswered.push(`${asked.method} ${asked.url}`);
    let body = "";
    for await (const chunk of asked) body += String(chunk);
    if (this.slow?.requests.test(`${asked.method} ${asked.url}`)) await sleep(this.slow.ms);
    const [status, json] = this.#judge(asked, body);
    answer.writeHead(status, { "content-type": "application/json" });
    answer.end(typeof json === "string" ? json : JSON.stringify(json));
  }

  #judge(asked: IncomingMessage, body: string): [number, unknown] {
    if (asked.headers.authorization !== `Bearer ${token}`)
      return [401, { code: "unauthorized", detail: "the token is wrong" }];
    if (this.#lacks(asked)) return [404, { code: "not-found", detail: "no such path" }];
    const dryRun = /^\/v1\/services\/([^/]+)\/dry-run$/.exec(asked.url ?? "")?.[1];
    if (dryRun !== undefined) return this.#dryRun(dryRun, body);
    const fixed = { "/v1/nodes": this.nodes, "/v1/status": this.status }[asked.url ?? ""];
    if (fixed) return [200, fixed];
    const problem = this.problems.shift();
    return problem ? [Number(problem["status"]), problem] : this.#route(asked, body);
  }

  #lacks({ url = "" }: IncomingMessage): boolean {
    return !this.things && url.startsWith("/v1/owners");
  }

  #route(asked: IncomingMessage, body: string): [number, unknown] {
    const question = [asked.method, asked.url ?? "", body] as const;
    return (
      this.things?.answer(...question) ??
      this.fakeRoles.answer(...question) ??
      this.#fakeNotify.answer(...question) ??
      this.fakeJobs.answer(...question) ??
      this.#fakePrincipals.answer(...question) ??
      this.#rest(asked, body)
    );
  }

  #dryRun(name: string, body: string): [number, unknown] {
    this.dryRuns.push(JSON.parse(body) as Json);
    return this.dryRun
      ? [Number(this.dryRun["status"] ?? 200), { service: name, ...this.dryRun }]
      : [404, { code: "not-found", detail: "no such path" }];
  }

  #tasks({ url = "" }: IncomingMessage): Json[] {
    const [tasks = []] = this.tasks.length > 1 ? this.tasks.splice(0, 1) : this.tasks;
    const service = new URL(url, "https://fake").searchParams.get("service");
    return this.tasksOf.get(service ?? "") ?? tasks;
  }

  #rest(asked: IncomingMessage, body: string): [number, unknown] {
    const path = (asked.url ?? "").split("?")[0] ?? "";
    if (path === "/v1/domains")
      return [200, [...this.services.values()].flatMap((spec) => claimsOf(spec as never))];
    if (path === "/v1/tasks") return [200, this.#tasks(asked)];
    const name = /^\/v1\/services\/([^/]+)/.exec(path)?.[1] ?? "";
    if (path.endsWith("/why")) return [200, { service: name, ...this.why }];
    if (path.endsWith("/retire")) return this.#retire(name, body);
    if (path === "/v1/services")
      return [200, [...this.services.keys()].map((one) => this.#view(one))];
    return this.#service(asked.method, name, body);
  }

  #retire(name: string, body: string): [number, unknown] {
    const users = body.includes('"hasHeir":true') ? ["visitors"] : (this.users.get(name) ?? []);
    if (users.length > 0) this.retired.add(name);
    const [status, problem] = this.#service(users.length > 0 ? "GET" : "DELETE", name, "");
    return status === 404 ? [status, problem] : [200, { users }];
  }

  #service(method: string | undefined, name: string, body: string): [number, unknown] {
    if (method === "PUT") return [200, this.#put(name, JSON.parse(body) as Json)];
    if (!this.services.has(name))
      return [404, { code: "not-found", detail: `there is no service '${name}'` }];
    if (method === "DELETE") {
      this.services.delete(name);
      return [204, undefined];
    }
    this.looks++;
    return [200, this.#view(name)];
  }

  #put(name: string, spec: Json): Json {
    this.puts.push(spec);
    this.retired.delete(name);
    const provision = shownProvision(name, spec["provision"] as Provision | undefined);
    this.services.set(name, { ports: [], env: {}, constraints: [], ...spec, provision });
    this.looks = 0;
    return this.#view(name);
  }

  #view(name: string): Json {
    const spec = this.services.get(name) ?? {};
    const { instances, ...rest } = spec;
    const healthy = instances;
    const said = this.views[Math.min(this.looks, this.views.length - 1)];
    const version = String(JSON.stringify(rest).length);
    return {
      spec,
      ...(this.retired.has(name) && { retired: { users: this.users.get(name) } }),
      version,
      phase: "running",
      running: healthy,
      healthy,
      updated: healthy,
      failures: 0,
      ...said,
      ...this.viewOf.get(name),
    };
  }
}
