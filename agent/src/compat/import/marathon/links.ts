/** Keeps the names working by which apps reached each other: Mesos-DNS, VIPs and Docker's links. */
import type { Finding } from "../../marathon/findings";
import { serviceNameOf } from "../../marathon/names";
import { limits } from "../../../contract/index";
import type { ImportedApp } from "./apps";

interface Destination {
  readonly target: ImportedApp;
  /** The ports of a VIP that differ from the container's, and what takes their place. */
  readonly moved?: string;
}

export interface Links {
  /** A text names a service that is defined elsewhere. */
  readonly links: ReadonlyMap<string, ImportedApp | string>;
  readonly findings: readonly Finding[];
  /** The client's service, with links in place of the service ports at localhost. */
  readonly service: ImportedApp["service"];
}

const clusterName =
  /(?<![\w.-])[\w.-]{1,230}\.(?:mesos|thisdcos\.directory|dcos\.directory)(?![\w-]|\.\w)/g;

/** Returns a function that finds the links of one app. */
export function linksAmong(apps: readonly ImportedApp[]): (client: ImportedApp) => Links {
  const known = new Map(apps.flatMap(destinationsOf));
  const servicePorts = new Map(
    apps.flatMap((one) =>
      one.app.ports.flatMap(({ servicePort }) =>
        servicePort === 0 ? [] : [[String(servicePort), one] as const],
      ),
    ),
  );
  return (client) => {
    const links = new Map<string, ImportedApp | string>();
    const findings: Finding[] = [];
    for (const { path, host, alias } of namesUsedBy(client)) {
      const note = (kind: Finding["kind"], why: string): number =>
        findings.push({ path, why, kind });
      const { target = likelyService(host), moved } = known.get(host) ?? {};
      if (links.size >= limits.links && !links.has(alias))
        note("refused", `a service has at most ${limits.links} links, so ${host} has none`);
      else links.set(alias, target);
      if (typeof target === "string")
        note("refused", `${host} is not in this program: check that its service is '${target}'`);
      if (moved !== undefined)
        note("refused", `${host} leads to the container's own ports: ${moved}`);
    }
    const service = withoutLocalhost(client.service, (port, path) => {
      const target = servicePorts.get(port);
      const own = target?.app.ports.findIndex((one) => String(one.servicePort) === port) ?? -1;
      const to = target?.service.ports?.[own]?.containerPort;
      if (!target || target === client || !to) return undefined;
      const host = target.service.name;
      const isFree = links.has(host) ? links.get(host) === target : links.size < limits.links;
      if (!isFree) return undefined;
      links.set(host, target);
      const why = `the link ${host}:${to} takes the place of localhost:${port}`;
      findings.push({ path, why, kind: "changed" });
      return { host, port: to };
    });
    const left = localUses({ ...client, service }, servicePorts);
    return { links, service, findings: [...findings, ...left, ...namesForNodes(client)] };
  };
}

/** A node pulls images and fetches files itself, and only containers have links. */
function namesForNodes({ app }: ImportedApp): Finding[] {
  const image = app.container?.docker?.image ?? "";
  const places = [
    { path: "container.docker.image", text: image.slice(0, Math.max(0, image.indexOf("/"))) },
    ...app.fetch.map(({ uri }) => ({ path: "fetch", text: /\/\/([^/]*)/.exec(uri)?.[1] ?? "" })),
  ];
  return places.flatMap(({ path, text }) =>
    (text.match(clusterName) ?? []).map((host) => ({
      path,
      why: `nodes cannot resolve ${host}: write a name or an address that they know`,
      kind: "refused" as const,
    })),
  );
}

/** Rewrites `localhost:PORT`, and pairs of variables such as `DB_HOST` and `DB_PORT`. */
function withoutLocalhost(
  service: ImportedApp["service"],
  linkFor: (port: string, path: string) => { host: string; port: number } | undefined,
): ImportedApp["service"] {
  const rewritten = (text: string, path: string): string =>
    text.replace(/(?<![\w.-])(?:localhost|127\.0\.0\.1):(\d+)\b/g, (all, port: string) => {
      const link = linkFor(port, path);
      return link ? `${link.host}:${link.port}` : all;
    });
  const env = new Map(
    Object.entries(service.env ?? {}).map(([name, text]) => [name, rewritten(text, `env.${name}`)]),
  );
  for (const [name, text] of env) {
    if (!name.endsWith("HOST") || !["localhost", "127.0.0.1"].includes(text)) continue;
    const portName = name.replace(/HOST$/, "PORT");
    const link = linkFor(env.get(portName) ?? "", `env.${name}`);
    if (link) env.set(name, link.host).set(portName, String(link.port));
  }
  const command = service.command?.map((word) => rewritten(word, "cmd"));
  return { ...service, env: Object.fromEntries(env), ...(command && { command }) };
}

/** The HAProxy bridge served every service port at localhost of every node. */
function localUses(client: ImportedApp, servicePorts: ReadonlyMap<string, ImportedApp>): Finding[] {
  const text = [...(client.service.command ?? []), ...Object.values(client.service.env ?? {})].join(
    " ",
  );
  if (!/\b(?:localhost|127\.0\.0\.1)\b/.test(text)) return [];
  return [...new Set(text.match(/\b\d{4,5}\b/g))].flatMap((port) => {
    const target = servicePorts.get(port);
    if (!target || target === client) return [];
    const why = `localhost:${port} does not lead to ${target.app.id}: add a link, and use its name and the container's port`;
    return [{ path: "env", why, kind: "refused" as const }];
  });
}

/** Most teams keep each app in a file of its own. Another framework than Marathon is one service. */
function likelyService(host: string): string {
  const labels = host
    .toLowerCase()
    .replace(/(?:\.\w+(?:\.dcos)?\.\w*dcos\.directory|\.mesos)$/, "")
    .split(".");
  const parts =
    labels.at(-1) === "marathon" && labels.length > 1 ? labels.slice(0, -1) : labels.slice(-1);
  const id = parts
    .reverse()
    .join("/")
    .replaceAll("_", "-")
    .replace(/^-+|-+$/g, "");
  if (id.startsWith("marathon-lb")) return id.endsWith("internal") ? "lb-internal" : "lb-external";
  return serviceNameOf(`/${id || "unknown"}`);
}

function destinationsOf(target: ImportedApp): [string, Destination][] {
  const { app, service } = target;
  const { ports = [] } = service;
  if (ports.length === 0) return [];
  const reversed = app.id.slice(1).split("/").reverse();
  const names = [
    ...["-", "."].map((sign) => `${reversed.join(sign)}.marathon.mesos`),
    ...["autoip", "containerip", "agentip"].map(
      (kind) => `${reversed.join("-")}.marathon.${kind}.dcos.thisdcos.directory`,
    ),
    ...parametersOf(target, "name").map(({ value }) => value),
  ];
  const vips = app.ports.flatMap(({ labels }, index) =>
    Object.entries(labels).flatMap(([label, value]): [string, Destination][] => {
      const [, name, port] = /^\/?([\w./-]+):(\d+)$/.exec(value) ?? [];
      if (!/^VIP_?\d+$/.test(label) || name === undefined) return [];
      const own = ports[index]?.containerPort ?? 0;
      const moved = own === 0 ? `give ${app.id} the fixed port ${port}` : `use ${own} for ${port}`;
      const host = `${name.replaceAll("/", "")}.marathon.l4lb.thisdcos.directory`;
      return [[host, { target, ...(own !== Number(port) && { moved }) }]];
    }),
  );
  // A later entry of the same name wins, and a moved port must be reported.
  const movedLast = vips.toSorted(([, a], [, b]) => Number("moved" in a) - Number("moved" in b));
  return [...names.map((name): [string, Destination] => [name, { target }]), ...movedLast];
}

function parametersOf({ app }: ImportedApp, wanted: string): { path: string; value: string }[] {
  return (app.container?.docker?.parameters ?? []).flatMap(({ key, value }, index) =>
    key === wanted ? [{ path: `container.docker.parameters[${index}]`, value }] : [],
  );
}

function namesUsedBy(client: ImportedApp): { path: string; host: string; alias: string }[] {
  const { command = [], env = {} } = client.service;
  const texts = [
    [client.app.cmd ? "cmd" : "args", command.join(" ")],
    ...Object.entries(env).map(([name, text]) => [`env.${name}`, text]),
  ];
  const mentioned = texts.flatMap(([path = "", text = ""]) =>
    [...new Set(text.match(clusterName))]
      // Java's packages and properties, such as org.apache.mesos, are no hosts.
      .filter((host) => !/(?:^|\.)apache\.mesos$/.test(host))
      .map((host) => ({ path, host, alias: host })),
  );
  const linked = parametersOf(client, "link").map(({ path, value }) => {
    const [host = "", alias = host] = value.split(":");
    return { path, host, alias };
  });
  return [...mentioned, ...linked];
}
