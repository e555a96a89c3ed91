import { spawnSync } from "node:child_process";
import { once } from "node:events";
import { connect, createServer } from "node:net";
import type { Socket } from "node:net";
import { waitFor } from "../../../scripts/wait";
import { endStalledConnections } from "../../src/adapters/consul/process/connections";
import { describeWith } from "../needs";
import { silentLog } from "../fakes/silent-log";

const own = "127.77.12.1";
const server = "127.77.12.2";
const cut = ["INPUT", "-d", server, "-p", "tcp", "--dport", "8300", "-j", "DROP"];

function iptables(act: "-I" | "-D"): string | undefined {
  const { status, stderr, error } = spawnSync("iptables", ["--wait", act, ...cut], {
    encoding: "utf8",
  });
  return status === 0 ? undefined : (error?.message ?? stderr);
}
const probe = (): string | undefined => iptables("-I") ?? iptables("-D");

describeWith(
  "iptables, as root",
  probe,
  "a connection of Consul's over a cable that was cut",
  () => {
    it("is closed when a new one is possible, without a second wait; others stay open", async () => {
      const taken: Socket[] = [];
      const listener = createServer((socket) => {
        taken.push(socket.on("error", () => undefined).resume());
      });
      await new Promise<void>((done) => listener.listen(8300, server, done));
      const open = async () => {
        const socket = connect({ port: 8300, host: server, localAddress: own });
        await once(socket, "connect");
        return socket.on("error", () => undefined);
      };
      const [asking, silent] = [await open(), await open()];
      try {
        iptables("-I");
        asking.write("a question");
        await waitFor("its end", async () => {
          await endStalledConnections(own, silentLog);
          return asking.destroyed;
        });
        expect(silent.destroyed).toBe(false);
      } finally {
        iptables("-D");
        // The server does not know yet that this agent has ended.
        for (const socket of [asking, silent, ...taken]) socket.destroy();
        listener.close();
      }
    });
  },
);
