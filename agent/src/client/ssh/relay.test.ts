import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync, symlinkSync } from "node:fs";
import { createServer, type AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import scripts from "./generated.json";

const pathOf = (name: string): string =>
  execFileSync("sh", ["-c", 'command -v "$0"', name], { encoding: "utf8" }).trim();

test.each([
  ["cat", { cat: "cat" }],
  ["gnucat, where cat is the one that blocks sshd", { cat: "false", gnucat: "cat" }],
])("the relay copies in both directions by %s", async (_, programs) => {
  const folder = mkdtempSync(join(tmpdir(), "covey-relay-"));
  for (const [name, real] of Object.entries(programs))
    symlinkSync(pathOf(real), join(folder, name));
  const server = createServer((socket) => socket.once("data", (asked) => socket.end(asked)));
  await once(server.listen(0, "127.0.0.1"), "listening");
  const { port } = server.address() as AddressInfo;
  const words = ["--norc", "-c", scripts.relay, "relay", "127.0.0.1", String(port)];
  const relay = spawn(pathOf("bash"), words, { env: { PATH: folder } });
  try {
    relay.stdin.on("error", () => undefined).write("hello");
    expect(await text(relay.stdout)).toBe("covey-connected\nhello");
  } finally {
    server.close();
    rmSync(folder, { recursive: true });
  }
});
