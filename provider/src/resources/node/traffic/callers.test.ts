import { callersIn } from "./callers";

const own = [
  { interface: "eth0", address: "10.0.0.1", prefix: 24 },
  { interface: "docker0", address: "172.17.0.1", prefix: 16 },
  { interface: "br-covey-tasks", address: "10.216.0.1", prefix: 22 },
];

/** The second half is the answer's direction, which Docker has led to a container. */
const line = (from: string, to = "10.0.0.1", mark = ""): string =>
  `ipv4     2 tcp      6 41 TIME_WAIT src=${from} dst=${to} sport=52038 dport=31000 ${mark} src=172.17.0.2 dst=${from} sport=80 dport=52038 mark=0`;

const callers = (text: string, known: string[] = []) => callersIn(text, own, known);

it("finds a caller by the port that it has called, also in the machine's own network", () => {
  expect(callers(line("10.0.0.9"))).toEqual([{ from: "10.0.0.9", to: "10.0.0.1", port: 31_000 }]);
});

it("finds callers by UDP and by IPv6", () => {
  const udp = "ipv4 2 udp 17 25 src=10.0.0.9 dst=10.0.0.1 sport=4000 dport=53 src=10.0.0.1";
  const found = callers(`${udp}\n${line("fd00:0000::9", "fd00::1")}`);
  expect(found.map(({ port }) => port)).toEqual([53, 31_000]);
});

it.each([
  ["the machine itself", line("10.0.0.1")],
  ["loopback", line("127.0.0.1")],
  ["a container", line("172.17.3.4")],
  ["a task on the cluster network", line("10.216.1.4")],
  ["a call to another machine", line("10.0.0.9", "10.0.0.7")],
  ["a call without an answer", line("10.0.0.9", "10.0.0.1", "[UNREPLIED]")],
  ["a ping", "ipv4 2 icmp 1 29 src=10.0.0.9 dst=10.0.0.1 type=8 code=0 id=1"],
])("passes over %s", (_what, text) => {
  expect(callers(text)).toEqual([]);
});

it("passes over known addresses and networks of both families", () => {
  const text = [line("10.0.0.2"), line("10.1.2.3"), line("fd00:0000::9", "fd00::1")].join("\n");
  expect(callers(text, ["10.0.0.2", "10.1.0.0/16", "fd00::/8"])).toEqual([]);
});
