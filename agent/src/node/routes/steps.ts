/** The commands of HAProxy's runtime API that lead from the routes that it has to a table. */
import { type RouteTable, routeNames, serverName, targetOf } from "../../model/routes";
import { backendsFor } from "./backends";
import { certificatesFile, type Held, hostsFile } from "./held";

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

type Backends = ReturnType<typeof backendsFor>;

function newServers({ table, options }: Wanted, held: Held, backends: Backends): Step[] {
  const byName = new Map(held.servers.map((server) => [server.name, server]));
  return table.routes.flatMap(({ service, servers }) =>
    servers.flatMap((address) => {
      const [name, backend] = [serverName(service, address), backends.get(service)];
      const [found, server] = [byName.get(name), `${backend}/${name}`];
      if (backend === undefined || found?.isEnabled) return [];
      const add = { text: `add server ${server} ${address} ${options}`, expects: /registered/ };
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
  return table.routes.flatMap(({ service, domains, servers }) =>
    domains.flatMap((domain) => {
      const [before, target] = [held.hosts.get(domain), targetOf(service, backends.get(service))];
      // The domain may lead to another service whose instances the master has yet to hear of.
      const mayLack = table.isPartial && servers.length === 0 && before !== undefined;
      if (before === target || mayLack) return [];
      const text = `${before === undefined ? "add" : "set"} map ${hostsFile} ${domain} ${target}`;
      return { subject: `the domain ${domain}`, commands: [{ text, expects: silence }] };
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

function removals({ routes, certificates }: RouteTable, held: Held): Step[] {
  const domains = new Set(routes.flatMap((route) => route.domains));
  const names = new Set(
    routes.flatMap(({ service, servers }) => servers.map((one) => serverName(service, one))),
  );
  const oldHosts = [...held.hosts.keys()].filter((domain) => !domains.has(domain));
  const oldServers = held.servers.filter(({ name }) => !names.has(name));
  // A certificate stays until HAProxy has its successor.
  const oldCertificates = [...held.certificates].filter(([id, domain]) => {
    const successor = certificates[domain] ?? id;
    return !domains.has(domain) || (successor !== id && held.certificates.has(successor));
  });
  return [
    ...oldHosts.map((domain) => ({ commands: [{ text: `del map ${hostsFile} ${domain}` }] })),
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
