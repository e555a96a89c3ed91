/** Keeps published ports open to the world, and all others closed. */
import { balancerLimits, defaultPorts } from "../../../../contract/index";
import {
  call,
  type Expression,
  type Fields,
  filled,
  named,
  type Value,
} from "../../../../contract/text/typescript";
import type { ExposedPort } from "../../../../cli/init/dockerfile";
import type { Member } from "../member";
import { type Context, isGlobal } from "../context";
import type { Port } from "../load/model";
import type { Labels } from "../names";
import { type Route, routeOf } from "./routes";

/** The ports of Covey's agent and of its Consul. */
const taken = [...Object.values(defaultPorts), 8300, 8301, 8302, 8500, 8600];
/** A node gives these to tasks, so a load balancer cannot listen there. */
const taskRange = { first: 31_000, last: 32_000 };

interface Listener {
  readonly port: number;
  readonly loopback?: true | undefined;
  readonly member: Member;
  /** The name of the service's port. undefined: it is the first. */
  readonly portName: string | undefined;
}

export class PublishedPorts {
  private readonly listeners: Listener[] = [];
  private readonly routes: (Route & Omit<Listener, "port">)[] = [];
  private readonly owners = new Map<string, Member>();

  /** The published ports, as `PORT/PROTOCOL`. */
  private readonly published: ReadonlySet<string>;

  constructor(private readonly context: Context) {
    const all = [...context.project.services.values()]
      .flatMap(({ ports }) => ports)
      .filter((one) => isOpen(one) || one.protocol === "tcp");
    this.published = new Set(all.map(({ published = 0, protocol }) => `${published}/${protocol}`));
  }

  /** Whether one of these ports is closed to other machines in Compose. */
  static hasPrivate({ service }: Member, ports: readonly ExposedPort[]): boolean {
    return ports.some((port) => !service.ports.some((one) => isFor(one, port) && isOpen(one)));
  }

  fieldsOf(member: Member, listening: readonly ExposedPort[]): Fields {
    const ports = listening.map((port, index) => this.entryOf(member, port, index === 0));
    this.addRoute(member, listening);
    const [first] = ports;
    if (ports.length === 1 && first && !first.protocol && !first.public)
      return { port: first.port };
    return { ports: filled(ports) };
  }

  addLoadBalancers(labels: Labels, declared: ReadonlyMap<string, Expression>): void {
    const targetOf = ({ member, portName }: Omit<Listener, "port">): Value =>
      portName === undefined ? declared.get(member.service.name) : `${member.label}--${portName}`;
    // The first matching rule decides, where Traefik takes the longest.
    const routes = this.routes.toSorted((a, b) => (b.path ?? "").length - (a.path ?? "").length);
    const rules = routes.map((one) => ({ host: one.host, path: one.path, service: targetOf(one) }));
    const isSecure = routes.some((one) => one.isSecure);
    const listeners = [
      ...this.listeners.map((one) => ({
        port: one.port,
        mode: "tcp",
        loopback: one.loopback,
        service: targetOf(one),
      })),
      ...(rules.length > 0 ? [{ port: isSecure ? 443 : 80, rules }] : []),
    ];
    const https = isSecure ? { domains: [...new Set(routes.map(({ host }) => host))] } : undefined;
    for (let first = 0; first < listeners.length; first += balancerLimits.listeners) {
      const own = listeners.slice(first, first + balancerLimits.listeners);
      const hasRules = own.some((one) => "rules" in one);
      this.addLoadBalancer(
        labels.take("ports"),
        { listeners: own, ...(hasRules && { https, errorAlert: true }) },
        hasRules,
      );
    }
  }

  private addLoadBalancer(label: string, own: Fields, hasRules: boolean): void {
    const { program } = this.context;
    // Some servers, such as MySQL, block a host whose checks connect and say nothing.
    const props = {
      instances: named("cluster.nodes.length"),
      address: "any",
      cpus: 0.2,
      check: false,
      ...own,
    };
    const comments = [
      "Every node answers on the published ports, wherever the services run. They see a node's address in place of the client's.",
    ];
    const tooMany = `TODO a listener has at most ${balancerLimits.rules} rules: move some to another load balancer`;
    if (hasRules && this.routes.length > balancerLimits.rules)
      comments.push(program.remark(label, tooMany));
    program.add(label, call("cluster.addLoadBalancer", label, props), comments);
  }

  private addRoute(member: Member, listening: readonly ExposedPort[]): void {
    const { service, notes } = member;
    if (service.deploy.labels.size === 0) return;
    const route = routeOf(service);
    const index = listening.findIndex(({ port }) => port === route?.port);
    const keys = [...service.deploy.labels.keys()];
    if (route && index >= 0 && this.isFree(route) && !member.isJob) {
      this.routes.push({
        ...route,
        member,
        portName: index === 0 ? undefined : `tcp-${route.port}`,
      });
      notes.add("deploy.labels", `the load balancer serves ${route.host} in place of Traefik`);
      if (keys.some((key) => key.endsWith(".sticky")))
        notes.add("deploy.labels", "for sticky sessions, set sticky on its listener");
    } else if (keys.some((key) => key.startsWith("traefik.") && key !== "traefik.enable"))
      notes.todo(
        "deploy.labels",
        "Traefik finds no Swarm: write the route as a load balancer's rule",
      );
    else notes.add("deploy.labels", "only Swarm has labels for services; labels go to containers");
  }

  private isFree(route: Route): boolean {
    return (
      !this.published.has("80/tcp") &&
      !this.published.has("443/tcp") &&
      !this.routes.some(({ host, path }) => host === route.host && path === route.path)
    );
  }

  private entryOf(member: Member, listening: ExposedPort, isFirst: boolean) {
    const { port, protocol } = listening;
    const name = `${protocol}-${port}`;
    const open = member.service.ports.filter(
      (one) => isFor(one, listening) && this.claim(member, one),
    );
    const direct = open.filter((one) => !this.fitsBalancer(member, one));
    for (const one of open.filter((each) => !direct.includes(each)))
      this.listeners.push({
        port: one.published ?? 0,
        loopback: isOpen(one) ? undefined : true,
        member,
        portName: isFirst ? undefined : name,
      });
    const [first, ...others] = direct;
    if (first) noteHostPort(member, first, others);
    return {
      name,
      port,
      hostPort: first?.published,
      protocol: protocol === "udp" ? protocol : undefined,
      public: first && true,
    };
  }

  /** Whether the port can be opened. If it cannot, a note says why. */
  private claim(member: Member, port: Port): boolean {
    const { notes } = member;
    if (!isOpen(port) && !(port.hostIp === "127.0.0.1" && this.fitsBalancer(member, port))) {
      const why = `${port.hostIp ?? ""}:${shown(port)} is not published: give it a hostPort, and allow its clients in the firewall`;
      notes.todo("ports", why);
      return false;
    }
    if (port.published === undefined) return true;
    const key = `${port.published}/${port.protocol}`;
    const owner = this.owners.get(key);
    this.owners.set(key, owner ?? member);
    const holder = taken.includes(port.published) ? "Covey" : owner?.service.name;
    if (holder !== undefined && owner !== member)
      notes.todo(
        "ports",
        `${shown(port)} is not published, because ${holder} has that port: publish another, and import again`,
      );
    return holder === undefined;
  }

  private fitsBalancer({ service, isJob }: Member, port: Port): boolean {
    const { published, mode } = port;
    if (needsOwnSocket(port)) return false;
    if (published === undefined || mode === "host" || isJob) return false;
    // HAProxy has no UDP, and it would hold the number for both protocols. Port 53 is Covey's.
    const hasUdp = this.published.has(`${published}/udp`);
    const isOfTasks = published >= taskRange.first && published <= taskRange.last;
    return !hasUdp && published !== 53 && !isOfTasks && !isGlobal(service);
  }
}

function noteHostPort({ service, notes }: Member, kept: Port, others: readonly Port[]): void {
  if (kept.published !== undefined && !isGlobal(service))
    notes.add("ports", `${shown(kept)} is open only on the nodes that run the service`);
  for (const one of others)
    notes.todo(
      "ports",
      `${shown(one)} is left out, because a port has one hostPort: send its clients to ${shown(kept)}`,
    );
}

/** A mail server that sees a node's address in place of the sender's may relay mail for anybody. */
function needsOwnSocket(port: Port): boolean {
  return port.protocol !== "tcp" || (isOpen(port) && [25, 465, 587].includes(port.target));
}

function isFor({ target, protocol }: Port, listening: ExposedPort): boolean {
  return target === listening.port && protocol === listening.protocol;
}

/** A port that is bound to one address of a machine was not meant for every network. */
function isOpen({ hostIp = "" }: Port): boolean {
  return ["", "0.0.0.0", "::", "[::]"].includes(hostIp);
}

function shown({ published, target, protocol }: Port): string {
  return `${published ?? ""}:${target}${protocol === "tcp" ? "" : `/${protocol}`}`;
}
