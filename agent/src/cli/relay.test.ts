import { EventEmitter } from "node:events";
import { CommandLost, ExecConnection, type Reach } from "../client/exec-connection";
import { openWebSocket } from "../client/web-socket";
import { relay } from "./relay";
import type { Screen } from "./screen";

jest.mock("../client/web-socket");

class SilentSocket extends EventEmitter {
  readonly url = "wss://10.0.0.1:7440/";
  readonly resume = jest.fn();
  readonly ping = jest.fn();
  readonly close = jest.fn();
  readonly terminate = jest.fn(() => this.emit("close"));
}

afterEach(() => jest.useRealTimers());

it("gives up a command whose node has been silent for a minute", async () => {
  jest.useFakeTimers();
  jest.mocked(openWebSocket).mockResolvedValue(new SilentSocket() as never);
  const running = await ExecConnection.attach({} as Reach, "migrate.one-off.1", "n1");
  const ended = relay(running, {} as Screen, { interactive: false, own: undefined });
  jest.advanceTimersByTime(60_000);
  await expect(ended).rejects.toThrow(CommandLost);
});
