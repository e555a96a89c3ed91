/** Finds the names and ports by which the services of a project reach each other. */
import { type Expression, type Fields, filled } from "../../../contract/text/typescript";
import { taskLimits } from "../../../model/task/limits";
import type { ExposedPort } from "../../../cli/init/dockerfile";
import type { Member } from "./member";
import type { Context } from "./context";
import type { Images } from "./images";
import { isStore, runsStore } from "./known-images";
import { checkedPorts, type Mentions, mentionsOf } from "./mentions";
import { routeOf } from "./routes";

/** The rule for the keys of `links`. */
const hostName = /^(?=.{1,253}$)(?![\d.]+$)\w[\w-]{0,62}(\.\w[\w-]{0,62})*$/;

interface Link {
  readonly name: string;
  readonly target: Member;
  /** The files show that the client uses it. */
  readonly isUsed: boolean;
}

export class Network {
  private readonly mentions: ReadonlyMap<Member, Mentions>;
  private readonly links: ReadonlyMap<Member, readonly Link[]>;
  private readonly ports: ReadonlyMap<Member, readonly ExposedPort[]>;

  constructor(
    context: Context,
    private readonly members: readonly Member[],
    images: Images,
  ) {
    this.mentions = new Map(members.map((one) => [one, mentionsOf(context, one.service)]));
    this.links = new Map(members.map((one) => [one, this.findLinks(one)]));
    this.ports = new Map(members.map((one) => [one, this.findPorts(one, images)]));
  }

  /** The ports on which it listens, as far as the file publishes them or others may use them. */
  portsOf(member: Member): readonly ExposedPort[] {
    return this.ports.get(member) ?? [];
  }

  /** The name by which a service calls itself, which must lead to its own container. */
  ownNameOf(member: Member): string | undefined {
    const { name, containerName = name } = member.service;
    return [name, containerName].find((one) => this.mentions.get(member)?.get(one)?.size);
  }

  /** Says so if others use the service, but no port of it is known. */
  noteUnknownPorts(member: Member): void {
    if (this.portsOf(member).length > 0 || this.linksTo(member).length === 0) return;
    const users = this.linksTo(member).filter(({ isUsed }) => isUsed);
    const names = [...new Set(users.map(({ client }) => client.service.name))].join(", ");
    if (users.length === 0)
      member.notes.add("port", "none is known, so no other service has a link to it");
    else member.notes.todo("port", `none is known: set it, or ${names} cannot connect`);
  }

  /** @param declared the variables of the services that the program has declared so far */
  linkFields(client: Member, declared: ReadonlyMap<string, Expression>): Fields {
    const links = this.chosenLinks(client);
    const { dependsOn } = client.service;
    // A link to a service's variable orders the deploy, and a link to its name does not.
    // Compose restarts a client until its database answers, but a deploy gives up on such a service.
    const waits = ({ target: { service }, isUsed }: Link): boolean =>
      dependsOn.has(service.name) || (isUsed && runsStore(service) && declared.has(service.name));
    const ordering = links.filter((link) => waits(link) && this.portsOf(link.target).length > 0);
    const others = [...dependsOn.keys()].filter(
      (name) => !ordering.some(({ target }) => target.service.name === name),
    );
    const entries = links.map((link) => {
      const { service, label } = link.target;
      return [link.name, ordering.includes(link) ? declared.get(service.name) : label] as const;
    });
    return {
      links: filled(Object.fromEntries(entries)),
      dependsOn: filled(others.flatMap((name) => declared.get(name) ?? [])),
    };
  }

  private chosenLinks(client: Member): Link[] {
    const chosen = new Map<string, Link>();
    for (const link of this.links.get(client) ?? []) {
      const { name, target, isUsed } = link;
      if (!isUsed && this.portsOf(target).length === 0) continue;
      const first = chosen.get(name)?.target.service.name;
      if (first !== undefined) client.notes.add("links", `${name} leads only to ${first}`);
      else if (hostName.test(name)) chosen.set(name, link);
      else client.notes.todo("links", `${name} is not a host's name, so it has no link`);
      if (name.startsWith("tasks."))
        client.notes.todo("links", `${name} has one address, not one for each instance`);
    }
    return withinLimit(client, [...chosen.values()]);
  }

  private findLinks(client: Member): Link[] {
    const { dependsOn, image } = client.service;
    const mentions = this.mentions.get(client);
    const links = this.members.flatMap((target) => {
      const { name: own } = target.service;
      if (target.isJob) return [];
      const names = this.namesOf(target, client);
      const tasks = names.length > 0 && mentions?.has(`tasks.${own}`) ? [`tasks.${own}`] : [];
      // A host name cannot have an underscore, so such a service reaches itself by a link.
      const isOwnLink = (name: string): boolean =>
        name.includes("_") && !!mentions?.get(name)?.size;
      return [...names.filter((name) => target !== client || isOwnLink(name)), ...tasks].map(
        (name) => ({
          name,
          target,
          isUsed: mentions?.has(name) === true || (name === own && dependsOn.has(own)),
        }),
      );
    });
    return isStore(image?.text) ? links.filter(({ isUsed }) => isUsed) : links;
  }

  /** The names that Docker's DNS gives `client` for `target`. */
  private namesOf({ service: target }: Member, { service: client }: Member): string[] {
    const owner = this.members.find(
      ({ service }) => client.networkMode === `service:${service.name}`,
    );
    const { networks } = owner?.service ?? client;
    const shared = [...target.networks].filter(([network]) => networks.has(network));
    const linked = client.links.filter(({ service }) => service === target.name);
    if (shared.length + linked.length === 0) return [];
    const all = [
      target.name,
      target.containerName,
      target.hostname?.text,
      ...shared.flatMap(([, aliases]) => aliases),
      ...linked.map(({ alias }) => alias),
    ];
    return [...new Set(all.flatMap((name) => name || []))];
  }

  private linksTo(target: Member): (Link & { readonly client: Member })[] {
    return [...this.links].flatMap(([client, links]) =>
      links.filter((link) => link.target === target).map((link) => ({ ...link, client })),
    );
  }

  private findPorts(member: Member, images: Images): ExposedPort[] {
    const { service, notes } = member;
    if (service.networkMode === "host") return [];
    const links = this.linksTo(member);
    const called = links.flatMap(({ client, name }) => [
      ...(this.mentions.get(client)?.get(name) ?? []),
    ]);
    const checked = links.length > 0 ? checkedPorts(service) : [];
    const all = [
      ...[...service.ports, ...service.expose].map(({ target, protocol }) => ({
        port: target,
        protocol,
      })),
      ...[called, checked, routeOf(service)?.port ?? []]
        .flat()
        .map((port) => ({ port, protocol: "tcp" })),
      ...(links.length > 0 ? images.portsOf(service) : []),
    ];
    const ports = new Map<string, ExposedPort>();
    for (const { port, protocol } of all)
      if (protocol === "tcp" || protocol === "udp")
        ports.set(`${port}/${protocol}`, { port, protocol });
      else notes.todo("ports", `${port}/${protocol} is left out: Covey has only TCP and UDP`);
    const lost = [...ports.keys()].slice(taskLimits.ports);
    if (lost.length > 0)
      notes.todo(
        "ports",
        `a service has at most ${taskLimits.ports}, so ${lost.length} are left out, from ${lost[0] ?? ""} on; network: "host" needs no list`,
      );
    return [...ports.values()].slice(0, taskLimits.ports);
  }
}

/** The links that are used come first. */
function withinLimit({ notes }: Member, links: Link[]): Link[] {
  const all = links.toSorted((a, b) => Number(b.isUsed) - Number(a.isUsed));
  const lost = all.splice(taskLimits.links);
  const [first] = lost;
  if (!first) return links;
  const why = `a service has at most ${taskLimits.links}, so ${lost.length} names have none, such as ${first.name}`;
  notes[first.isUsed ? "todo" : "add"]("links", why);
  return all;
}
