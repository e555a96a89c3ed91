import { createHash } from "node:crypto";
import { chmodSync, existsSync, mkdirSync, readFileSync, readdirSync, rmSync } from "node:fs";
import { join } from "node:path";
import { replaceFileSync } from "../../../lib/files/index";
import { panicIn } from "./damaged-log";
import { forgetHealthOfEarlierRuns } from "./machine-run";
import { keepNodeId } from "./node-id";
import type { OsProcess } from "./os-process";
import { findByConfig, isRunning, runsWithConfig } from "./os-process";
import type { ProcessSettings } from "./process-config";
import { processFiles } from "./process-config";
import type { Tls } from "../../../ports/tls";

/** Consul starts a new log file at every start; this many are kept. */
const keptLogs = 4;
const toldBytes = 600;
export const entryFolders = ["services", "checks"];

/**
 * The files of a managed Consul: its configuration, and the pid file by which it is found again.
 */
export interface ProcessDisk {
  /** Writes configuration and certificates; returns their digest. */
  prepare(config: string, tls: Tls): string;
  /** Call this before each start. */
  clearForStart(): void;
  remember(running: OsProcess, digest: string): void;
  /**
   * The running Consul and the digest it was started with; the digest is undefined if the pid
   * file is lost.
   */
  findRunning(): { readonly process: OsProcess; readonly digest: string | undefined } | undefined;
  forget(): void;
  /** Why Consul ended, as far as it said: the last errors in its log, or its stderr. */
  lastWords(): string;
}

export function openProcessDisk(
  settings: Pick<ProcessSettings, "dataDir" | "cluster" | "node" | "token" | "isRotating">,
): ProcessDisk {
  const { dataDir } = settings;
  const files = processFiles(dataDir);
  return {
    prepare: (config, tls) => {
      for (const dir of [dataDir, files.data, files.logs]) {
        mkdirSync(dir, { recursive: true, mode: 0o700 });
        chmodSync(dir, 0o700);
      }
      keepNodeId(settings);
      const contents = [
        [files.config, config],
        [files.ca, tls.ca],
        [files.cert, tls.cert],
        [files.key, tls.key],
      ] as const;
      // An unchanged file is not written again, so a full disk does not keep the agent from a
      // running Consul.
      for (const [path, content] of contents)
        if (readText(path) !== content) replaceFileSync(path, content);
      const digest = createHash("sha256");
      for (const content of [whileItRuns(config), tls.ca, tls.cert, tls.key])
        digest.update(content).update("\0");
      return digest.digest("hex");
    },
    clearForStart: () => {
      keepNodeId(settings);
      forgetHealthOfEarlierRuns(dataDir);
      for (const kind of entryFolders) renewTokens(join(files.data, kind), settings.token);
      // With this file Consul ignores the configured key. It does not start if a power cut emptied it.
      if (!settings.isRotating?.() || isCutKeyring(readText(files.keyring)))
        rmSync(files.keyring, { force: true });
      rmSync(join(files.data, "serf/remote.keyring"), { force: true });
      // Nor if this one is empty or, in version 1.15, a week old. Consul's manual says to delete it.
      rmSync(files.lastSeen, { force: true });
      const logs = readdirSync(files.logs).filter((name) => name.endsWith(".log"));
      for (const name of logs.sort().slice(0, -keptLogs)) rmSync(join(files.logs, name));
    },
    remember: (running, digest) =>
      replaceFileSync(files.pid, JSON.stringify({ ...running, digest })),
    findRunning: () => {
      const kept = readPidFile(files.pid);
      if (kept && isRunning(kept) && runsWithConfig(kept.pid, files.config))
        return { process: { pid: kept.pid, startTicks: kept.startTicks }, digest: kept.digest };
      const found = findByConfig(files.config);
      return found && { process: found, digest: undefined };
    },
    forget: () => rmSync(files.pid, { force: true }),
    lastWords: () => lastWords(files.errors) || lastErrors(files.logs),
  };
}

/**
 * The configuration without the settings that matter only at a start, such as the servers to
 * join. A running server is not restarted because another was added, or by an upgrade of Covey.
 */
function whileItRuns(config: string): string {
  const startOnly = [
    "retry_join",
    "bootstrap_expect",
    "server_rejoin_age_max",
    "reconnect_timeout",
  ];
  return JSON.stringify(JSON.parse(config), (name, value: unknown) => {
    // The API changes this setting. The digests of releases up to 0.3.0 hold this value.
    if (name === "cleanup_dead_servers") return true;
    return startOnly.includes(name) ? undefined : value;
  });
}

/**
 * Consul stores each entry with the token that registered it, and updates the catalog with that
 * token. After the token's deletion, an entry could neither change its health nor leave DNS.
 */
function renewTokens(folder: string, token: string): void {
  for (const name of existsSync(folder) ? readdirSync(folder) : []) {
    const path = join(folder, name);
    const text = readText(path);
    const held = entryTokenIn(text);
    if (held !== undefined && held !== token) replaceFileSync(path, text.replaceAll(held, token));
  }
}

interface EntryFile {
  readonly Token?: unknown;
  readonly Service?: { readonly ID?: unknown };
  readonly Check?: { readonly ServiceID?: unknown };
}

/** undefined: the entry is not Covey's, or its file has an unknown form. */
export function entryTokenIn(text: string): string | undefined {
  const { Token, Service, Check }: EntryFile = jsonIn(text) ?? {};
  const isOurs = String(Service?.ID ?? Check?.ServiceID).startsWith("covey-");
  return isOurs && typeof Token === "string" && /^[\da-f-]{36}$/.test(Token) ? Token : undefined;
}

/** A power cut leaves nothing, zeros, or the beginning of the list. */
function isCutKeyring(text: string): boolean {
  return /^(\[[^\]]*|\0*)$/.test(text);
}

/** undefined: the text is no JSON, or only a plain value. */
export function jsonIn(text: string): object | undefined {
  try {
    const value: unknown = JSON.parse(text);
    return typeof value === "object" && value !== null ? value : undefined;
  } catch {
    return undefined;
  }
}

function readPidFile(path: string): (OsProcess & { readonly digest: string }) | undefined {
  // If the file is missing or damaged, Consul is found by its command line.
  const { pid, startTicks, digest } = (jsonIn(readText(path)) ?? {}) as Record<string, unknown>;
  if (typeof pid !== "number" || typeof startTicks !== "number" || typeof digest !== "string")
    return undefined;
  return { pid, startTicks, digest };
}

function lastWords(path: string): string {
  const text = readText(path);
  return panicIn(text)?.slice(0, toldBytes) ?? text.trim().replace(/\s+/g, " ").slice(-toldBytes);
}

function lastErrors(dir: string): string {
  const newest = readdirSync(dir)
    .filter((name) => name.endsWith(".log"))
    .sort()
    .at(-1);
  if (newest === undefined) return "";
  const errors = readText(join(dir, newest)).match(/\[ERROR\].*/g) ?? [];
  return errors.slice(-3).join(" ").slice(-toldBytes);
}

export function readText(path: string): string {
  try {
    return readFileSync(path, "utf8");
  } catch {
    return "";
  }
}
