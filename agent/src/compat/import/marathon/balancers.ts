/** The labels of marathon-lb and the service ports, as listeners of load balancers. */
import { isIP } from "node:net";
import type { Finding } from "../../marathon/findings";
import type { ImportedApp } from "./apps";

export interface Route {
  readonly app: ImportedApp;
  /** The index of the app's port. */
  readonly index: number;
  readonly host?: string | undefined;
  readonly path?: string | undefined;
  readonly allow?: readonly string[] | undefined;
}

export interface Listener {
  readonly port: number;
  readonly mode: "http" | "tcp";
  readonly only?: Route;
  readonly rules: Route[];
  readonly balance?: string | undefined;
  readonly sticky?: true | undefined;
}

/** No label has asked to publish these ports, so they stay closed to the internet. */
export const privateNetworks = ["10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16", "127.0.0.0/8"];

/** Files without marathon-lb's labels get this group: the older bridge served every service port. */
const allServicePorts = "service-ports";
const hostPort = 80;
const taskPorts = { first: 31_000, last: 32_000 };
const hostName = /^(?:\*\.)?[a-z\d]([a-z\d-]*[a-z\d])?(\.[a-z\d]([a-z\d-]*[a-z\d])?)*$/;
/** Without these, the port would be open to more clients or less protected than it was. */
const guards = /^(?:AUTH|USERLIST_HEAD|SSL_CERT)$|AUTH|ACL|_HEAD$/;
/** marathon-lb's `string_to_bool`. */
const onWords = /^(?:true|t|yes|y)$/i;
const httpsSwitches = ["REDIRECT_TO_HTTPS", "USE_HSTS"];

/** The labels of one port, or of the app. Those that nobody takes have no match. */
class Labels {
  readonly findings: Finding[] = [];
  private readonly left: Map<string, string>;

  constructor(
    all: Readonly<Record<string, string>>,
    private readonly prefix: string,
  ) {
    const own = Object.entries(all).filter(([name]) => name.startsWith(prefix));
    this.left = new Map(own.map(([name, value]) => [name.slice(prefix.length), value]));
  }

  take(name: string): string | undefined {
    const value = this.left.get(name)?.trim();
    this.left.delete(name);
    return value === "" ? undefined : value;
  }

  isOn(name: string, otherwise: boolean): boolean {
    const value = this.take(name);
    return value === undefined ? otherwise : onWords.test(value);
  }

  /** A switch that is off asks for nothing. */
  takeIfOff(name: string): void {
    if (!onWords.test(this.left.get(name)?.trim() ?? "")) this.left.delete(name);
  }

  names(): string[] {
    return [...this.left.keys()];
  }

  note(name: string, why: string, kind: Finding["kind"] = "refused"): void {
    this.left.delete(name);
    this.findings.push({ path: `labels.${this.prefix}${name}`, why, kind });
  }
}

export class Balancers {
  /** By marathon-lb's group, and then by port. */
  readonly groups = new Map<string, Map<number, Listener>>();
  private readonly served = new Set<string>();
  private readonly hasLabels: boolean;

  constructor(apps: readonly ImportedApp[]) {
    this.hasLabels = apps.some(({ app }) => Object.keys(app.labels).some(isBalancerLabel));
  }

  /** Adds the app's listeners and rules, and returns what has no match. */
  add(imported: ImportedApp): Finding[] {
    const { labels: all, ports } = imported.app;
    const labels = new Labels(all, "HAPROXY_");
    const group = labels.take("GROUP") ?? (this.hasLabels ? undefined : allServicePorts);
    const ofPorts = ports.flatMap((_, index) => {
      const own = new Labels(all, `HAPROXY_${index}_`);
      for (const name of own.names()) labels.take(`${index}_${name}`);
      this.addPort({ app: imported, index }, own, group);
      return own.findings;
    });
    for (const name of labels.names())
      if (/^\d/.test(name)) labels.note(name, "the app has no port with this index", "harmless");
      else if (/^(?:DEPLOYMENT_|APP_ID$)/.test(name))
        labels.note(name, "for blue-green updates, set update.canary", "harmless");
      else labels.note(name, "the load balancer has no such setting");
    return [...ofPorts, ...labels.findings];
  }

  /** Whether a load balancer leads to the port, or a TODO says why none does. */
  serves(id: string, index: number): boolean {
    return this.served.has(`${id} ${index}`);
  }

  private addPort(route: Route, labels: Labels, common: string | undefined): void {
    const { ports } = route.app.app;
    const groups = listIn(labels.take("GROUP") ?? common);
    const isUdp = ports[route.index]?.protocol === "udp";
    if (!labels.isOn("ENABLED", true) || groups.length === 0 || isUdp) {
      noteUnserved(route, labels);
      return;
    }
    const settings = settingsOf(route, labels);
    for (const name of httpsSwitches) labels.takeIfOff(name);
    const guard = labels.names().find((name) => guards.test(name));
    if (guard !== undefined)
      labels.note(
        guard,
        "it may guard the port, so that gets no listener: write one with users, allow or https",
      );
    else if (settings)
      for (const group of groups) this.listen(group, { ...route, ...settings }, labels);
    for (const name of labels.names())
      labels.note(
        name,
        /HTTPS|HSTS/.test(name)
          ? "set https on the load balancer"
          : "the load balancer has no such setting",
      );
  }

  private listen(group: string, given: Route & Settings, labels: Labels): void {
    const isPrivate = group === allServicePorts || group === "internal";
    const wanted = { ...given, allow: given.allow ?? (isPrivate ? privateNetworks : undefined) };
    const listeners = this.groups.get(group) ?? new Map<number, Listener>();
    const path = given.app.app.ports[given.index]?.path ?? "";
    for (const [why, kind] of [...addRules(wanted, listeners), ...addListener(wanted, listeners)])
      labels.findings.push({ path, why, kind });
    if (listeners.size > 0) this.groups.set(group, listeners);
    if (this.hasLabels || given.port > 0) this.served.add(`${given.app.app.id} ${given.index}`);
  }
}

/** A load balancer cannot have this port, and neither can a task on the host's network. */
export const nameServer = {
  port: 53,
  advice:
    "Covey's name server has port 53: to serve it, run the app on a bridge, and give its ports hostPort: 53",
} as const;

type Problem = readonly [why: string, kind: Finding["kind"]];

function noteUnserved({ app: { app }, index }: Route, labels: Labels): void {
  const { path = "", servicePort = 0 } = app.ports[index] ?? {};
  const why = "no load balancer serves this port, as before";
  if (servicePort > 0) labels.findings.push({ path, why, kind: "harmless" });
  for (const name of labels.names()) labels.note(name, why, "harmless");
}

function addRules(wanted: Route & Settings, listeners: Map<number, Listener>): Problem[] {
  const { app, index, allow, hosts, paths, sticky } = wanted;
  if (hosts.length === 0) return [];
  const shared = listeners.get(hostPort) ?? { port: hostPort, mode: "http", rules: [] };
  if (shared.mode === "tcp")
    return [[`its hosts get no rules, because port ${hostPort} serves TCP`, "refused"]];
  listeners.set(hostPort, { ...shared, sticky: sticky ?? shared.sticky });
  const problems: Problem[] = [];
  for (const host of hosts)
    for (const path of paths.length > 0 ? paths : [undefined]) {
      const same = shared.rules.find((one) => one.host === host && one.path === path);
      if (same)
        problems.push([`${same.app.app.id} serves ${host}${path ?? ""} already`, "refused"]);
      else shared.rules.push({ app, index, allow, host, path });
    }
  return problems;
}

function addListener(wanted: Route & Settings, listeners: Map<number, Listener>): Problem[] {
  const { app, index, allow, port, mode, hosts, balance, sticky } = wanted;
  const hasLabels = Object.keys(app.app.labels).some(isBalancerLabel);
  // Its rules serve it, and requests for other hosts must not reach it.
  if (hosts.length > 0 && [0, hostPort].includes(port)) return [];
  if (port === 0)
    return hasLabels
      ? [["Marathon chose its service port: add a listener with that number", "unmet"]]
      : [];
  const other = listeners.get(port);
  const problem = portProblem(wanted, other);
  if (problem) return [problem];
  const only = { app, index, allow };
  listeners.set(port, { rules: other?.rules ?? [], port, mode, balance, sticky, only });
  const why =
    "only private networks reach its service port: if outsiders use it, remove the listener's allow";
  return hasLabels ? [] : [[why, "unmet"]];
}

/** Whether marathon-lb kept some clients away from the port. */
export function isRestricted(all: Readonly<Record<string, string>>, index: number): boolean {
  const own = new Labels(all, `HAPROXY_${index}_`);
  const group = own.take("GROUP") ?? all["HAPROXY_GROUP"];
  return group?.trim() === "internal" || own.names().some((name) => guards.test(name));
}

export function isBalancerLabel(name: string): boolean {
  return name.startsWith("HAPROXY_");
}

type Settings = Pick<Listener, "port" | "mode" | "balance" | "sticky"> & {
  readonly hosts: readonly string[];
  readonly paths: readonly string[];
  readonly allow: readonly string[] | undefined;
};

function portProblem(
  { app, index, port, mode }: Route & Settings,
  other: Listener | undefined,
): Problem | undefined {
  if (app.service.ports?.[index]?.hostPort === port)
    return [`the app itself has port ${port} on its nodes, so no listener does`, "harmless"];
  if (port === nameServer.port) return [nameServer.advice, "refused"];
  if (port >= taskPorts.first && port <= taskPorts.last)
    return [`nodes give port ${port} to tasks: add a listener with another one`, "refused"];
  if (other?.only) return [`${other.only.app.app.id} has the listener on port ${port}`, "refused"];
  return other && mode === "tcp" ? [`port ${port} serves HTTP by host`, "refused"] : undefined;
}

/** undefined: the clients that may connect are not known. */
function settingsOf(route: Route, labels: Labels): Settings | undefined {
  const valid = (name: string, isValid: (one: string) => boolean, rule: string): string[] => {
    const [good, bad] = split(listIn(labels.take(name)), isValid);
    if (bad.length > 0) labels.note(name, `'${bad.join(" ")}' must be ${rule}`);
    return good;
  };
  const hosts = valid("VHOST", (one) => hostName.test(one.toLowerCase()), "a host's name");
  const paths = valid("PATH", (one) => /^(?:-i$|\/[\w./~%-]*$)/.test(one), "the start of a path");
  const [port] = valid("PORT", (one) => /^\d+$/.test(one) && Number(one) < 65_536, "a port");
  const [given] = valid("MODE", (one) => /^(?:http|tcp)$/i.test(one), "http or tcp");
  const [balance] = valid(
    "BALANCE",
    (one) => /^(?:roundrobin|leastconn|source)$/.test(one),
    "roundrobin, leastconn or source",
  );
  const isHttp =
    given === undefined
      ? hosts.length > 0 || isCheckedByHttp(route)
      : given.toLowerCase() === "http";
  const before = labels.findings.length;
  const allow = valid(
    "BACKEND_NETWORK_ALLOWED_ACL",
    isNetwork,
    "a network; the port gets no listener",
  );
  if (labels.findings.length > before) return undefined;
  if (hosts.length === 0 && paths.length > 0) labels.note("PATH", "a path needs a VHOST here");
  return {
    port: Number(port ?? route.app.app.ports[route.index]?.servicePort),
    mode: isHttp ? "http" : "tcp",
    hosts: hosts.map((host) => host.toLowerCase()),
    paths: paths.filter((path) => path !== "-i").map((path) => path.replace(/(?<=.)\/$/, "")),
    balance,
    sticky: (labels.isOn("STICKY", false) && isHttp) || undefined,
    allow: allow.length > 0 ? allow : undefined,
  };
}

function isCheckedByHttp({ app: { service }, index }: Route): boolean {
  return service.health?.kind === "http" && service.health.port === service.ports?.[index]?.name;
}

function isNetwork(text: string): boolean {
  return isIP(text.replace(/\/\d{1,3}$/, "")) !== 0;
}

function listIn(text = ""): string[] {
  return [...new Set(text.split(/[\s,]+/))].filter((one) => one !== "");
}

function split(all: readonly string[], isGood: (one: string) => boolean): [string[], string[]] {
  return [all.filter(isGood), all.filter((one) => !isGood(one))];
}
