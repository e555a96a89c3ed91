import { spawn, type ChildProcess } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { atOnce } from "../../../agent/src/adapters/consul/catalog/at-once";
import { findProgram } from "../../programs";
import { waitFor } from "../../wait";
import { numbers } from "./timetable";

const ports = { http: 14_646, rpc: 14_647, serf: 14_648 };
const readyWithinMs = 60_000;
const registeredAtOnce = 8;
/** The time to register all jobs. */
const aheadMs = 40_000;
const callTimeoutMs = 10_000;

interface ListedJob {
  readonly ID: string;
  readonly ParentID: string;
  /** Nanoseconds since 1970. */
  readonly SubmitTime: number;
}

/**
 * Nomad with as many periodic jobs due in the same second: how late it dispatches each, in ms. It is
 * one server that stores its state on disk, without clients, so that no container or other part of
 * the machine is touched; placement comes after what is measured. undefined: it is left out, and the
 * reason has been printed.
 */
export async function timeNomad(
  address: string,
  count: number,
  signal: AbortSignal,
): Promise<number[] | undefined> {
  const program = findProgram("nomad");
  if (program === undefined) {
    console.error("Nomad is left out: there is no program 'nomad' in PATH (conda-forge has one)");
    return undefined;
  }
  const folder = mkdtempSync(join(tmpdir(), "covey-nomad-"));
  const config = join(folder, "config.json");
  writeFileSync(config, JSON.stringify(configOf(address, join(folder, "data"))));
  const server = spawn(program, ["agent", `-config=${config}`], { stdio: "ignore" });
  const api = `http://${address}:${ports.http}/v1`;
  try {
    await waitFor({ what: "Nomad", deadlineMs: readyWithinMs, everyMs: 200, signal }, async () =>
      (await ask<string>(`${api}/status/leader`)) === "" ? undefined : true,
    );
    return await timeDispatches(api, count, signal);
  } finally {
    await ended(server);
    rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
  }
}

function configOf(address: string, dataDir: string): object {
  return {
    data_dir: dataDir,
    bind_addr: address,
    ports,
    disable_update_check: true,
    log_level: "ERROR",
    advertise: { http: address, rpc: address, serf: address },
    server: { enabled: true, bootstrap_expect: 1 },
    client: { enabled: false },
    // Otherwise it would look for a Consul on this machine and register itself there.
    consul: {
      address: `${address}:1`,
      auto_advertise: false,
      server_auto_join: false,
      client_auto_join: false,
    },
  };
}

async function timeDispatches(
  api: string,
  count: number,
  signal: AbortSignal,
): Promise<number[] | undefined> {
  const dueMs = Math.ceil((Date.now() + aheadMs) / 1000) * 1000;
  await atOnce(numbers(count), registeredAtOnce, async (index) => {
    signal.throwIfAborted();
    await ask(`${api}/jobs`, { Job: jobOf(`bench-${index}`, new Date(dueMs)) });
  });
  if (Date.now() >= dueMs) {
    console.error(`Nomad is left out: it took ${aheadMs / 1000} s to register the jobs`);
    return undefined;
  }
  await sleep(dueMs - Date.now(), undefined, { signal });
  const what = "Nomad to dispatch all jobs";
  return waitFor({ what, deadlineMs: readyWithinMs, everyMs: 1000, signal }, async () => {
    const begun = (await ask<ListedJob[]>(`${api}/jobs`)).filter(({ ParentID }) => ParentID !== "");
    return begun.length < count ? undefined : begun.map((one) => one.SubmitTime / 1e6 - dueMs);
  });
}

function jobOf(id: string, due: Date): object {
  const { 0: month, 1: day } = [due.getUTCMonth() + 1, due.getUTCDate()];
  const time = [due.getUTCSeconds(), due.getUTCMinutes(), due.getUTCHours(), day, month, "*"];
  const task = { Name: "task", Driver: "raw_exec", Config: { command: "/bin/true" } };
  return {
    ID: id,
    Name: id,
    Type: "batch",
    Datacenters: ["*"],
    Periodic: {
      Enabled: true,
      SpecType: "cron",
      TimeZone: "UTC",
      Spec: [...time, due.getUTCFullYear()].join(" "),
    },
    TaskGroups: [{ Name: "group", Tasks: [task] }],
  };
}

async function ask<T>(url: string, body?: object): Promise<T> {
  const signal = AbortSignal.timeout(callTimeoutMs);
  const post = body && { method: "POST", body: JSON.stringify(body) };
  const answer = await fetch(url, { ...post, signal });
  if (!answer.ok) throw new Error(`Nomad answered ${answer.status}: ${await answer.text()}`);
  return (await answer.json()) as T;
}

async function ended(server: ChildProcess): Promise<void> {
  if (server.exitCode !== null || server.signalCode !== null) return;
  const exit = once(server, "exit");
  server.kill("SIGKILL");
  await exit;
}
