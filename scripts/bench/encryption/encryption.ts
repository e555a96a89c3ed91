import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { ChaosCluster } from "../../chaos/chaos-cluster";
import { withLab, type Lab } from "../../lab/lab";
import { findProgram } from "../../programs";
import { settled } from "../../settled";
import { installPackages } from "../../setup-steps/debian-package";
import { waitFor } from "../../wait";
import { formatRows, toRow, type Figure } from "../figure";
import { processorMsWithChildren } from "../process-cost";
import { withScratch } from "../scratch";
import {
  coveysTunnel,
  iperf,
  pidOn,
  streamMbits,
  tunnelByHand,
  untilEncrypted,
  wireguardGo,
  type Tunnel,
} from "./tunnel";

const hosts = 3;
/** An agent repairs its encryption once in this time. */
const idleMs = 300_000;
/** A stream may have displaced a probe, which the agent repeats. */
const calmDownMs = 10_000;

/**
 * Two clusters without tasks have the firewall, and one of them has encryption. Its tunnel takes
 * turns with one between two hosts without Covey. Then both clusters idle over the same time.
 */
export async function runEncryptionBench(rounds: number): Promise<Figure[]> {
  if (findProgram("iperf3") === undefined) await installPackages(["iperf3"]);
  return withScratch(async (signal) => {
    const encrypted = new ChaosCluster(join(tmpdir(), "on"), "encryption");
    const plain = new ChaosCluster(join(tmpdir(), "off"), "firewall");
    try {
      await settled([encrypted, plain].map((one) => one.up(hosts, 0, signal)));
      await untilEncrypted(encrypted, signal);
      const ours = coveysTunnel(encrypted.lab);
      const speeds = await withLab(2, signal, async (lab) =>
        throughput([ours, await tunnelByHand(lab, ours)], rounds, signal),
      );
      console.error(`${formatRows(speeds.map(toRow))}\nthe clusters idle for ${idleMs / 1000} s`);
      await sleep(calmDownMs, undefined, { signal });
      return [...speeds, ...(await idleCost(encrypted.lab, plain.lab, signal))];
    } finally {
      await settled([encrypted.down(), plain.down()]);
    }
  });
}

async function throughput(
  [ours, byHand]: readonly [Tunnel, Tunnel],
  rounds: number,
  signal: AbortSignal,
): Promise<Figure[]> {
  for (const tunnel of [ours, byHand]) {
    await tunnel.receiver.shell(`${iperf} --server --daemon </dev/null >/dev/null 2>&1`);
    await waitFor("a first stream", { deadlineMs: 30_000, signal }, () => streamMbits(tunnel));
  }
  const turns: { own: number; other: number }[] = [];
  while (turns.length < rounds) {
    signal.throwIfAborted();
    turns.push({ own: await streamMbits(ours), other: await streamMbits(byHand) });
  }
  const kind = pidOn(ours.sender, wireguardGo) === undefined ? "the kernel" : "wireguard-go";
  return [
    {
      name: `one TCP stream through ${kind}`,
      unit: "Mbit/s",
      samples: turns.map(({ own }) => own),
      peer: { name: "set up by hand", samples: turns.map(({ other }) => other) },
    },
    {
      name: "its ratio to the tunnel by hand",
      unit: "",
      samples: turns.map(({ own, other }) => own / other),
      least: 0.95,
    },
  ];
}

async function idleCost(encrypted: Lab, plain: Lab, signal: AbortSignal): Promise<Figure[]> {
  // This one has carried no stream, so it has no garbage to collect.
  const go = pidOn(encrypted.host(`h${hosts}`), wireguardGo);
  const groups = [agentsOf(encrypted), agentsOf(plain), go === undefined ? [] : [go]];
  const [own = [], other = [], ofGo = []] = await settled(
    groups.map((pids) => settled(pids.map((pid) => idlePercent(pid, signal)))),
  );
  // Each cluster has one master, on any host, so only their means can be compared.
  const mean = (all: readonly number[]): number => all.reduce((a, b) => a + b) / all.length;
  const unit = "% of a core";
  return [
    {
      name: "an idle agent with its children",
      unit,
      samples: own,
      peer: { name: "with the firewall alone", samples: other },
    },
    { name: "encryption adds, on average", unit, samples: [mean(own) - mean(other)], goal: 0.1 },
    ...(go === undefined ? [] : [{ name: "an idle wireguard-go", unit, samples: ofGo }]),
  ];
}

function agentsOf(lab: Lab): number[] {
  return lab.hosts.map((host) => {
    const pid = pidOn(host, / covey\.js agent --config/);
    if (pid === undefined) throw new Error(`no agent runs on ${host.address}`);
    return pid;
  });
}

async function idlePercent(pid: number, signal: AbortSignal): Promise<number> {
  const beforeMs = processorMsWithChildren(pid);
  await sleep(idleMs, undefined, { signal });
  return ((processorMsWithChildren(pid) - beforeMs) / idleMs) * 100;
}
