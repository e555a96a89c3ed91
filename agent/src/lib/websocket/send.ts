import type { WebSocket } from "ws";

/** Resolves when the message has left, so that a slow reader slows the sender and fills no memory. */
export function send(socket: WebSocket, message: Buffer | string): Promise<void> {
  return new Promise((resolve, reject) => {
    socket.send(message, (error) => (error ? reject(error) : resolve()));
  });
}
