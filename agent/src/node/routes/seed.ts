import { routeNames, targetsOf } from "../../model/routes";
import { allBackends, backendsFor, serversOf } from "./backends";
import { fileOf, nothingHeld } from "./held";
import { certificateFile, type Wanted } from "./steps";

/**
 * The files with which HAProxy starts. It takes over its predecessor's clients at once, so it cannot
 * wait for the runtime API.
 */
export function seedOf({ table, pems, options }: Wanted): Record<string, string> {
  const backends = backendsFor(table.routes, nothingHeld);
  const routeOf = new Map(table.routes.map((route) => [backends.get(route.service), route]));
  const sections = allBackends.flatMap((backend) => {
    const route = routeOf.get(backend);
    return [
      `backend ${backend} from ${routeNames.defaults}`,
      ...(route ? serversOf(route, options) : []).map(
        (one) => `  server ${one.name} ${one.settings}`,
      ),
    ];
  });
  const targets = table.routes.flatMap((route) => targetsOf(route, backends.get(route.service)));
  const mapOf = (name: string): string =>
    textOf(
      targets.flatMap(({ key, target }) => (fileOf(key).endsWith(name) ? `${key} ${target}` : [])),
    );
  const certificates = Object.entries(table.certificates);
  return {
    [routeNames.backends]: textOf(sections),
    [routeNames.hosts]: mapOf(routeNames.hosts),
    [routeNames.paths]: mapOf(routeNames.paths),
    [routeNames.settings]: textOf(Object.entries(table.settings ?? {}).map((one) => one.join(" "))),
    [routeNames.certificates]: textOf(
      certificates.map(([domain, id]) => `${certificateFile(id)} ${domain}`),
    ),
    ...Object.fromEntries(certificates.map(([, id]) => [`${id}.pem`, pems[id] ?? ""])),
  };
}

function textOf(lines: readonly string[]): string {
  return lines.map((line) => `${line}\n`).join("");
}
