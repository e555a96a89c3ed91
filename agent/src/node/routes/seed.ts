import { routeNames, serverName, targetOf } from "../../model/routes";
import { allBackends, backendsFor } from "./backends";
import { nothingHeld } from "./held";
import { certificateFile, type Wanted } from "./steps";

/**
 * The files with which HAProxy starts. It takes over its predecessor's clients at once, so it cannot
 * wait for the runtime API.
 */
export function seedOf({ table, pems, options }: Wanted): Record<string, string> {
  const backends = backendsFor(table.routes, nothingHeld);
  const routeOf = new Map(table.routes.map((route) => [backends.get(route.service), route]));
  const sections = allBackends.flatMap((backend) => {
    const { service = "", servers = [] } = routeOf.get(backend) ?? {};
    return [
      `backend ${backend} from ${routeNames.defaults}`,
      ...servers.map((address) => `  server ${serverName(service, address)} ${address} ${options}`),
    ];
  });
  const hosts = table.routes.flatMap(({ service, domains }) =>
    domains.map((domain) => `${domain} ${targetOf(service, backends.get(service))}`),
  );
  const certificates = Object.entries(table.certificates);
  return {
    [routeNames.backends]: textOf(sections),
    [routeNames.hosts]: textOf(hosts),
    [routeNames.certificates]: textOf(
      certificates.map(([domain, id]) => `${certificateFile(id)} ${domain}`),
    ),
    ...Object.fromEntries(certificates.map(([, id]) => [`${id}.pem`, pems[id] ?? ""])),
  };
}

function textOf(lines: readonly string[]): string {
  return lines.map((line) => `${line}\n`).join("");
}
