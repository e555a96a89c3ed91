import { EventEmitter } from "node:events";
import type { WebSocket } from "ws";
import { keepAlive } from "./keep-alive";

class Socket extends EventEmitter {
  isPaused = false;
  readonly ping = jest.fn();
  readonly terminate = jest.fn(() => this.emit("close"));
}

let socket: Socket;

beforeEach(() => {
  jest.useFakeTimers();
  socket = new Socket();
  keepAlive(socket as unknown as WebSocket);
});

afterEach(() => jest.useRealTimers());

it.each([
  ["is idle", () => socket.ping.mockImplementation(() => socket.emit("pong"))],
  ["waits for a slow reader here", () => (socket.isPaused = true)],
  ["waits for a slow reader there", () => setInterval(() => socket.emit("ping"), 15_000)],
])("keeps a connection that %s for a day", (_, arrange) => {
  arrange();
  jest.advanceTimersByTime(86_400_000);
  expect(socket.terminate).not.toHaveBeenCalled();
});

it("terminates a connection whose other side is silent for a minute", () => {
  jest.advanceTimersByTime(60_000);
  expect(socket.terminate).toHaveBeenCalledTimes(1);
  expect(jest.getTimerCount()).toBe(0);
});
