/** Reads the labels by which a Swarm's service asks a Traefik outside its stack for a route. */
import type { Service } from "../load/model";

export interface Route {
  readonly host: string;
  readonly path: string | undefined;
  /** In the container. */
  readonly port: number;
  readonly isSecure: boolean;
}

const understood =
  /^traefik\.(?:enable|constraint-label|(?:docker|swarm)\.network|http\.routers\.[\w-]+\.(?:rule|entrypoints|service|tls|tls\.certresolver)|http\.services\.[\w-]+\.loadbalancer\.(?:server\.port|sticky))$/;
const plainRule = /^Host\(`([a-z\d-]+(?:\.[a-z\d-]+)+)`\)(?: *&& *PathPrefix\(`(\/[\w./-]*)`\))?$/;

/** undefined unless all labels are understood: a middleware that is dropped may be a login. */
export function routeOf({ deploy }: Service): Route | undefined {
  const labels = [...deploy.labels].map(([key, { text }]) => [key.toLowerCase(), text] as const);
  const valuesOf = (end: string): string[] => [
    ...new Set(labels.filter(([key]) => key.endsWith(end)).map(([, text]) => text)),
  ];
  const [rules, ports] = [valuesOf(".rule"), valuesOf(".server.port")];
  if (!labels.every(([key]) => understood.test(key)) || valuesOf(".enable").includes("false"))
    return undefined;
  const [, host, path] = plainRule.exec(rules.join("\n")) ?? [];
  const port = Number(ports.join(" "));
  if (host === undefined || !(Number.isInteger(port) && port >= 1 && port <= 65_535))
    return undefined;
  const entries = valuesOf(".entrypoints").join(",");
  // Another entry point may be one that only a private network reaches.
  if (!/^(?:(?:web|websecure|https?),?)*$/.test(entries)) return undefined;
  const hasTls = labels.some(([key]) => key.includes(".tls"));
  return { host, path, port, isSecure: hasTls || /websecure|https/.test(entries) };
}
