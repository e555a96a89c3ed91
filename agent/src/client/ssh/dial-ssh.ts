/** Connects to one SSH server, verifies it, and logs in. */
import { connect } from "node:net";
import { setTimeout as sleep } from "node:timers/promises";
import type { Client, ConnectConfig, ServerHostKeyAlgorithm } from "ssh2";
import { errorMessage, type SshEndpoint } from "../../contract/index";
import { errorsOf, unlessAborted } from "../first-of";
import { hostKeyCheck, type HostKeyCheck } from "./host-key-check";
import { loginOf, type Login, type LoginKey } from "./login";
import { settingsOf } from "./ssh-config";
import { SshLink, type Transport } from "./ssh-link";
import { describeEndpoint, SshError } from "./ssh-target";

const loginDeadlineMs = 20_000;
/** Few enough for ufw's `limit`, which refuses the sixth connection in 30 s. */
const connectionsMax = 3;
/** For each address of a name. Node.js gives one up after 250 ms, too soon for a distant server. */
const addressMs = 1500;
const crowdedPauseMs = 300;
const hungUp = /lost before handshake|ECONNRESET|EPIPE/i;
/** ssh2's default order. Types of known keys of the host go first, as with ssh. */
const keyAlgorithms: readonly ServerHostKeyAlgorithm[] = [
  "ssh-ed25519",
  "ecdsa-sha2-nistp256",
  "ecdsa-sha2-nistp384",
  "ecdsa-sha2-nistp521",
  "rsa-sha2-512",
  "rsa-sha2-256",
];

export interface LoggingIn {
  readonly signal?: AbortSignal;
  /** Opens the connection through a jump host. */
  readonly through?: ((host: string, signal: AbortSignal) => Promise<Transport>) | undefined;
  /** Told whether the login waits for the server's first word, which a dead one never says. */
  readonly onSilence?: (isSilent: boolean) => void;
}

/** @throws SshError that names the server, the step and the way out; or the signal's reason */
export async function dialSsh(endpoint: SshEndpoint, how: LoggingIn): Promise<SshLink> {
  const late = new AbortController();
  // With ssh2's own mark, by which callers tell a silent machine from one that refuses.
  const why = Object.assign(new Error(`no login within ${loginDeadlineMs / 1000} s`), {
    level: "client-timeout",
  });
  const timer = setTimeout(() => late.abort(why), loginDeadlineMs);
  const signal = how.signal ? AbortSignal.any([how.signal, late.signal]) : late.signal;
  try {
    return await offerKeys(endpoint, { ...how, signal });
  } catch (cause) {
    how.signal?.throwIfAborted();
    throw cause instanceof SshError ? cause : unreachable(endpoint, cause);
  } finally {
    clearTimeout(timer);
  }
}

async function offerKeys(
  endpoint: SshEndpoint,
  { signal, through, onSilence }: LoggingIn & { readonly signal: AbortSignal },
): Promise<SshLink> {
  const [settings, { Client }] = await Promise.all([settingsOf(endpoint), import("ssh2")]);
  const found = Promise.all([hostKeyCheck(endpoint, settings), loginOf(endpoint, settings)]);
  const [check, login] = await unlessAborted(found, signal).catch((error: unknown) => {
    if (!signal.aborted) throw error;
    throw new SshError(
      "log in",
      `the ssh-agent at ${settings.agentSocket ?? ""} does not list its keys: unlock it, or set private_key_file`,
    );
  });
  const left = [...login.keys];
  const host = settings.hostName;
  for (let count = 1; ; count++) {
    onSilence?.(true);
    // Small messages go back and forth, and Nagle's algorithm would hold many back for 40 ms.
    const sock =
      (await through?.(host, signal)) ??
      connect({
        host,
        port: endpoint.port,
        autoSelectFamilyAttemptTimeout: addressMs,
      }).setNoDelay();
    // Paused, so that ssh2 misses nothing. It resumes the stream when it is ready.
    sock.pause().once("data", () => onSilence?.(false));
    const client = new Client();
    try {
      await unlessAborted(ready(client, { endpoint, sock, check, left }), signal);
      return new SshLink(client, sock);
    } catch (cause) {
      sock.destroy();
      if (!isWorthAnother(cause, left) || count === connectionsMax)
        throw explained(endpoint, login, cause);
    }
    await sleep(crowdedPauseMs * count, undefined, { signal });
  }
}

/** sshd hangs up after six refused keys (MaxAuthTries), and at once in a crowd (MaxStartups). */
function isWorthAnother(cause: unknown, left: readonly LoginKey[]): boolean {
  const why = errorMessage(cause);
  return left.length > 0 && (/too many authentication/i.test(why) || hungUp.test(why));
}

interface Handshake {
  readonly endpoint: SshEndpoint;
  readonly sock: Transport;
  readonly check: HostKeyCheck;
  /** Loses each key that is offered. */
  readonly left: LoginKey[];
}

function ready(client: Client, { endpoint, sock, check, left }: Handshake): Promise<void> {
  const username = endpoint.user;
  return new Promise((resolve, reject) => {
    const config: ConnectConfig = {
      sock,
      username,
      readyTimeout: 0,
      algorithms: { serverHostKey: [...ordered(check.preferred)] },
      hostVerifier: (key: Buffer) => {
        const refusal = check.whyRefused(key);
        if (refusal === undefined) return true;
        reject(new SshError("check the host key", `${describeEndpoint(endpoint)}: ${refusal}`));
        return false;
      },
      authHandler: (methods: unknown, _partly, next) => {
        // Some servers, such as Tailscale's, know the user without a key.
        const key = methods === null ? ({ type: "none" } as const) : left.shift();
        if (key) next({ ...key, username });
        else reject(new Error("all authentication methods failed"));
      },
    };
    client.once("ready", resolve).on("error", (error) => {
      // If the agent refuses to sign, ssh2 goes on with the next key.
      if (error.level !== "agent") reject(error);
    });
    client.once("close", () =>
      reject(new Error("the server closed the connection before the login")),
    );
    client.connect(config);
  });
}

function explained(endpoint: SshEndpoint, { keys, remarks }: Login, cause: unknown): unknown {
  if (!/authentication (methods failed|failures)/i.test(errorMessage(cause))) return cause;
  const { host, port, user } = endpoint;
  const offered = `offered: ${[...new Set(keys.map(({ source }) => source))].join(", ")}`;
  return new SshError(
    "log in",
    `${describeEndpoint(endpoint)}: the server refused every key (${[offered, ...remarks].join("; ")}). Try 'ssh -p ${port} ${user}@${host} true'. If that works by a plain key, add that key with ssh-add. If it fails, or works only by a certificate, a FIDO key or a password, which Covey cannot use, add a plain public key to ~${user}/.ssh/authorized_keys there`,
    { cause },
  );
}

function unreachable(endpoint: SshEndpoint, cause: unknown): SshError {
  // A name with several addresses fails with one error for each, and no message of its own.
  const why = errorsOf(cause).map(errorMessage).join(", ");
  if (why.includes("no matching"))
    return new SshError(
      "connect",
      `${describeEndpoint(endpoint)}: ${why}. Its sshd_config must allow algorithms that Covey has, such as curve25519-sha256, aes256-gcm@openssh.com, hmac-sha2-256-etm@openssh.com and ssh-ed25519`,
      { cause },
    );
  if (hungUp.test(why))
    return new SshError(
      "connect",
      `${describeEndpoint(endpoint)}: ${why}. The server hung up. After failed logins, OpenSSH 9.8 and newer refuse this machine's address for 15 s to 10 minutes (PerSourcePenalties), also for ssh: correct the login, wait, and try again. Otherwise sshd is starting, has too many logins at once (MaxStartups), or does not run behind port ${endpoint.port}`,
      { cause },
    );
  const limit = why.includes("ECONNREFUSED")
    ? ". If ufw limits that port, it refuses the sixth connection in 30 s: wait that long"
    : "";
  return new SshError(
    "connect",
    `${describeEndpoint(endpoint)}: ${why}. Check that sshd runs there and that this machine can reach port ${endpoint.port} of ${endpoint.host}${limit}`,
    { cause },
  );
}

function ordered(known: readonly string[]): readonly ServerHostKeyAlgorithm[] {
  const isKnown = (algorithm: string): boolean =>
    known.includes(algorithm.startsWith("rsa-") ? "ssh-rsa" : algorithm);
  return [
    ...keyAlgorithms.filter(isKnown),
    ...keyAlgorithms.filter((algorithm) => !isKnown(algorithm)),
  ];
}
