/** Reads the machine's settings for the self-test. */
import { once } from "node:events";
import { existsSync, readFileSync } from "node:fs";
import { type AddressInfo, createServer } from "node:net";
import { resolve } from "node:path";
import { runProgram } from "../system/run-program";

const deadlineMs = 30_000;

export function forwards(bridge = "all"): boolean {
  const switches = ["ip_forward", `conf/${bridge}/forwarding`];
  return switches.every((one) => read(`/proc/sys/net/ipv4/${one}`) !== "0");
}

/** The kernel's switches that decide about a container's packets, as one text. */
export function kernelSwitches(bridge = "all"): string {
  const others = ["ipv4/conf/all/rp_filter", "bridge/bridge-nf-call-iptables"];
  const flags = read(`/sys/class/net/${bridge}/flags`);
  return [forwards(bridge), flags, ...others.map((one) => read(`/proc/sys/net/${one}`))].join();
}

function read(path: string): string {
  try {
    return readFileSync(path, "utf8").trim();
  } catch {
    return "";
  }
}

/** Only used to explain a failure: Docker's API does not show this setting. */
export function hasUserlandProxy(): boolean {
  return !/"userland-proxy"\s*:\s*false/.test(read("/etc/docker/daemon.json"));
}

/** The kernel's own list, because Node.js leaves out a bridge that has no container. */
export function ownAddresses(): (address: string) => boolean {
  const routed = read("/proc/net/fib_trie").match(/[\d.]+(?=\s+\/32 host LOCAL)/g);
  const own = new Set(routed);
  return (address) => address.startsWith("127.") || own.has(address);
}

export async function freePort(address: string, candidates: readonly number[]): Promise<number> {
  const [first = 0, ...others] = candidates;
  const server = createServer((socket) => socket.destroy());
  try {
    await once(server.listen(first, address), "listening");
  } catch (error) {
    if (first === 0) throw error;
    return freePort(address, others);
  }
  const { port } = server.address() as AddressInfo;
  await once(server.close(), "close");
  return port;
}

/** Distributions keep parts of their Node.js in these folders. */
const sharedData = ["/usr/share/nodejs", "/usr/share/icu"];

/**
 * The files that this Node.js needs, under the names by which its loader asks for them. A new process
 * tells, because the agent's own report would look up the name of each of its connections.
 */
export async function filesOfNodeJs(): Promise<string[]> {
  const script = "process.report.getReport().sharedObjects.join('\\n')";
  const words = [process.execPath, "-p", script] as const;
  const env = { LD_LIBRARY_PATH: process.env["LD_LIBRARY_PATH"] };
  const { code, output, errors } = await runProgram(words, { deadlineMs, env });
  if (code !== 0) throw new Error(`Command failed: ${words.join(" ")}\n${errors}`);
  const named = [...output.split("\n"), ...sharedData].filter((path) => path.startsWith("/"));
  return [...new Set(named.map((path) => resolve(path)))].filter((path) => existsSync(path));
}
