import { once } from "node:events";
import { createServer, get, type IncomingMessage, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { VanishedClients } from "./vanished-clients";

const hex = (port: number): string => port.toString(16).toUpperCase().padStart(4, "0");

/** A client of a stream that goes on, and how /proc/net/tcp shows that connection. */
async function streaming(watch: (stream: ServerResponse) => void) {
  const server = createServer((_request, response) => {
    response.writeHead(200).flushHeaders();
    watch(response);
  });
  server.listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = server.address() as AddressInfo;
  const request = get({ port, host: "127.0.0.1" });
  const [answer] = (await once(request, "response")) as [IncomingMessage];
  const ends = [port, request.socket?.localPort ?? 0].map((one) => `0100007F:${hex(one)}`);
  const line = (resent: string): string =>
    `   7: ${ends.join(" ")} 01 00000040:00000000 01:00000120 ${resent}     0        0 4711 2 0`;
  const end = async (): Promise<void> => {
    request.destroy();
    server.close();
    server.closeAllConnections();
    await once(server, "close");
  };
  return { answer, line, end };
}

describe("a stream", () => {
  let table = "";
  const clients = new VanishedClients((path) =>
    path === "/proc/net/tcp" ? Promise.resolve(table) : Promise.reject(new Error("none")),
  );

  it("is cut when its client's machine has not answered for long, not before", async () => {
    const { answer, line, end } = await streaming((stream) => clients.watch(stream));
    const cut = jest.fn();
    answer.on("error", cut);
    const closed = new Promise((resolve) => answer.once("close", resolve));
    table = `  sl  local_address rem_address   st tx_queue ...\n${line("00000008")}\n`;
    await clients.look();
    expect(answer.destroyed).toBe(false);
    table = line("00000009");
    await clients.look();
    await closed;
    expect(cut).toHaveBeenCalled();
    await end();
  });

  it("is not cut for another connection that is not answered", async () => {
    const { answer, end } = await streaming((stream) => clients.watch(stream));
    table = "   7: 0100007F:1D10 0200007F:1D11 01 00000040:00000000 01:00000120 0000000F     0";
    await clients.look();
    expect(answer.destroyed).toBe(false);
    await end();
  });
});
