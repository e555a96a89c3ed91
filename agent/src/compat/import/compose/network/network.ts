/** Gives each service the links, aliases and ports by which a project's services reach each other. */
import type { ExposedPort } from "../../../../cli/init/dockerfile";
import { type Expression, type Fields, filled } from "../../../../contract/text/typescript";
import { containerPatterns } from "../../../../model/task/container";
import { containerLimits, taskLimits } from "../../../../model/task/limits";
import type { Context } from "../context";
import { grouped } from "../../grouped";
import type { Images } from "../images";
import { isStore, runsStore, usualPorts } from "../known-images";
import type { Member } from "../member";
import { Directory, type Entry, namesIn } from "./directory";
import { listeningPorts } from "./listening-ports";
import { checkOf, hostsOf, ownPorts } from "./mentions";

const hostName = containerPatterns.linkName.regex;
/** The gateway of Docker's default bridge, and the name that only Docker Desktop answers. */
const machineNames = ["172.17.0.1", "host.docker.internal"];
/** Workers and schedulers are not among these: those of Airflow, Spark and Dask listen. */
const neverListens = /(?:^|[_.-])(?:crond?|beat|consumer|sidekiq)$/;
const worksInBackground = /(?:^|[_.-])(?:crond?|beat|consumer|sidekiq|worker)$/;

interface Link extends Entry {
  /** The files show that this client uses it. */
  readonly client?: Member;
}

export class Network {
  private readonly directory: Directory;
  private readonly usesOf: ReadonlyMap<Member, readonly Link[]>;
  private readonly usersOf: ReadonlyMap<Member, readonly Required<Link>[]>;
  private readonly inNetwork: ReadonlyMap<string, readonly Member[]>;
  private readonly ports: ReadonlyMap<Member, readonly ExposedPort[]>;
  /** The names in each network. Those of services with ports come first. */
  private readonly names = new Map<string, readonly Link[]>();

  constructor(
    private readonly context: Context,
    members: readonly Member[],
    private readonly images: Images,
  ) {
    this.directory = new Directory(context.project.name, members);
    const used = members.flatMap((client) =>
      this.directory.usedBy(client).map((entry) => ({ ...entry, client })),
    );
    this.usesOf = grouped(used, ({ client }) => [client]);
    this.usersOf = grouped(used, ({ target }) => [target]);
    this.inNetwork = grouped(members, (one) => this.directory.networksOf(one));
    const { hasNetwork } = context;
    const unnamed = (one: Member): ExposedPort[] =>
      hasNetwork ? this.portForReadiness(one) : this.portsForLinks(one);
    this.ports = new Map(
      members.map((one) => [one, listeningPorts(one, unnamed(one), hasNetwork)]),
    );
    const hasPorts = (one: Member): number => Math.sign(this.portsOf(one).length);
    for (const [network, all] of this.inNetwork) {
      const targets = all.filter(({ isJob }) => !isJob).sort((a, b) => hasPorts(b) - hasPorts(a));
      const named = (target: Member) => namesIn(network, target).map((name) => ({ name, target }));
      this.names.set(network, targets.flatMap(named));
    }
  }

  /** Whether any service has a link to another. */
  get hasLinks(): boolean {
    return [...this.ports.keys()].some((one) => this.isTarget(one));
  }

  /** The ports that it declares. */
  portsOf(member: Member): readonly ExposedPort[] {
    return this.ports.get(member) ?? [];
  }

  /** The names that lead a container to itself. */
  aliasesOf(member: Member): string[] {
    const given = [...member.service.networks.keys()].flatMap((one) => namesIn(one, member));
    const used = (this.usesOf.get(member) ?? [])
      .filter(({ name, target }) => target === member && !name.startsWith("tasks."))
      .map(({ name }) => name);
    const fixed = fixedNamesOf(member);
    return [...new Set([...given, ...used].map((name) => name.toLowerCase()))]
      .filter((name) => hostName.test(name) && !fixed.includes(name))
      .slice(0, containerLimits.aliases);
  }

  /** A program may call another by a default that no file shows. */
  noteUnknownPorts(member: Member): void {
    const { hasNetwork, docker } = this.context;
    if (hasNetwork || !this.isTarget(member) || docker.container(member.service.name)?.ports)
      return;
    const ports = this.portsOf(member).map(({ port }) => port);
    const users = (this.usersOf.get(member) ?? []).filter(({ client }) => client !== member);
    const precise = new Set(users.filter(namesPort).map(({ client }) => client));
    const vague = users.find(({ client, name }) => {
      const { service } = client;
      const mayCall = service.dependsOn.has(name) && !onlyWaits(client, member);
      return !precise.has(client) && (mayCall || hostsOf(service).has(name));
    });
    if (users.length === 0 && neverListens.test(member.service.name)) return;
    const advice =
      users.length > 0
        ? "but other services name it: set it"
        : "so nobody can connect: set it if it listens";
    if (ports.length === 0) member.notes.todo("port", `none is known, ${advice}`);
    else if (vague && !this.imageListsPorts(member))
      member.notes.todo(
        "port",
        `${vague.client.service.name} may call it at an unknown port: add that, unless it is ${ports.join(" or ")}`,
      );
  }

  /** Compose connects to an unhealthy container, but a link waits until it is ready. */
  noteCircularCheck(member: Member): void {
    const { service, notes } = member;
    const check = checkOf(service);
    const words = new Set(check.split(/[^\w.-]+/));
    const callsDependant = (this.usesOf.get(member) ?? []).some(
      ({ name, target }) =>
        words.has(name) &&
        member.mentions.get(name)?.size &&
        target.service.dependsOn.has(service.name),
    );
    const needsReplicaSet = /rs\.status|WritablePrimary|ismaster/i.test(check);
    if (callsDependant || (needsReplicaSet && !check.includes("initiate")))
      notes.todo(
        "healthcheck",
        "it needs another service, which waits until this one is ready: remove readiness",
      );
  }

  /** In Compose, these addresses lead to the one machine that runs everything. */
  noteCallsToMachine({ service, mentions, notes }: Member): void {
    for (const name of machineNames.filter((one) => !service.extraHosts.has(one)))
      if (mentions.get(name)?.size)
        notes.todo("links", `${name} means Compose's machine: name a link or a node's address`);
  }

  /** @param declared the variables of the services that the program has declared so far */
  linkFields(member: Member, declared: ReadonlyMap<string, Expression>): Fields {
    const links = this.linksOf(member);
    for (const link of this.usesOf.get(member) ?? [])
      if (link.target.isJob && link.target !== member && namesPort(link))
        member.notes.todo(
          "links",
          `${link.name} is a job, which no link reaches: make it a service`,
        );
    const { dependsOn } = member.service;
    // A link to a service's variable orders the deploy, and a link to its name does not.
    // Compose restarts a client until its database answers, but a deploy gives up on such a service.
    const waits = ({ target: { service }, client }: Link): boolean =>
      dependsOn.has(service.name) ||
      (!!client && (client.isJob || runsStore(service)) && declared.has(service.name));
    const ordering = new Set(
      links
        .filter((link) => waits(link) && this.isReachable(link.target))
        .map(({ target }) => target.service.name),
    );
    const entries = links.map(
      ({ name, target: { service, label } }) =>
        [name, ordering.has(service.name) ? declared.get(service.name) : label] as const,
    );
    const others = [...dependsOn.keys()].filter((name) => !ordering.has(name));
    return {
      links: filled(Object.fromEntries(entries)),
      dependsOn: filled(others.flatMap((name) => declared.get(name) ?? [])),
    };
  }

  /** An image that lacks one of the file's ports may lack others. A store's ports are well known. */
  private imageListsPorts({ service }: Member): boolean {
    const listed = new Set(this.images.factsOf(service).ports.map(({ port }) => port));
    const given = isStore(service.image?.text) ? [] : [...service.ports, ...service.expose];
    return listed.size > 0 && given.every(({ target }) => listed.has(target));
  }

  private linksOf(member: Member): Link[] {
    const { notes } = member;
    const own = new Set([...this.aliasesOf(member), ...fixedNamesOf(member)]);
    const chosen = new Map<string, Link>();
    for (const link of this.candidatesOf(member)) {
      const name = link.name.toLowerCase();
      const first = chosen.get(name)?.target;
      if (own.has(name) || first === link.target) continue;
      if (first) notes.todo("links", `${name} leads only to ${first.service.name}`);
      else if (hostName.test(name)) chosen.set(name, { ...link, name });
      else notes.todo("links", `${name} is not a host's name, so it has no link`);
      if (name.startsWith("tasks."))
        notes.todo("links", `${name} has one address, not one for each instance`);
    }
    const all = [...chosen.values()];
    // A service that no link reaches has a TODO of its own.
    if (all.splice(taskLimits.links).some(({ target }) => this.isReachable(target)))
      notes.todo(
        "links",
        `only ${taskLimits.links} names fit: check that it calls no other service`,
      );
    return all;
  }

  /** The used ones come first. Of the others, it lists enough to exceed the limit. */
  private candidatesOf(member: Member): Link[] {
    const enough = taskLimits.links + containerLimits.aliases + 1;
    const others = this.directory
      .networksOf(member)
      .flatMap((one) => this.names.get(one)?.slice(0, enough) ?? []);
    return [...(this.usesOf.get(member) ?? []), ...others].filter(({ target }) => !target.isJob);
  }

  private isTarget(member: Member): boolean {
    const hasNeighbour = (network: string) => (this.inNetwork.get(network)?.length ?? 0) > 1;
    const isLinked = (this.usersOf.get(member) ?? []).some(({ client }) => client !== member);
    return !member.isJob && (isLinked || this.directory.networksOf(member).some(hasNeighbour));
  }

  /** Whether a link to it leads to any port. */
  private isReachable(member: Member): boolean {
    const hasAddress = this.context.hasNetwork && member.service.networkMode !== "host";
    return hasAddress || this.portsOf(member).length > 0;
  }

  /** A database without a check is ready when its usual port accepts, unless it has moved that. */
  private portForReadiness(member: Member): ExposedPort[] {
    const { service } = member;
    if (!isStoreWithoutCheckOrPort(service) || !this.isTarget(member)) return [];
    const usual = usualPorts(service.image?.text ?? "");
    const isUsual = (port: number): boolean => usual.some((one) => one.port === port);
    const seen = this.context.docker.container(service.name)?.ports;
    return (seen?.some(isUsual) ?? this.namedPorts(member).every(isUsual)) ? usual.slice(0, 1) : [];
  }

  /** The ports that its own settings and those of its clients name. */
  private namedPorts(member: Member): number[] {
    const called = (this.usersOf.get(member) ?? []).flatMap(({ client, name }) => [
      ...(client.mentions.get(name) ?? []),
    ]);
    return [...called, ...ownPorts(this.context, member.service)];
  }

  private portsForLinks(member: Member): ExposedPort[] {
    if (!this.isTarget(member)) return [];
    const seen = this.context.docker.container(member.service.name)?.ports ?? [];
    const guessed = [...this.namedPorts(member), ...seen];
    return [
      ...guessed.flatMap((port) => protocolsOf(port).map((protocol) => ({ port, protocol }))),
      ...this.images.factsOf(member.service).ports,
    ];
  }
}

function isStoreWithoutCheckOrPort(service: Member["service"]): boolean {
  const { healthcheck, ports, expose } = service;
  const hasCheck = healthcheck?.test !== undefined || healthcheck?.disabled === true;
  return runsStore(service) && !hasCheck && ports.length + expose.length === 0;
}

/** An app's worker depends on the app's server because that migrates the database. */
function onlyWaits({ service }: Member, { service: server }: Member): boolean {
  return (
    worksInBackground.test(service.name) &&
    service.image !== undefined &&
    service.image.text === server.image?.text &&
    service.dependsOn.get(server.name)?.condition === "service_healthy"
  );
}

function namesPort({ client, name }: Link): boolean {
  return !!client?.mentions.get(name)?.size;
}

/** An address names no protocol. DNS, syslog, StatsD, Jaeger and GELF use UDP. */
function protocolsOf(port: number): ExposedPort["protocol"][] {
  return [53, 514, 5353, 6831, 6832, 8125, 9125, 12_201].includes(port) ? ["tcp", "udp"] : ["tcp"];
}

/** The lines of `/etc/hosts` win over DNS. */
function fixedNamesOf({ service }: Member): string[] {
  return ["localhost", ...service.extraHosts.keys()].map((name) => name.toLowerCase());
}
