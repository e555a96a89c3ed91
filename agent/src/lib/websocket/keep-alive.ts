import type { WebSocket } from "ws";

const pingEveryMs = 15_000;
const unansweredMax = 3;

/** Keeps an idle WebSocket open through NAT, and terminates it when the other side has vanished. */
export function keepAlive(socket: WebSocket): void {
  let unanswered = 0;
  // A peer that is held up by a slow reader sees no pings, but it still sends its own.
  for (const sign of ["message", "ping", "pong"]) socket.on(sign, () => (unanswered = 0));
  const timer = setInterval(() => {
    // While this side does not read, it cannot hear the answers.
    if (socket.isPaused) unanswered = 0;
    if (unanswered++ < unansweredMax) socket.ping();
    else socket.terminate();
  }, pingEveryMs);
  socket.on("error", () => socket.terminate());
  socket.once("close", () => clearInterval(timer));
}
