/**
 * Brings a container's stop signal to the program below a shell. Docker signals only the first process.
 * With `CMD python3 worker.py`, or a script without `exec`, that is a shell which dies at once, and the
 * kernel then kills the worker without any grace.
 */
import { constants } from "node:os";
import { setTimeout as sleep } from "node:timers/promises";
import type { ContainerInspectInfo } from "dockerode";
import { pidsOf } from "./container-processes";
import { textOf, unlessFailing } from "./kernel-counters";

interface Process {
  readonly pid: number;
  readonly parent: number;
  readonly startTicks: number;
  readonly hasEnded: boolean;
  /** A bit for each signal that it catches or ignores. */
  readonly handled: bigint;
}

const lookEveryMs = 10;

/**
 * If the signal would only kill a parent, this sends it to the processes below, and waits until they
 * have ended. It does nothing where the agent cannot see the processes, or may not signal them.
 */
export async function stopBelowShells(info: ContainerInspectInfo, withinMs: number): Promise<void> {
  const signal = stopSignalOf(info);
  if (signal === undefined || info.State.Paused) return;
  const { parents, below } = familyOf(info, signal);
  // A shell must not go on with its next command.
  const paused = parents.filter((one) => send(one, "SIGSTOP"));
  const signalled = paused.length === 0 ? [] : below.filter((one) => send(one, signal));
  const untilMs = performance.now() + withinMs;
  while (signalled.some(lives) && performance.now() < untilMs) await sleep(lookEveryMs);
  for (const one of paused) if (send(one, signal)) send(one, "SIGCONT");
}

/** `parents` have children and do not handle the signal. */
function familyOf(
  { Id: id, State: { Pid: pid }, HostConfig }: ContainerInspectInfo,
  signal: number,
) {
  const all = pidsOf(id, pid).flatMap((one) => read(one) ?? []);
  const childrenOf = (parent: number): Process[] =>
    all.filter((one) => one.parent === parent).sort((a, b) => a.startTicks - b.startTicks);
  const family = { parents: [] as Process[], below: [] as Process[] };
  // Docker's init passes the signal to its first child.
  const open = HostConfig.Init ? childrenOf(pid).slice(0, 1) : all.filter((one) => one.pid === pid);
  for (const one of open) {
    const handles = (one.handled & (1n << BigInt(signal - 1))) !== 0n;
    const children = handles ? [] : childrenOf(one.pid);
    family[children.length > 0 ? "parents" : "below"].push(one);
    open.push(...children);
  }
  return family;
}

/** undefined: it is a real-time signal, as those are for programs that handle them. */
function stopSignalOf({ Config }: ContainerInspectInfo): number | undefined {
  const { StopSignal: name = "TERM" } = Config as { readonly StopSignal?: string };
  const signals: Readonly<Record<string, number>> = constants.signals;
  const wanted = `SIG${name.toUpperCase().replace(/^SIG/, "")}`;
  return signals[wanted] ?? Object.values(signals).find((number) => `${number}` === name);
}

/** The fields follow the program's name, which may have spaces (proc_pid_stat(5)). */
function read(pid: number): Process | undefined {
  const stat = unlessFailing(() => textOf(`/proc/${pid}/stat`));
  if (!stat) return undefined;
  const fields = stat.slice(stat.lastIndexOf(")") + 2).split(" ");
  const at = (number: number): string => fields[number - 3] ?? "";
  return {
    pid,
    parent: Number(at(4)),
    startTicks: Number(at(22)),
    hasEnded: at(3) === "Z",
    handled: BigInt(at(33)) | BigInt(at(34)),
  };
}

function lives({ pid, startTicks }: Process): boolean {
  const found = read(pid);
  return found?.startTicks === startTicks && !found.hasEnded;
}

function send(one: Process, signal: number | NodeJS.Signals): boolean {
  return lives(one) && unlessFailing(() => process.kill(one.pid, signal)) === true;
}
