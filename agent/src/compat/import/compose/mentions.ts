/** Finds the hosts that a service's settings name, and the ports at which it calls them. */
import { join } from "node:path";
import type { Context } from "./context";
import type { Service } from "./load/model";

/** The ports by host. A host without ports is only named. */
export type Mentions = ReadonlyMap<string, ReadonlySet<number>>;

const portsOfSchemes = new Map(
  Object.entries({
    ...{ http: 80, ws: 80, https: 443, wss: 443, amqp: 5672, redis: 6379 },
    ...{ postgres: 5432, postgresql: 5432, mysql: 3306, mongodb: 27017 },
  }),
);
const host = /(?<![\w.-])[\w.-]+(?::(\d{2,5})(?![\w.-]|[^\s/,]{0,256}@))?/g;
const urlWithoutPort = /\b([a-z]{2,10}):\/\/(?:[^\s/@]{0,512}@)?([\w.-]+)(?![\w.:@-])/g;
/** Lower numbers after a colon are more often the tags of images. */
const lowestPort = 21;

export function mentionsOf(context: Context, service: Service): Mentions {
  const found = new Map<string, Set<number>>();
  const add = (name: string, port = 0): void => {
    const ports = found.get(name) ?? new Set();
    found.set(name, port >= lowestPort && port <= 65_535 ? ports.add(port) : ports);
  };
  for (const text of [...settingsOf(service), ...configurationOf(context, service)]) {
    for (const [all, port] of text.matchAll(host)) add(all.replace(/:.*/, ""), Number(port));
    for (const [, scheme = "", name = ""] of text.matchAll(urlWithoutPort))
      add(name, portsOfSchemes.get(scheme));
  }
  for (const [name, value] of service.environment) {
    const port = service.environment.get(name.replace(/(?:HOST(?:NAME)?|SERVER|ADDR)$/, "PORT"));
    if (value && port && port !== value) add(value.text, Number(port.text));
  }
  return found;
}

/** The ports at which its health check calls the service, or that its labels name for Traefik. */
export function checkedPorts({ healthcheck, labels }: Service): number[] {
  const text = (healthcheck?.test ?? []).map((word) => word.text).join(" ");
  const calls = [...text.matchAll(/\b(?:localhost|127\.0\.0\.1):(\d+)/g)].map(([, port]) => port);
  const labelled = [...labels].filter(([key]) => /^traefik\..*\.server\.port$/.test(key));
  return [...calls, ...labelled.map(([, port]) => port.text)]
    .map(Number)
    .filter((port) => Number.isInteger(port) && port >= 1 && port <= 65_535);
}

function settingsOf({
  environment,
  command = [],
  entrypoint = [],
  healthcheck,
}: Service): string[] {
  const all = [...environment.values(), ...command, ...entrypoint, ...(healthcheck?.test ?? [])];
  return all.map((one) => one?.text ?? "");
}

/** A proxy names its servers in a file that is mounted, or built into its image. */
function configurationOf({ project, survey }: Context, service: Service): string[] {
  const configs = service.configs.map(({ source }) => project.configs.get(source));
  const folder = service.build?.context.text;
  const built = folder === undefined ? [] : survey.list(folder);
  const paths = [
    ...service.volumes.map(({ relative, source }) => (relative ? source?.text : undefined)),
    ...configs.map((one) => one?.file?.text),
    ...built
      .filter((name) => /(?:conf|\.cfg|\.template|^Caddyfile)$/.test(name))
      .map((name) => join(folder ?? "", name)),
  ];
  return [
    ...configs.map((one) => one?.content?.text ?? ""),
    ...paths.flatMap((path) => (path === undefined ? [] : (survey.look(path)?.texts ?? []))),
  ];
}
