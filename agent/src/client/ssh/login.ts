/** Finds the keys for a login: the program's key, or else those that `ssh` would offer. */
import { createPrivateKey } from "node:crypto";
import { readFile } from "node:fs/promises";
import type { BaseAgent, ParsedKey } from "ssh2";
import { errorMessage, type SshEndpoint } from "../../contract/index";
import { fromHome } from "./home-path";
import type { SshSettings } from "./ssh-config";
import { SshError } from "./ssh-target";

export type LoginKey = { readonly source: string } & (
  | { readonly type: "publickey"; readonly key: string }
  | { readonly type: "agent"; readonly agent: BaseAgent }
);

export interface Login {
  /** At least one, in the order in which to offer them. */
  readonly keys: readonly LoginKey[];
  /** Why further keys cannot be offered. */
  readonly remarks: readonly string[];
}

type KeySettings = Pick<SshSettings, "agentSocket" | "identityFiles" | "identitiesOnly">;

interface KeyFile {
  readonly source: string;
  readonly text: string;
  /** The text of the .pub file beside it. */
  readonly publicText?: string;
}

const step = "log in";

/** @throws SshError if there is no key to log in with */
export async function loginOf(endpoint: SshEndpoint, settings?: KeySettings): Promise<Login> {
  const given = await givenKey(endpoint);
  if (!given) return usualLogin(settings ?? { identityFiles: [], identitiesOnly: false });
  const own = await usable(given);
  if (typeof own !== "string") return { keys: [own], remarks: [] };
  const { held } = await askAgent(settings?.agentSocket);
  const keys = held.filter(({ blob }) => isKeyOf(given, blob)).map(({ key }) => key);
  if (keys.length === 0) throw new SshError(step, own);
  return { keys, remarks: [] };
}

async function givenKey({ privateKey, privateKeyFile }: SshEndpoint): Promise<KeyFile | undefined> {
  if (privateKey !== undefined) return { source: "private_key", text: privateKey };
  if (privateKeyFile === undefined) return undefined;
  try {
    const file = await readKeyFile(fromHome(privateKeyFile));
    return { ...file, source: `private_key_file ${privateKeyFile}` };
  } catch (cause) {
    throw new SshError(step, `private_key_file: ${errorMessage(cause)}`, { cause });
  }
}

/** The order of ssh: the agent's keys that a file names, its other keys, and the other files. */
async function usualLogin(settings: KeySettings): Promise<Login> {
  const { held, remark } = await askAgent(settings.agentSocket);
  const read = settings.identityFiles.map((path) =>
    readKeyFile(path)
      .catch(() => readKeyFile(`${path}.pub`))
      .catch(() => []),
  );
  const files = (await Promise.all(read)).flat();
  const named = held.filter(({ blob }) => files.some((file) => isKeyOf(file, blob)));
  const ofAgent = settings.identitiesOnly ? named : [...new Set([...named, ...held])];
  // Also those that the agent holds, because it may refuse to sign.
  const ofFiles = await Promise.all(files.map(usable));
  const keys = [
    ...ofAgent.map(({ key }) => key),
    ...ofFiles.filter((one) => typeof one !== "string"),
  ];
  const isHeld = files.map((file) => named.some(({ blob }) => isKeyOf(file, blob)));
  const remarks = [remark, ...ofFiles.filter((_, at) => !isHeld[at])].filter(
    (one) => typeof one === "string",
  );
  if (keys.length > 0) return { keys, remarks };
  if (files.length === 0) remarks.push("no IdentityFile and no default key file in ~/.ssh exists");
  throw new SshError(
    step,
    `there is no key to log in with (${remarks.join("; ")}): add one with ssh-add, or name one in COVEY_SSH_KEY_FILE or, in the program, private_key_file`,
  );
}

async function readKeyFile(path: string): Promise<KeyFile> {
  const text = await readFile(path, "utf8");
  return { source: path, text, publicText: await readFile(`${path}.pub`, "utf8").catch(() => "") };
}

/** The file may be a public key. A private one in OpenSSH's form has its public key unencrypted. */
function isKeyOf({ text, publicText = "" }: KeyFile, blob: Buffer): boolean {
  const body = Buffer.from(text.replaceAll(/-----.*-----/g, ""), "base64");
  return body.includes(blob) || (text + publicText).includes(blob.toString("base64"));
}

interface AgentKeys {
  readonly held: readonly { readonly blob: Buffer; readonly key: LoginKey }[];
  readonly remark?: string;
}

async function askAgent(socket: string | undefined): Promise<AgentKeys> {
  if (socket === undefined) return { held: [], remark: "there is no ssh-agent" };
  const { OpenSSHAgent } = await import("ssh2");
  const all = await new Promise<ParsedKey[] | undefined>((resolve) => {
    new OpenSSHAgent(socket).getIdentities((_error, keys) =>
      resolve(keys as ParsedKey[] | undefined),
    );
  });
  if (!all) return { held: [], remark: `the ssh-agent at ${socket} does not answer` };
  if (all.length === 0) return { held: [], remark: "ssh-agent has no Ed25519, ECDSA or RSA key" };
  const held = all.map((one) => {
    // ssh2 offers all keys that an agent lists, so each key gets an agent that lists only it.
    const agent = new OpenSSHAgent(socket);
    agent.getIdentities = (done) => done(undefined, [one]);
    return {
      blob: one.getPublicSSH(),
      key: { source: "ssh-agent", type: "agent", agent } as const,
    };
  });
  return { held };
}

/** The key, or why it cannot be used. */
async function usable({ source, text }: KeyFile): Promise<LoginKey | string> {
  const { utils } = await import("ssh2");
  const key = fromPkcs8(withPlainLines(text));
  const parsed = utils.parseKey(key);
  if ("isPrivateKey" in parsed)
    return parsed.isPrivateKey()
      ? { source, type: "publickey", key }
      : `${source} is a public key, and no ssh-agent holds its private key`;
  return /encrypted|passphrase/i.test(parsed.message) || key.includes("BEGIN ENCRYPTED")
    ? `${source} is encrypted with a passphrase: add it to an ssh-agent with ssh-add`
    : `${source} cannot be used as a private key (${parsed.message}): give a key in OpenSSH or PEM form, as ssh-keygen writes it`;
}

/** ssh reads PKCS #8, as openssl writes it. ssh2 reads only the older forms of PEM. */
function fromPkcs8(text: string): string {
  if (!text.includes("BEGIN PRIVATE KEY")) return text;
  try {
    const key = createPrivateKey(text);
    const type = key.asymmetricKeyType === "rsa" ? "pkcs1" : "sec1";
    return key.export({ type, format: "pem" });
  } catch {
    return text;
  }
}

/**
 * Restores line breaks: secrets in variables often contain `\n`, and texts in a program are
 * indented. Keys have neither.
 */
function withPlainLines(text: string): string {
  return `${text
    .replaceAll("\\n", "\n")
    .replaceAll(/^[ \t]+/gm, "")
    .trim()}\n`;
}
