import { existsSync } from "node:fs";
import { readFile } from "node:fs/promises";
import {
  hostKeyFingerprint,
  judgeHostKey,
  keyTypeOf,
  knownKeyTypes,
  parseKnownHosts,
} from "./known-hosts";
import type { KnownHost } from "./known-hosts";
import { fromHome } from "./home-path";
import { errorMessage, type SshEndpoint } from "../../contract/index";
import type { SshSettings } from "./ssh-config";
import { SshError } from "./ssh-target";

/** Verifies a server's host key. There is no way to skip the check. */
export interface HostKeyCheck {
  /** Key types to ask the server for first. */
  readonly preferred: readonly string[];
  /** A key that would be accepted, in the form of `hostKey`. */
  trusted(): string | undefined;
  /** Why the key is refused, and what to do; undefined: the key is accepted. */
  whyRefused(key: Buffer): string | undefined;
}

const compareFirst =
  "Either the machine was reinstalled, or somebody intercepts the connection: compare with 'ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key.pub' on the machine itself";

/** @throws SshError if the given key or file cannot be used */
export async function hostKeyCheck(
  endpoint: SshEndpoint,
  settings?: SshSettings,
): Promise<HostKeyCheck> {
  const { hostKey } = endpoint;
  return hostKey === undefined
    ? byKnownHosts(endpoint, settings)
    : byGivenKey(endpoint, hostKey.trim());
}

function byGivenKey(endpoint: SshEndpoint, given: string): HostKeyCheck {
  const wanted = parseHostKey(given);
  if (wanted === undefined)
    throw new SshError(
      "check the host key",
      `host_key is neither a public key ("ssh-ed25519 AAAA...") nor a fingerprint ("SHA256:..."); ${howToSee(endpoint)}`,
    );
  return {
    preferred: wanted.keyType === undefined ? [] : [wanted.keyType],
    // Without its comment, which may name a person.
    trusted: () => /\S+ AAAA\S+/.exec(given)?.[0] ?? wanted.fingerprint,
    whyRefused: (key) =>
      hostKeyFingerprint(key) === wanted.fingerprint
        ? undefined
        : `${nameOf(endpoint)} shows ${describeKey(key)}, but host_key is ${wanted.fingerprint}. ${compareFirst}, then set host_key to "${hostKeyFingerprint(key)}"`,
  };
}

interface GivenKey {
  readonly fingerprint: string;
  readonly keyType?: string;
}

/**
 * Finds the key in a line of ssh-keyscan (host first) or of a .pub file (comment last). undefined:
 * there is none.
 */
export function parseHostKey(text: string): GivenKey | undefined {
  const fingerprint = /^SHA256:[A-Za-z0-9+/]{43}=?$/.exec(text)?.[0];
  if (fingerprint !== undefined) return { fingerprint: fingerprint.replace("=", "") };
  const words = text.split(/\s+/);
  for (const [index, keyType] of words.entries()) {
    const key = Buffer.from(words[index + 1] ?? "", "base64");
    if (keyTypeOf(key) === keyType) return { fingerprint: hostKeyFingerprint(key), keyType };
  }
  return undefined;
}

async function byKnownHosts(endpoint: SshEndpoint, settings?: SshSettings): Promise<HostKeyCheck> {
  const { knownHostsFile } = endpoint;
  const usual = [fromHome("~/.ssh/known_hosts"), "/etc/ssh/ssh_known_hosts"];
  const files =
    knownHostsFile === undefined
      ? [...new Set([...usual, ...(settings?.knownHostsFiles.filter(existsSync) ?? [])])]
      : [fromHome(knownHostsFile)];
  const byFile = await Promise.all(
    files.map((file) => readLines(file, knownHostsFile !== undefined)),
  );
  const lines = byFile.flat();
  const where = files.join(" and ");
  const { port } = endpoint;
  const host =
    [endpoint.host, settings?.hostKeyAlias, settings?.hostName].find(
      (name) => name !== undefined && knownKeyTypes(lines, name, port).length > 0,
    ) ?? endpoint.host;
  return {
    preferred: knownKeyTypes(lines, host, port),
    trusted: () => {
      const line = lines.find((one) =>
        [[one], lines].every((all) => judgeHostKey(all, host, port, one.key) === "trusted"),
      );
      return line && `${line.keyType} ${line.key.toString("base64")}`;
    },
    whyRefused: (key) => {
      const verdict = judgeHostKey(lines, host, port, key);
      if (verdict === "trusted") return undefined;
      const shown = `${nameOf(endpoint)} shows ${describeKey(key)}`;
      if (verdict === "revoked") return `${shown}, which is marked @revoked in ${where}`;
      const holders = files.filter((_, at) => knownKeyTypes(byFile[at] ?? [], host, port).length);
      if (verdict === "changed")
        return `${shown}, but ${where} has another key for it. ${compareFirst}, then trust the new key with '${renewal(holders, { ...endpoint, host }, key)}'`;
      return `${shown}, and ${where} has no key for it; ${howToSee(endpoint)}`;
    },
  };
}

async function readLines(file: string, isNamed: boolean): Promise<readonly KnownHost[]> {
  try {
    return parseKnownHosts(await readFile(file, "utf8"));
  } catch (error) {
    if (!isNamed && (error as { code?: unknown }).code === "ENOENT") return [];
    throw new SshError("check the host key", `known_hosts_file: ${errorMessage(error)}`, {
      cause: error,
    });
  }
}

function howToSee({ host, port, knownHostsFile }: SshEndpoint): string {
  const scan = `ssh-keyscan ${port === 22 ? "" : `-p ${port} `}${host}`;
  return `'${scan}' prints its keys: compare one with the machine itself, then set host_key to it, or add it with '${scan} >> ${knownHostsFile ?? "~/.ssh/known_hosts"}'`;
}

function describeKey(key: Buffer): string {
  return `a ${keyTypeOf(key) ?? "broken"} key ${hostKeyFingerprint(key)}`;
}

function nameOf({ host, port }: SshEndpoint): string {
  return port === 22 ? host : `${host}:${port}`;
}

/**
 * The command that replaces a host's keys. It adds the very key that the user has compared, and
 * also works behind a jump host, which ssh-keyscan does not.
 */
function renewal(files: readonly string[], { host, port }: SshEndpoint, key: Buffer): string {
  const name = port === 22 ? host : `[${host}]:${port}`;
  // The server chooses this text, and the user pastes it into a shell.
  const type = keyTypeOf(key)?.replaceAll(/[^\w.@-]/g, "") ?? "";
  return [
    ...files.map((file) => `ssh-keygen -f "${file}" -R "${name}"`),
    `echo "${name}" ${type} ${key.toString("base64")} >> "${files[0]}"`,
  ].join(" && ");
}
