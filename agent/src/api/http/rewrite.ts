/** Leads the requests of Mesos' and Chronos' clients to the routes that answer them. */
import type { IncomingMessage } from "node:http";
import {
  chronosPath,
  marathonPath,
  pingPath,
  knownPath,
  mesosDoorHeader,
  mesosPaths,
  mesosReads,
} from "../../contract/index";
import { credentialsOf } from "./credentials";
import { metricsPath } from "./poll-routes";

const known: ReadonlySet<string> = new Set([pingPath, ...mesosReads, ...mesosPaths]);

/**
 * Returns the URL by which a request is routed. It also makes a GET of each request for one of
 * Mesos' lists, because these only read, whatever method their clients send.
 */
export function rewritten(request: IncomingMessage): string {
  const { url = "/" } = request;
  const inner = knownPath(url);
  const [path = ""] = inner.split("?", 1);
  if (mesosReads.includes(path) && request.method !== "HEAD") request.method = "GET";
  if (path === metricsPath && wantsChronosMetrics(request)) return `${chronosPath}metrics`;
  const isRest = [chronosPath, marathonPath].some((one) => inner.startsWith(one));
  return known.has(path) || isRest ? inner : url;
}

/**
 * Chronos and Prometheus both ask for `/metrics`. Chronos' clients log in by HTTP Basic or come
 * through the door. Prometheus may do so too, but it always names its formats.
 */
function wantsChronosMetrics({ headers }: IncomingMessage): boolean {
  if (/text\/plain|openmetrics/i.test(headers.accept ?? "")) return false;
  return mesosDoorHeader in headers || credentialsOf(headers.authorization)?.scheme === "Basic";
}
