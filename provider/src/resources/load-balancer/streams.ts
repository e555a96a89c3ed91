/** Event streams and gRPC calls may be silent for as long as WebSockets and TCP sessions. */
import { streamNiceness } from "@covey/agent/contract";
import type { Balancing } from "./balancing";
import { sinceVersion3 } from "./config-words";

export function streamTimeout({ stream_timeout_ms: timeoutMs }: Balancing): string {
  return `${timeoutMs ?? 3_600_000}ms`;
}

const isStream = "{ var(txn.stream) -m bool }";
const isEventStream = "{ res.hdr(content-type) -m beg text/event-stream }";

/**
 * A browser's EventSource accepts nothing but events, and may wait long for the answer's head. Other
 * clients accept more, so only the answer shows that they get a stream.
 */
export function frontendStreamLines(balancing: Balancing): string[] {
  const timeout = streamTimeout(balancing);
  return [
    "  http-request set-var(txn.stream) bool(1) if { req.fhdr(accept) -i text/event-stream } || { req.hdr(content-type) -m beg application/grpc }",
    ...sinceVersion3([`  http-request set-timeout client ${timeout} if ${isStream}`]),
    // The instance's stop waits for no such answer, which never ends by itself.
    `  http-response set-nice ${streamNiceness} if ${isEventStream}`,
  ];
}

export function backendStreamLines(balancing: Balancing): string[] {
  const timeout = streamTimeout(balancing);
  return [
    `  http-request set-timeout server ${timeout} if ${isStream}`,
    ...sinceVersion3([`  http-response set-timeout server ${timeout} if ${isEventStream}`]),
  ];
}
