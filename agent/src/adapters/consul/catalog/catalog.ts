import { randomUUID } from "node:crypto";
import http from "node:http";
import https from "node:https";
import Consul from "consul";
import type { Catalog, CatalogEntry } from "../../../ports/catalog";
import {
  type ConsulAccess,
  type ConsulCall,
  createConsulCall,
  createRepeatableCall,
  explainAnswer,
  oneLine,
  parseAnswer,
} from "../http";
import { atOnce } from "./at-once";
import { ServiceKeys } from "./service-keys";

/** `address` is that of this node's Consul agent. */
export interface ConsulCatalogOptions extends ConsulAccess {
  readonly cluster: string;
  /** This node's name. */
  readonly node: string;
  /**
   * Name in Consul of one of our nodes, if it is known (managed Consul). Otherwise all of Consul's
   * nodes are searched for a node's entries, and several of our nodes may share one Consul agent.
   */
  consulNode?(name: string): string;
}

/** A check as Consul returns it: the fields that are read. */
type Check = Readonly<Partial<Record<"Type" | "Node" | "ServiceID" | "Status", unknown>>>;
type Checks = Readonly<Record<string, Check | undefined>>;

type Fixed = Readonly<Record<"Service" | "Address", string>>;

/** Consul demands an address of each node. This domain never resolves (RFC 2606). */
const noAddress = "covey.invalid";
const callDeadlineMs = 5000;
const removedAtOnce = 16;
/** How many of Consul's nodes are asked at once; an external Consul may have a thousand. */
const askedAtOnce = 16;
const maxNoteBytes = 1024;
const idPrefix = "covey-";

/**
 * The service catalog in Consul. Entries carry `cluster` and `node` in their meta data; entries
 * without them are never listed or removed.
 */
export function createConsulCatalog(options: ConsulCatalogOptions): Catalog {
  return new ConsulCatalog(options);
}

class ConsulCatalog implements Catalog {
  private readonly client: Consul;
  private readonly call: ConsulCall;
  /** For the health of tasks, and for the questions that an idle agent repeats. */
  private readonly repeatable: ConsulCall;
  /** Kind of check by entry id, as registered by this process. */
  private readonly kinds = new Map<string, CatalogEntry["check"]["kind"]>();
  /** The last list as parsed: it is read every few seconds, and rarely changes. */
  private listed: { readonly text: string; readonly own: readonly string[] } | undefined;

  /** See `hurry`. */
  private isAnonymousNamed = false;

  constructor(private readonly options: ConsulCatalogOptions) {
    this.client = createClient(options, callDeadlineMs);
    this.call = createConsulCall(options);
    this.repeatable = createRepeatableCall(options);
  }

  grantKeys(service: string): ReturnType<Catalog["grantKeys"]> {
    return new ServiceKeys(this.call, this.options).grant(service);
  }

  revokeKeys(service: string): Promise<void> {
    return new ServiceKeys(this.call, this.options).revoke(service);
  }

  async register(entry: CatalogEntry): Promise<void> {
    if (!entry.id.startsWith(idPrefix))
      throw new Error(`catalog entry '${entry.id}': ids begin with '${idPrefix}'`);
    // Consul keeps the state of a check that is registered again, which would be wrong for another
    // kind of check.
    const kind = this.kinds.get(entry.id) ?? (await this.registeredKind(entry.id));
    if (kind !== undefined && kind !== entry.check.kind) await this.deregister(entry.id);
    await this.ask(`register ${entry.id}`, () =>
      this.client.agent.service.register({
        id: entry.id,
        name: entry.service,
        address: entry.address,
        port: entry.port,
        tags: [...entry.tags],
        meta: { ...entry.meta, cluster: this.options.cluster, node: this.options.node },
        check: toCheck(entry),
      }),
    );
    this.kinds.set(entry.id, entry.check.kind);
  }

  async setHealth(id: string, passing: boolean, note: string): Promise<void> {
    // The npm client's pass and fail carry the note in the URL, where it gets into logs.
    await this.put(
      `/v1/agent/check/update/${encodeURIComponent(checkId(id))}`,
      `set the health of ${id}`,
      {
        Status: passing ? "passing" : "critical",
        Output: oneLine(note, maxNoteBytes),
      },
    );
  }

  async deregister(id: string): Promise<void> {
    this.kinds.delete(id);
    const what = `deregister ${id}`;
    const path = `/v1/agent/service/deregister/${encodeURIComponent(id)}`;
    const answer = await this.call({ method: "PUT", path, deadlineMs: callDeadlineMs });
    if (answer.status === 200 || answer.status === 404 || isUnknownService(answer.text)) return;
    throw new Error(`cannot ${what}: ${explainAnswer(answer, this.options.address)}`);
  }

  async listOwn(): Promise<string[]> {
    const path = "/v1/agent/services";
    const answer = await this.repeatable({ method: "GET", path, deadlineMs: callDeadlineMs });
    const { status, text } = answer;
    if (status !== 200)
      throw new Error(
        `cannot list the catalog's entries: ${explainAnswer(answer, this.options.address)}`,
      );
    if (this.listed?.text !== text)
      this.listed = { text, own: this.idsIn(parseAnswer(answer), this.options.node) };
    return [...this.listed.own];
  }

  async listEntered(): Promise<string[]> {
    const own = await this.listOwn();
    if (own.length === 0) return [];
    const checks = await this.checks();
    const managed = this.options.consulNode?.(this.options.node);
    const consulNode = managed ?? own.map((id) => checks[checkId(id)]?.Node).find(isText);
    if (consulNode === undefined) return own;
    const seen = await this.healthAt(consulNode);
    const found = own.filter((id) => seen.has(id));
    const isSame = own.every((id) => seen.get(id) === checks[checkId(id)]?.Status);
    // An external agent compares later by itself, and the result stands. Its default token is not
    // ours to change.
    if (managed !== undefined && !isSame) await this.hurry().catch(() => undefined);
    return found;
  }

  /** The health that every client of Consul sees at that node: statuses by entry id. */
  private async healthAt(consulNode: string): Promise<ReadonlyMap<string, unknown>> {
    const found: unknown = await this.ask(`list the health of ${consulNode}`, () =>
      this.client.health.node(consulNode),
    );
    const checks = (Array.isArray(found) ? found : []) as readonly Check[];
    return new Map(checks.map(({ ServiceID, Status }) => [String(ServiceID), Status]));
  }

  /**
   * Makes the Consul agent compare its entries with the catalog within 3 s, by changing its
   * default token; the two tokens used here mean the same. Otherwise an agent enters nothing for 15
   * to 30 s after a failure. A health that changes just before its entry is registered again would
   * even be forgotten for a minute or two (Consul's local/state.go, setCheckStateLocked).
   */
  private async hurry(): Promise<void> {
    this.isAnonymousNamed = !this.isAnonymousNamed;
    const body = { Token: this.isAnonymousNamed ? "anonymous" : "" };
    await this.put("/v1/agent/token/default", "have its agent compare", body);
  }

  async removeNode(node: string): Promise<number> {
    let removed = 0;
    await atOnce(await this.holdersOf(node), askedAtOnce, async (consulNode) => {
      const ids = this.idsIn(await this.servicesAt(consulNode), node);
      // Each removal is a commit in Consul, which combines those that arrive together.
      await atOnce(ids, removedAtOnce, (id) =>
        this.ask(`remove ${id} of node ${node}`, () =>
          this.client.catalog.deregister({ node: consulNode, serviceid: id }),
        ),
      );
      removed += ids.length;
    });
    return removed;
  }

  async listNodes(): Promise<string[]> {
    const nodes = new Set<string>();
    await atOnce(await this.consulNodes(), askedAtOnce, async (consulNode) => {
      for (const { node } of this.entriesIn(await this.servicesAt(consulNode))) nodes.add(node);
    });
    return [...nodes];
  }

  async listFixed(): Promise<ReadonlyMap<string, string>> {
    const services = (await this.servicesAt(this.fixedNode())) as Record<string, Fixed> | null;
    return new Map(Object.values(services ?? {}).map((one) => [one.Service, one.Address]));
  }

  async setFixed(name: string, address: string | undefined): Promise<void> {
    const Node = this.fixedNode();
    if (address !== undefined) {
      const body = { Node, Address: noAddress, Service: { Service: name, Address: address } };
      return this.put("/v1/catalog/register", `enter the name ${name}`, body);
    }
    // The node goes with its last name, so that nothing stays in an external Consul.
    const isLast = [...(await this.listFixed()).keys()].every((one) => one === name);
    const body = { Node, ...(!isLast && { ServiceID: name }) };
    return this.put("/v1/catalog/deregister", `remove the name ${name}`, body);
  }

  /** No Consul agent has this name, so no check ever fails its services. */
  private fixedNode(): string {
    return `covey-names--${this.options.cluster}`;
  }

  async ping(): Promise<string | undefined> {
    // This comes first because Consul holds it during an election, so a short one is no fault.
    const refusal = await this.pingToken().catch(messageOf);
    // In a managed Consul only the leader answers that question.
    if (refusal === undefined && this.options.consulNode && this.options.token) return undefined;
    try {
      // The npm client turns the empty name into undefined.
      if (await this.ask("ask for its leader", () => this.client.status.leader())) return refusal;
      return `Consul at ${this.options.address} has no leader: a majority of its servers must run and reach each other`;
    } catch (error) {
      return messageOf(error);
    }
  }

  /** A new cluster elects a leader some tenths of a second before it knows its tokens. */
  private async pingToken(): Promise<string | undefined> {
    if (this.options.token === undefined) return undefined;
    const path = "/v1/acl/token/self";
    const answer = await this.repeatable({ method: "GET", path, deadlineMs: callDeadlineMs });
    // 401: ACLs are off.
    return [200, 401].includes(answer.status)
      ? undefined
      : explainAnswer(answer, this.options.address);
  }

  /** Consul's nodes that may have entries of this node. */
  private async holdersOf(node: string): Promise<string[]> {
    if (this.options.consulNode) return [this.options.consulNode(node)];
    // If the node shares our Consul agent, its entries are removed from the agent first. Otherwise
    // the agent would register them again.
    const shared = this.idsIn(
      await this.ask("list the catalog's entries", () => this.client.agent.service.list()),
      node,
    );
    for (const id of shared) await this.deregister(id);
    return this.consulNodes();
  }

  private async consulNodes(): Promise<string[]> {
    const nodes: unknown = await this.ask("list Consul's nodes", () =>
      this.client.catalog.node.list(),
    );
    if (!Array.isArray(nodes)) return [];
    return nodes.flatMap((one: unknown) =>
      typeof one === "object" && one !== null && "Node" in one && typeof one.Node === "string"
        ? [one.Node]
        : [],
    );
  }

  /** Services by id. */
  private async servicesAt(consulNode: string): Promise<unknown> {
    const found: unknown = await this.ask(`list the catalog's entries at ${consulNode}`, () =>
      this.client.catalog.node.services(consulNode),
    );
    // A node that does not exist gives null.
    return typeof found === "object" && found !== null && "Services" in found ? found.Services : {};
  }

  private async registeredKind(id: string): Promise<CatalogEntry["check"]["kind"] | undefined> {
    const check = (await this.checks())[checkId(id)];
    return check && (check.Type === "tcp" ? "tcp" : "ttl");
  }

  /** Checks of this node's Consul agent, by id. */
  private async checks(): Promise<Checks> {
    const checks: unknown = await this.ask("list its checks", () => this.client.agent.check.list());
    return typeof checks === "object" && checks !== null ? (checks as Checks) : {};
  }

  private idsIn(services: unknown, node: string): string[] {
    return this.entriesIn(services).flatMap((entry) => (entry.node === node ? [entry.id] : []));
  }

  /** Our cluster's entries, each with its node. */
  private entriesIn(services: unknown): { readonly id: string; readonly node: string }[] {
    if (typeof services !== "object" || services === null) return [];
    return Object.entries(services as Record<string, unknown>).flatMap(([id, service]) => {
      if (!id.startsWith(idPrefix) || typeof service !== "object" || service === null) return [];
      const meta = "Meta" in service ? (service.Meta as Record<string, unknown> | null) : null;
      const node = meta?.["node"];
      return meta?.["cluster"] === this.options.cluster && typeof node === "string"
        ? [{ id, node }]
        : [];
    });
  }

  private async put(path: string, what: string, body: unknown): Promise<void> {
    const answer = await this.repeatable({ method: "PUT", path, body, deadlineMs: callDeadlineMs });
    if (answer.status !== 200)
      throw new Error(`cannot ${what}: ${explainAnswer(answer, this.options.address)}`);
  }

  /**
   * The npm client's errors hold the whole exchange, token included. Only their text is passed on,
   * and never the error as a cause.
   */
  private ask<T>(what: string, act: () => Promise<T>): Promise<T> {
    return act().catch((error: unknown) => {
      throw new Error(`cannot ${what}: ${this.explain(error)}`);
    });
  }

  private explain(error: unknown): string {
    const response =
      typeof error === "object" && error !== null && "response" in error
        ? error.response
        : undefined;
    if (response instanceof http.IncomingMessage) {
      const said = "body" in response ? String(response.body) : "";
      return explainAnswer(
        { status: response.statusCode ?? 0, index: 0, text: said },
        this.options.address,
      );
    }
    return `Consul at ${this.options.address}: ${messageOf(error)}`;
  }
}

/** Consul before 1.11 answers 500 when an unknown service is deregistered. */
function isUnknownService(text: string): boolean {
  return /unknown service/i.test(text);
}

function isText(value: unknown): value is string {
  return typeof value === "string";
}

function messageOf(error: unknown): string {
  const message = typeof error === "object" && error !== null && "message" in error;
  return String(message ? error.message : error);
}

const minTcpIntervalMs = 1000;

/** A check in the form that the npm client takes. */
interface CheckOptions {
  readonly checkid: string;
  readonly notes: string;
  readonly name: string;
  readonly status: string;
  readonly timeout: string;
  readonly ttl?: string;
  readonly tcp?: string;
  readonly interval?: string;
}

function toCheck(entry: CatalogEntry): CheckOptions {
  const common = {
    checkid: checkId(entry.id),
    name: `${entry.service} on ${entry.meta["node"] ?? entry.address}`,
    // A current Consul agent does not pass on a registration that equals the last one, even if the
    // catalog has lost the entry. It does pass on a changed check, together with its service.
    notes: `registration ${randomUUID()}`,
  };
  switch (entry.check.kind) {
    case "ttl":
      // `timeout` is unused with a ttl, but the client's types require it.
      return { ...common, ttl: `${entry.check.ttlMs}ms`, timeout: "1s", status: "critical" };
    case "tcp": {
      const intervalMs = Math.max(minTcpIntervalMs, entry.check.intervalMs);
      return {
        ...common,
        tcp: `${entry.address}:${entry.port}`,
        interval: `${intervalMs}ms`,
        timeout: "1s",
        status: "passing",
      };
    }
  }
}

/** Consul's name for the check that belongs to a service. */
function checkId(id: string): string {
  return `service:${id}`;
}

/** The npm client; `deadlineMs` applies to every call. */
function createClient(options: ConsulAccess, deadlineMs: number): Consul {
  const url = new URL(options.address);
  const secure = url.protocol === "https:";
  const settings = {
    host: url.hostname,
    port: Number(url.port || (secure ? 443 : 80)),
    secure,
    // The client knows this option, though its types do not.
    timeout: deadlineMs,
    agent: secure
      ? new https.Agent({ keepAlive: false, ...options.tls })
      : new http.Agent({ keepAlive: false }),
    defaults: options.token === undefined ? {} : { token: options.token },
  };
  return new Consul(settings);
}
