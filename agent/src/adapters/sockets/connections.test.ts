import { once } from "node:events";
import { type AddressInfo, createServer } from "node:net";
import { socketIn } from "./connections";
import { isSilent } from "./silence";
import { forwardedIn } from "./tracked";

describe("an entry of connection tracking", () => {
  const entry = (state: string, between = "", peer = "10.0.0.2"): string =>
    `ipv4     2 tcp      6 431999 ${state} src=172.17.0.2 dst=241.0.0.9 sport=40000 dport=5432 ${between}src=${peer} dst=10.0.0.1 sport=31005 dport=40001 mark=0 use=2`;

  it.each([
    ["ESTABLISHED", ""],
    ["ESTABLISHED", "packets=3 bytes=180 "],
    ["SYN_SENT", "[UNREPLIED] "],
    ["CLOSE_WAIT", ""],
  ])("in the state %s names the real peer", (state, between) => {
    expect(forwardedIn(entry(state, between))).toEqual({
      from: { address: "172.17.0.2", port: 40_000 },
      to: { address: "241.0.0.9", port: 5432 },
      peer: { address: "10.0.0.2", port: 31_005 },
    });
  });

  it.each([
    entry("TIME_WAIT"),
    entry("CLOSE"),
    entry("ESTABLISHED", "", "241.0.0.9"),
    entry("").replace("tcp      6", "udp      17"),
  ])("is skipped if it is closed, not rewritten or not TCP (%#)", (line) => {
    expect(forwardedIn(line)).toBeUndefined();
  });
});

it("reads a socket's ends and process from ss, and skips a socket of the kernel", () => {
  const line = "ESTAB 0      0      10.0.0.1:40000 10.0.0.2:31005";
  expect(socketIn(line)).toBeUndefined();
  expect(socketIn(`${line} users:(("haproxy",pid=812,fd=14))  `)).toEqual({
    from: { address: "10.0.0.1", port: 40_000 },
    to: { address: "10.0.0.2", port: 31_005 },
    pid: 812,
  });
});

it("takes neither an open nor a closed port for silence", async () => {
  const server = createServer((socket) => socket.destroy()).listen(0, "127.0.0.1");
  await once(server, "listening");
  const end = server.address() as AddressInfo;
  const whileOpen = await isSilent(end, 60_000);
  await once(server.close(), "close");
  expect([whileOpen, await isSilent(end, 60_000)]).toEqual([false, false]);
});
