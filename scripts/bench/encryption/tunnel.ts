import { existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { getPriority, setPriority } from "node:os";
import { wireguard } from "../../../agent/src/model/node/wireguard";
import type { ChaosCluster } from "../../chaos/chaos-cluster";
import { processes } from "../../demo/processes";
import type { Lab } from "../../lab/lab";
import type { LabHost } from "../../lab/lab-host";
import { receivedInTunnel } from "../../lab/tunnel-bytes";
import { waitFor } from "../../wait";

export interface Tunnel {
  readonly sender: LabHost;
  readonly receiver: LabHost;
  readonly device: string;
  /** The receiver's address inside the tunnel. */
  readonly address: string;
  /** A command that runs the sender's iperf3, for example in a task's network. */
  readonly within?: string;
}

export const wireguardGo = /^\S*wireguard-go /;
/** The bench's own temporary folder does not exist in a host. */
export const iperf = "env TMPDIR=/tmp iperf3";
const streamSeconds = 2;
const byHand = { device: "wg0", port: 51_820, keyFile: "/run/wg0.key" };
const inner = { sender: "192.168.77.1", receiver: "192.168.77.2" };

/** The id on this machine of the host's process with such a command. */
export function pidOn(host: LabHost, command: RegExp): number | undefined {
  const own = host.processes.all();
  return processes().find((one) => own.includes(one.pid) && command.test(one.command))?.pid;
}

export function untilEncrypted(cluster: ChaosCluster, signal: AbortSignal): Promise<boolean> {
  const patience = { deadlineMs: 120_000, everyMs: 500, signal, explain: () => cluster.logs(20) };
  return waitFor("the state 'encrypted'", patience, async () => {
    const { encryption } = await cluster.withClient((client) => client.status());
    return encryption?.state === "encrypted";
  });
}

export function coveysTunnel(lab: Lab): Tunnel {
  const [sender, receiver] = [lab.host("h1"), lab.host("h2")];
  return { sender, receiver, device: wireguard.device, address: receiver.address };
}

/** Connects two hosts without Covey, with the model's implementation, MTU and priority. */
export async function tunnelByHand(lab: Lab, model: Tunnel): Promise<Tunnel> {
  const { device, port, keyFile } = byHand;
  const hosts = { sender: lab.host("h1"), receiver: lab.host("h2") };
  const mtu = Number(await model.sender.shell(`cat /sys/class/net/${model.device}/mtu`));
  for (const host of Object.values(hosts)) await host.shell(`umask 077; wg genkey >${keyFile}`);
  for (const end of ["sender", "receiver"] as const) {
    const other = end === "sender" ? "receiver" : "sender";
    const key = (await hosts[other].shell(`wg pubkey <${keyFile}`)).trim();
    await createDevice(hosts[end], pidOn(model[end], wireguardGo));
    for (const command of [
      `wg set ${device} listen-port ${port} private-key ${keyFile}`,
      `wg set ${device} peer ${key} allowed-ips ${inner[other]}/32 endpoint ${hosts[other].address}:${port}`,
      `ip address add ${inner[end]}/24 dev ${device}`,
      `ip link set ${device} mtu ${mtu} up`,
    ])
      await hosts[end].shell(command);
  }
  return { ...hosts, device, address: inner.receiver };
}

/** @param modelPid undefined: the model uses the kernel's WireGuard */
async function createDevice(host: LabHost, modelPid: number | undefined): Promise<void> {
  if (modelPid === undefined) {
    await host.shell(`ip link add ${byHand.device} type wireguard`);
    return;
  }
  // It needs a session of its own like the model, because Linux shares processors between sessions.
  await host.shell(`setsid --wait wireguard-go ${byHand.device} </dev/null >/dev/null 2>&1`);
  // It answers when it has started its threads.
  await host.shell(`wg show ${byHand.device}`);
  const pid = pidOn(host, wireguardGo);
  if (pid === undefined) throw new Error(`wireguard-go has ended on ${host.name}`);
  for (const thread of readdirSync(`/proc/${pid}/task`))
    setPriority(Number(thread), getPriority(modelPid));
  const session = `/proc/${modelPid}/autogroup`;
  if (!existsSync(session)) return;
  const [, nice = "0"] = /nice (\S+)/.exec(readFileSync(session, "utf8")) ?? [];
  writeFileSync(`/proc/${pid}/autogroup`, nice);
}

/**
 * Sends one TCP stream to the receiver's iperf3.
 * @throws Error if the stream takes another way than the tunnel
 */
export async function streamMbits(tunnel: Tunnel): Promise<number> {
  const { sender, receiver, device, address, within = "" } = tunnel;
  const before = await receivedInTunnel(receiver, device);
  const said = await sender.shell(
    `${within} ${iperf} --client ${address} --time ${streamSeconds} --json`,
  );
  const { end, error = "no result" } = JSON.parse(said) as {
    error?: string;
    end: { sum_received?: { bytes: number; bits_per_second: number } };
  };
  if (!end.sum_received) throw new Error(`iperf3 through ${device}: ${error}`);
  const carried = (await receivedInTunnel(receiver, device)) - before;
  if (carried < end.sum_received.bytes)
    throw new Error(`${device} carried only ${carried} of ${end.sum_received.bytes} bytes`);
  return end.sum_received.bits_per_second / 1e6;
}
