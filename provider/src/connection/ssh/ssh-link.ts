import type { Duplex } from "node:stream";
import type { Client, ConnectConfig, ServerHostKeyAlgorithm } from "ssh2";
import { InstallError, reasonOf } from "../install-error";
import { hostKeyCheck } from "./host-key-check";
import { loginOf } from "./login";
import { describeEndpoint } from "./ssh-target";
import type { SshEndpoint, SshTarget } from "./ssh-target";

const connectDeadlineMs = 20_000;
/** A server that misses three answers is gone, which is noticed 15 to 20 s after its last one. */
const keepaliveIntervalMs = 5_000;
const keepalivesMax = 3;
/** ssh2's default order. Types of known keys of the host go first, as with ssh. */
const keyAlgorithms: readonly ServerHostKeyAlgorithm[] = [
  "ssh-ed25519",
  "ecdsa-sha2-nistp256",
  "ecdsa-sha2-nistp384",
  "ecdsa-sha2-nistp521",
  "rsa-sha2-512",
  "rsa-sha2-256",
];

/** An established connection to a verified SSH server. */
export interface SshLink {
  readonly client: Client;
  /** Why the connection broke; undefined: it works. */
  readonly broken: string | undefined;
  close(): void;
}

/** @throws InstallError that names the server, the step and the way out */
export async function dialSsh(target: SshTarget): Promise<SshLink> {
  if (target.jump === undefined) return dialEndpoint(target, undefined);
  const { jump, host, port } = target;
  const first = await dialEndpoint({ ...sharedLogin(target), ...jump }, undefined);
  try {
    const step = `reach ${host}:${port} through ${describeEndpoint(jump)}`;
    const sock = await forward(first.client, host, port, step);
    const second = await dialEndpoint(target, sock);
    second.client.once("close", () => {
      first.close();
    });
    return second;
  } catch (error) {
    first.close();
    throw error;
  }
}

/** The jump host uses the target's keys unless it has its own. */
function sharedLogin({ privateKey, privateKeyFile, agent }: SshTarget): Partial<SshEndpoint> {
  return {
    ...(privateKey === undefined ? {} : { privateKey }),
    ...(privateKeyFile === undefined ? {} : { privateKeyFile }),
    ...(agent === undefined ? {} : { agent }),
  };
}

async function dialEndpoint(endpoint: SshEndpoint, sock: Duplex | undefined): Promise<SshLink> {
  const [check, login, { Client }] = await Promise.all([
    hostKeyCheck(endpoint),
    loginOf(endpoint),
    import("ssh2"),
  ]);
  let refusal: string | undefined;
  const client = new Client();
  const state = { broken: undefined as string | undefined };
  const config: ConnectConfig = {
    host: endpoint.host,
    port: endpoint.port,
    username: endpoint.user,
    ...login,
    ...(sock === undefined ? {} : { sock }),
    readyTimeout: connectDeadlineMs,
    keepaliveInterval: keepaliveIntervalMs,
    keepaliveCountMax: keepalivesMax,
    algorithms: { serverHostKey: [...ordered(check.preferred)] },
    hostVerifier: (key: Buffer) => (refusal = check.whyRefused(key)) === undefined,
  };
  try {
    await ready(client, config);
  } catch (error) {
    client.destroy();
    sock?.destroy();
    throw refused(endpoint, refusal, error);
  }
  client.on("error", (error) => (state.broken ??= error.message));
  client.once("close", () => (state.broken ??= "the server closed the connection"));
  return {
    client,
    get broken() {
      return state.broken;
    },
    close: () => {
      state.broken ??= "it was closed";
      client.end();
    },
  };
}

function ready(client: Client, config: ConnectConfig): Promise<void> {
  return new Promise((resolve, reject) => {
    const closed = (): void => {
      reject(new Error("the server closed the connection before the login"));
    };
    client.once("ready", () => {
      client.removeListener("error", reject);
      client.removeListener("close", closed);
      resolve();
    });
    client.on("error", reject);
    client.once("close", closed);
    // Small messages go back and forth, and Nagle's algorithm would hold many back for 40 ms.
    client.connect(config).setNoDelay(true);
  });
}

function refused(endpoint: SshEndpoint, refusal: string | undefined, cause: unknown): InstallError {
  const name = describeEndpoint(endpoint);
  if (refusal !== undefined)
    return new InstallError("check the host key", `${name}: ${refusal}`, "ssh", { cause });
  const reason = reasonOf(cause);
  if (/authentication methods failed/i.test(reason))
    return new InstallError(
      "log in",
      `${name}: the server refused every key. Try 'ssh -p ${endpoint.port} ${endpoint.user}@${endpoint.host} true', and add the public key to ~${endpoint.user}/.ssh/authorized_keys there`,
      "ssh",
      { cause },
    );
  const why = /timed out while waiting for handshake/i.test(reason)
    ? `no login within ${connectDeadlineMs / 1000} s`
    : reason;
  return new InstallError(
    "connect",
    `${name}: ${why}. Check that sshd runs there and that this machine can reach port ${endpoint.port} of ${endpoint.host}`,
    "ssh",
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

function forward(client: Client, host: string, port: number, step: string): Promise<Duplex> {
  return new Promise((resolve, reject) => {
    client.forwardOut("127.0.0.1", 0, host, port, (error, stream) => {
      if (error)
        reject(
          new InstallError(
            step,
            `${error.message}; check that the jump host allows forwarding (AllowTcpForwarding in its sshd_config) and can reach ${host}:${port}`,
            "ssh",
            { cause: error },
          ),
        );
      else resolve(stream);
    });
  });
}
