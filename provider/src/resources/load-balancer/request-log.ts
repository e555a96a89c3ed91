/** Gives each HTTP request an id, and passes its record to `request-log.pl`. */
import { boundsMs, recent } from "@covey/agent/contract";
import { withVariables } from "../../connection";
import { type Balancing, variables } from "./balancing";
import scripts from "./generated.json";

export function logsRequests({ listeners }: Pick<Balancing, "listeners">): boolean {
  // Terraform validates before `mode` has its default.
  return listeners.some(({ mode }) => mode !== "tcp");
}

function countsRequests({ request_figures }: Balancing): boolean {
  return request_figures !== false;
}

const socket = "/run/covey-requests.sock";
const idHeader = "x-request-id";

/**
 * Headers may have spaces, so they are in hex. `%HPO` is the path without the query string. The
 * fields are those of HAProxy's configuration manual, 8.2.6.
 */
const record = [
  "%b %[var(txn.route)] %ST %ts %Ta %Td",
  "%Ts %ms %Th %Ti %s %si:%sp %[var(txn.id),hex] %[var(txn.host),hex] %ci %HM %HPO",
].join(" ");

/** They precede the lines that may refuse a request. A pipe keeps a write of 4096 bytes whole. */
export function requestLogLines(balancing: Balancing): string[] {
  return [
    ...(balancing.access_log || countsRequests(balancing) ? [] : ["  option dontlog-normal"]),
    "  log fd@3 len 4000 format raw local0 info",
    `  log-format "${record}"`,
    `  http-request set-header ${idHeader} %[uuid] unless { req.fhdr(${idHeader}) -m len gt 0 }`,
    `  http-request set-var(txn.id) req.fhdr(${idHeader}),bytes(0,128)`,
    "  http-request set-var(txn.host) req.fhdr(host),bytes(0,260)",
  ];
}

export function reportsSocketOf(balancing: Balancing): string | undefined {
  return logsRequests(balancing) && countsRequests(balancing) ? socket : undefined;
}

export function requestLogVariables(balancing: Balancing): Record<string, string> {
  if (!logsRequests(balancing)) return {};
  return {
    [variables.requestLog]: withVariables(scripts["request-log"], {
      LOGGED: balancing.access_log ? "all" : "failed",
      SOCKET: socket,
      FAILURES: String(recent.failures),
      BOUNDS_MS: boundsMs.join(),
    }),
  };
}
