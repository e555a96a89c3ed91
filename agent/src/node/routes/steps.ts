/** The commands of HAProxy's runtime API that lead from the routes that it has to a table. */
import { hostsIn, routeNames, type RouteTable, targetsOf } from "../../model/routes";
import { backendsFor, serversOf } from "./backends";
import { certificatesFile, fileOf, type Held, settingsFile } from "./held";

/** A table with all that HAProxy needs to serve it. */
export interface Wanted {
  readonly table: RouteTable;
  /** Chains and keys, by the ids in the table. */
  readonly pems: Readonly<Record<string, string>>;
  /** The options of each server. */
  readonly options: string;
}

interface Command {
  readonly text: string;
  /** Another answer is a refusal. Absent: every answer will do. */
  readonly expects?: RegExp;
}

/** All commands are sent whatever the answers. After a refusal, the rest of the step has no effect. */
export interface Step {
  /** Completes "HAProxy refuses ...". Absent: a refusal is normal, and the step is tried again. */
  readonly subject?: string;
  readonly commands: readonly Command[];
}

const silence = /^\s*$/;
const success = /Success!/;

/** The steps add servers, hosts and certificates before they remove any, so no domain has a gap. */
export function stepsTo(wanted: Wanted, held: Held): Step[] {
  const backends = backendsFor(wanted.table.routes, held);
  return [
    ...newServers(wanted, held, backends),
    ...newHosts(wanted, held, backends),
    ...newCertificates(wanted, held),
    ...(wanted.table.isPartial ? [] : removals(wanted.table, held)),
  ];
}

/** Take these before `stepsTo`, which leads no domain to settings that HAProxy lacks. */
export function newSettings({ table }: Wanted, held: Held): Step[] {
  return lackedSettings(table, held).map(([key, value]) => ({
    subject: `the settings of '${key.replace(/\..*/, "")}'`,
    commands: [{ text: `add map ${settingsFile} ${key} ${value}`, expects: silence }],
  }));
}

function lackedSettings({ settings = {} }: RouteTable, held: Held): [string, string][] {
  return Object.entries(settings).filter(([key]) => !held.settings.has(key));
}

const idOf = (key: string): string => key.replace(/\/.*/, "");

type Backends = ReturnType<typeof backendsFor>;

function newServers({ table, options }: Wanted, held: Held, backends: Backends): Step[] {
  const byName = new Map(held.servers.map((server) => [server.name, server]));
  return table.routes.flatMap((route) =>
    serversOf(route, options).flatMap(({ name, settings }) => {
      const { service } = route;
      const backend = backends.get(service);
      const [found, server] = [byName.get(name), `${backend}/${name}`];
      if (backend === undefined || found?.isEnabled) return [];
      const add = { text: `add server ${server} ${settings}`, expects: /registered/ };
      const commands = [
        ...(found ? [] : [add]),
        // They change nothing if the load balancer has no checks, or no sticky sessions.
        { text: `enable health ${server}` },
        { text: `enable dynamic-cookie backend ${backend}` },
        { text: `enable server ${server}`, expects: silence },
      ];
      return { subject: `an instance of '${service}'`, commands };
    }),
  );
}

function newHosts({ table }: Wanted, held: Held, backends: Backends): Step[] {
  // A domain must not be served without its password.
  const lacked = new Set(lackedSettings(table, held).map(([key]) => idOf(key)));
  return table.routes.flatMap((route) =>
    targetsOf(route, backends.get(route.service)).flatMap(({ key, target, settings = "" }) => {
      const before = held.hosts.get(key);
      // The domain may lead to another service whose instances the master has yet to hear of.
      const mayLack = table.isPartial && route.servers.length === 0 && before !== undefined;
      if (before === target || mayLack || lacked.has(settings)) return [];
      const text = `${before === undefined ? "add" : "set"} map ${fileOf(key)} ${key} ${target}`;
      return { subject: `the domain ${key}`, commands: [{ text, expects: silence }] };
    }),
  );
}

function newCertificates({ table, pems }: Wanted, held: Held): Step[] {
  return Object.entries(table.certificates).flatMap(([domain, id]) => {
    if (held.certificates.has(id)) return [];
    const file = certificateFile(id);
    const commands = [
      // An earlier attempt may have made it.
      { text: `new ssl cert ${file}` },
      { text: withPayload(`set ssl cert ${file}`, pems[id] ?? ""), expects: /^Transaction/ },
      { text: `commit ssl cert ${file}`, expects: success },
      {
        text: withPayload(`add ssl crt-list ${certificatesFile}`, `${file} ${domain}`),
        expects: success,
      },
    ];
    return { subject: `the certificate of ${domain}`, commands };
  });
}

/** An empty line ends a payload, and authorities put one between the certificates of a chain. */
function withPayload(command: string, payload: string): string {
  const lines = payload.split(/\r?\n/).filter((line) => line.trim() !== "");
  return [`${command} <<`, ...lines, ""].join("\n");
}

function removals({ routes, certificates, settings = {} }: RouteTable, held: Held): Step[] {
  const domains = hostsIn(routes);
  const keys = new Set(routes.flatMap((route) => targetsOf(route).map(({ key }) => key)));
  const names = new Set(routes.flatMap((route) => serversOf(route, "").map(({ name }) => name)));
  const oldHosts = [...held.hosts.keys()].filter((key) => !keys.has(key));
  // They go in the look after their last domain has left them, so that no request sees half of them.
  const used = new Set([...held.hosts.values()].map((target) => target.split("/")[2]));
  const oldSettings = [...held.settings.keys()].filter(
    (key) => !Object.hasOwn(settings, key) && !used.has(idOf(key)),
  );
  const oldServers = held.servers.filter(({ name }) => !names.has(name));
  // A certificate stays until HAProxy has its successor.
  const oldCertificates = [...held.certificates].filter(([id, domain]) => {
    const successor = certificates[domain] ?? id;
    return !domains.has(domain) || (successor !== id && held.certificates.has(successor));
  });
  return [
    ...oldHosts.map((key) => ({ commands: [{ text: `del map ${fileOf(key)} ${key}` }] })),
    ...oldSettings.map((key) => ({ commands: [{ text: `del map ${settingsFile} ${key}` }] })),
    // HAProxy deletes a server only after its last connection has ended.
    ...oldServers.map(({ backend, name }) => ({
      commands: [
        { text: `disable server ${backend}/${name}` },
        { text: `del server ${backend}/${name}` },
      ],
    })),
    // HAProxy shows the older of two certificates, so one that stays would be served until it expires.
    ...oldCertificates.map(([id, domain]) => ({
      subject: `to remove the former certificate of ${domain}`,
      commands: [
        {
          text: `del ssl crt-list ${certificatesFile} ${certificateFile(id)}`,
          expects: /deleted in crtlist/,
        },
        { text: `del ssl cert ${certificateFile(id)}` },
      ],
    })),
  ];
}

export function certificateFile(id: string): string {
  return `${routeNames.folder}/${id}.pem`;
}
