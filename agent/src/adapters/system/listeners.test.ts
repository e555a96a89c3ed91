import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { arrivalCount, listenersIn, socketCount } from "./listeners";

const container = { id: "c0ffee", pid: 7 };
const never = (): boolean => false;
let proc: string;

const row = (local: string, state = "0A"): string =>
  `   0: ${local} ${local.replace(/\w/g, "0")} ${state} 00000000:00000000 00:00000000 00000000     0        0 4711 1 0 100 0 0 10 0`;

function write(file: string, ...rows: string[]): void {
  writeFileSync(
    join(proc, "7", file),
    ["  sl  local_address rem_address   st", ...rows].join("\n"),
  );
}

beforeEach(() => {
  proc = mkdtempSync(join(tmpdir(), "covey-listeners-"));
  mkdirSync(join(proc, "7/net"), { recursive: true });
  write("cgroup", "0::/system.slice/docker-c0ffee.scope");
});

afterEach(() => rmSync(proc, { recursive: true }));

it("reads the sockets that listen, and not the connections", async () => {
  write("net/tcp", row("00000000:1F40"), row("0100007F:0BB8"), row("020011AC:0050", "01"));
  write(
    "net/tcp6",
    row(`${"0".repeat(32)}:0016`),
    row("0000000000000000FFFF0000020011AC:1F90"),
    row("00000000000000000000000001000000:0019"),
    row("000080FE000000000000000001000000:0035"),
  );
  expect(await listenersIn(container, never, proc)).toEqual([
    { address: "0.0.0.0", port: 8000 },
    { address: "127.0.0.1", port: 3000 },
    { address: "0.0.0.0", port: 22 },
    { address: "172.17.0.2", port: 8080 },
    { address: "::1", port: 25 },
    { address: "ipv6", port: 53 },
  ]);
});

it("reads a table of many sockets whole, also on a kernel without IPv6", async () => {
  const ports = Array.from({ length: 200 }, (_, index) => 0x1000 + index);
  write("net/tcp", ...ports.map((port) => row(`00000000:${port.toString(16).toUpperCase()}`)));
  expect((await listenersIn(container, never, proc))?.map(({ port }) => port)).toEqual(ports);
});

it("says how many connections wait to be accepted", async () => {
  write("net/tcp", row("00000000:1F40").replace("0A 00000000:00000000", "0A 00000000:00000010"));
  expect(await listenersIn(container, never, proc)).toEqual([
    { address: "0.0.0.0", port: 8000, waiting: 16 },
  ]);
});

it("counts the sockets of both families", () => {
  expect(socketCount(7, proc)).toBeUndefined();
  write("net/sockstat", "sockets: used 9", "TCP: inuse 2 orphan 0 tw 7", "UDP: inuse 5");
  expect(socketCount(7, proc)).toBe(2);
  write("net/sockstat6", "TCP6: inuse 1", "UDP6: inuse 4");
  expect(socketCount(7, proc)).toBe(3);
});

it("counts the connections that have come in", () => {
  expect(arrivalCount(7, proc)).toBeUndefined();
  write(
    "net/snmp",
    "Tcp: RtoAlgorithm RtoMin RtoMax MaxConn ActiveOpens PassiveOpens AttemptFails",
    "Tcp: 1 200 120000 -1 12 345 6",
  );
  expect(arrivalCount(7, proc)).toBe(345);
});

it("knows nothing if the process is gone, or is not the container's", async () => {
  write("net/tcp", row("00000000:1F40"));
  expect(await listenersIn({ ...container, pid: 8 }, never, proc)).toBeUndefined();
  expect(await listenersIn({ ...container, id: "other" }, never, proc)).toBeUndefined();
});
