import { request } from "node:http";
import { connect } from "node:net";
import { nothingListens, tooLate } from "../../ports/prober";
import { arrivalCount, listenersIn, socketCount } from "./listeners";
import { isOverloaded } from "./pressure";
import type { HttpQuestion, ProbeFault, Prober } from "../../ports/prober";

/** Reads no more of an answer's body, but so much that the server can finish normally. */
const bodyBytes = 64 * 1024;

/**
 * Docker's proxy, which publishes ports on loopback addresses, accepts a connection before it knows
 * whether anything listens in the container. If nothing does, it closes the connection some
 * milliseconds later.
 */
const heldMs = 100;

/** Probes tasks over the network, each time on a new connection. gRPC has its own adapter. */
export function createProber(): Omit<Prober, "grpc"> {
  const sockets = { count: socketCount, arrivals: arrivalCount, listeners: listenersIn };
  return { http: probeHttp, tcp: probeTcp, sockets, overloaded: isOverloaded };
}

function probeHttp(
  address: string,
  port: number,
  question: string | HttpQuestion,
  timeoutMs: number,
): Promise<ProbeFault | undefined> {
  const { path, headers } =
    typeof question === "string" ? { path: question, headers: {} } : question;
  return new Promise((resolve) => {
    const asked = request({
      host: address,
      port,
      defaultPort: 80,
      path,
      // Without an agent, which would be created anew for each probe only to hold this one
      // connection.
      createConnection: () => connect({ host: address, port }),
      headers: { ...lowerCase({ "user-agent": "covey-health", ...headers }), connection: "close" },
    });
    const timer = setTimeout(() => {
      resolve(tooLate("no answer", timeoutMs));
      asked.destroy();
    }, timeoutMs);
    asked.on("response", (response) => {
      const status = response.statusCode ?? 0;
      resolve(status >= 200 && status < 400 ? undefined : `answered ${status}`);
      let read = 0;
      response.on("data", (chunk: Buffer) => {
        read += chunk.length;
        if (read > bodyBytes) asked.destroy();
      });
      response.on("error", () => undefined);
    });
    asked.on("error", (error) => resolve(describe(error)));
    asked.on("close", () => {
      clearTimeout(timer);
      resolve("the connection was closed without an answer");
    });
    asked.end();
  });
}

/** Keeps one header of a name, whatever its case. */
function lowerCase(headers: Readonly<Record<string, string>>): Record<string, string> {
  return Object.fromEntries(
    Object.entries(headers).map(([name, value]) => [name.toLowerCase(), value]),
  );
}

/** A server is healthy if it sends data or holds the connection open: see `heldMs`. */
function probeTcp(
  address: string,
  port: number,
  timeoutMs: number,
): Promise<ProbeFault | undefined> {
  return new Promise((resolve) => {
    const socket = connect({ host: address, port });
    const decide = (problem: ProbeFault | undefined): void => {
      clearTimeout(timer);
      resolve(problem);
      socket.destroy();
    };
    let timer = setTimeout(() => decide(tooLate("no connection", timeoutMs)), timeoutMs);
    socket.on("connect", () => {
      clearTimeout(timer);
      // A busy agent runs the timer before it reads that the connection was closed long ago.
      timer = setTimeout(() => setImmediate(decide, undefined), heldMs);
    });
    socket.on("data", () => decide(undefined));
    socket.on("error", (error) => decide(describe(error)));
    socket.on("end", () => decide("the connection was accepted and closed at once"));
  });
}

function describe(error: NodeJS.ErrnoException): string {
  if (error.code === "ECONNREFUSED") return nothingListens;
  if (error.code === "ECONNRESET") return "connection reset";
  return error.message;
}
