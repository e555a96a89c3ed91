import { TestAuthority } from "../../test/fakes/certificates";
import { silentLog as log } from "../../test/fakes/silent-log";
import { startGrpc } from "../api/grpc/gate";
import { serve } from "../api/grpc/peer-server";
import { jsonCall, type PeerService } from "../api/grpc/peer-service";
import type { TaskSpec } from "../model/task/task";
import { combine, type NodePart } from "./part";
import { Peers } from "./peers";

describe("the parts of a node", () => {
  async function eventsOf(hook: keyof NodePart, run: (all: Required<NodePart>) => unknown) {
    const events: string[] = [];
    const slow = (name: string): NodePart => ({
      [hook]: async () => {
        events.push(`${name} begins`);
        await new Promise(setImmediate);
        events.push(`${name} ends`);
      },
    });
    await run(combine([slow("a"), {}, slow("b")]));
    return events.join(", ");
  }

  it("start in turn, and stop side by side", async () => {
    expect(await eventsOf("start", (all) => all.start())).toBe(
      "a begins, a ends, b begins, b ends",
    );
    expect(await eventsOf("stop", (all) => all.stop({ leave: false }))).toBe(
      "a begins, b begins, a ends, b ends",
    );
  });

  it("do not prepare a task that an earlier part has refused", async () => {
    const later = jest.fn();
    const refuse = () => Promise.reject(new Error("nft is missing"));
    const all = combine([{ beforeTaskStarts: refuse }, { beforeTaskStarts: later }]);
    await expect(all.beforeTaskStarts({} as TaskSpec)).rejects.toThrow("nft is missing");
    expect(later).not.toHaveBeenCalled();
  });

  it("answer a new service, and keep its orders for the master", async () => {
    const greetings: PeerService<{ Greet: [{ name: string }, { text: string }] }> = {
      name: "covey.greetings.v1.Greetings",
      calls: { Greet: jsonCall },
    };
    const address = "127.0.0.1";
    const tls = await (await TestAuthority.make()).issue("n1", address);
    const view = { name: "n1" };
    const record = { name: "n1", mesh: { address }, grpcPort: 0 };
    const node = {
      members: () => [{ record }],
      control: () => ({ agent: { master: () => ({ view }) } }),
    };
    const peers = new Peers({ tls, log }, () => node as never);
    const served = serve(greetings, {
      Greet: peers.onlyMaster(({ name }) => Promise.resolve({ text: `hello, ${name}` })),
    });
    const { services } = combine([{}, { services: [served] }]);
    const server = await startGrpc({ address, port: 0, tls, log, services });
    record.grpcPort = server.port;
    const client = peers.client(greetings);
    const greet = (to: string) => client.call(to, "Greet", { name: "Ada" });
    try {
      expect(await greet("n1")).toEqual({ text: "hello, Ada" });
      await expect(greet("n9")).rejects.toThrow("the mesh does not know node 'n9'");
      view.name = "n2";
      await expect(greet("n1")).rejects.toThrow("it does not know 'n1' as the master");
    } finally {
      peers.close();
      await server.close();
    }
  });
});
