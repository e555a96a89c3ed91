/** How many instances of a service fit into a DNS answer of a real Consul to a load balancer. */
import { spawn } from "node:child_process";
import type { ChildProcess } from "node:child_process";
import { createSocket } from "node:dgram";
import { once } from "node:events";
import { consulBinary, consulProbe } from "../../../agent/test/consul/consul-binary";
import { describeWith } from "../../../agent/test/needs";
import { waitFor } from "../../../scripts/wait";
import { haproxyConfig } from "../../src/resources/load-balancer/haproxy-config";

jest.setTimeout(60_000);

const address = "127.77.9.1";
const [httpPort, dnsPort] = [18500, 18600];
const instances = 500;

/** An SRV question like HAProxy's, with the accepted size in an OPT record (RFC 6891). */
function question(name: string, payloadBytes: number): Buffer {
  const labels = name.split(".").map((one) => Buffer.from([one.length, ...Buffer.from(one)]));
  const size = [payloadBytes >> 8, payloadBytes & 255];
  const header = [0, 1, 1, 0, 0, 1, 0, 0, 0, 0, 0, 1];
  const end = [0, 0, 33, 0, 1, 0, 0, 41, ...size, 0, 0, 0, 0, 0, 0];
  return Buffer.concat([Buffer.from(header), ...labels, Buffer.from(end)]);
}

async function answersTo(asked: Buffer): Promise<number> {
  const socket = createSocket("udp4");
  try {
    socket.send(asked, dnsPort, address);
    const [answer] = (await once(socket, "message", {
      signal: AbortSignal.timeout(2000),
    })) as [Buffer];
    return answer.readUInt16BE(6);
  } finally {
    socket.close();
  }
}

describeWith("consul", consulProbe, "the answer that a load balancer asks for", () => {
  let consul: ChildProcess;

  async function put(path: string, body: object): Promise<boolean> {
    const url = `http://${address}:${httpPort}/v1/${path}`;
    return (await fetch(url, { method: "PUT", body: JSON.stringify(body) })).ok;
  }

  beforeAll(async () => {
    const ports = [`-http-port=${httpPort}`, `-dns-port=${dnsPort}`, "-grpc-port=-1"];
    const own = [`-bind=${address}`, `-client=${address}`, "-serf-lan-port=18601"];
    const more = ["-serf-wan-port=-1", "-server-port=18602"];
    consul = spawn(consulBinary(), ["agent", "-dev", ...ports, ...own, ...more], {
      stdio: "ignore",
    });
    const node = (index: number): object => ({
      Node: `n${index}`,
      Address: `10.0.${index >> 8}.${index & 255}`,
      Service: { Service: "web", Port: 31_000 + index },
    });
    await waitFor("a leader", () => put("catalog/register", node(0)));
    for (let index = 1; index < instances; index++) await put("catalog/register", node(index));
  });
  afterAll(async () => {
    const ended = once(consul, "exit");
    consul.kill("SIGKILL");
    await ended;
  });

  test(`has all ${instances} instances of a service`, async () => {
    const balancing = {
      name: "front",
      cpus: 1,
      address: "node",
      listeners: [],
      check: true,
      max_servers: 64,
      max_connections: 100,
      connect_timeout_ms: 1000,
      client_timeout_ms: 1000,
      server_timeout_ms: 1000,
      keep_alive_timeout_ms: 1000,
      drain_ms: 1000,
      stats: null,
    };
    const config = haproxyConfig(balancing);
    const payloadBytes = Number(/accepted_payload_size (\d+)/.exec(config)?.[1]);
    const name = "_web._tcp.service.consul";
    expect(await answersTo(question(name, payloadBytes))).toBe(instances);
    // A smaller size would lose instances.
    expect(await answersTo(question(name, 8192))).toBeLessThan(instances);
  });
});
