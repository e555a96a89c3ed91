/** Runs this folder's scripts on machines with the user's own `ssh`. */
import { UsageError } from "../../usage-error";
import { sshWords, type Login } from "../machine";
import type { Workbench } from "../workbench";
import { parseDescription, parseScan, type Description } from "./answers";
import scripts from "./generated.json";
import type { SshResult } from "./run-ssh";

export interface Asking extends Pick<Workbench, "ssh" | "isInteractive"> {
  readonly acceptsNewKeys: boolean;
}

const keyRefused = "Host key verification failed";
const answerWithinMs = 20_000;
/** The user may look a fingerprint up in the provider's console. */
const confirmWithinMs = 300_000;
/** sshd drops logins beyond ten at once (MaxStartups), and a jump host gets them all. */
const atOnce = 8;

/** A deploy cannot type a password. The last three undo settings for interactive logins. */
const always = [
  "ConnectTimeout=10",
  "ServerAliveInterval=5",
  "NumberOfPasswordPrompts=0",
  "LogLevel=ERROR",
  "ControlMaster=no",
  "RemoteCommand=none",
  "ClearAllForwardings=yes",
];

/**
 * For each machine its description, or why it gave none and what to do.
 * @throws UsageError for host keys that are not trusted: no deploy could work
 */
export async function describeAll(
  logins: readonly Login[],
  asking: Asking,
): Promise<(Description | string)[]> {
  const { ssh, acceptsNewKeys, isInteractive } = asking;
  const unattended = ["BatchMode=yes"];
  if (acceptsNewKeys) {
    unattended.push("StrictHostKeyChecking=accept-new");
    // ssh does not pass its options on to the connection to a jump host.
    const jumps = new Map(logins.flatMap(({ typedJump: one }) => (one ? [[one.text, one]] : [])));
    for (const jump of jumps.values())
      await ssh(wordsFor(jump, unattended), { input: "", deadlineMs: answerWithinMs });
  }
  const input = scripts.describe;
  const results = await inGroups(logins, async (login) => ({
    login,
    first: await ssh(wordsFor(login.typed, unattended), { input, deadlineMs: answerWithinMs }),
  }));
  const answers: (Description | string)[] = [];
  const untrusted: string[] = [];
  // One after the other, because ssh asks on the terminal.
  for (const { login, first } of results) {
    const asks = isInteractive && isKeyUnknown(first);
    const options = { input, deadlineMs: confirmWithinMs, asks };
    const result = asks ? await ssh(wordsFor(login.typed, []), options) : first;
    const description = parseDescription(result.stdout);
    answers.push(description.addresses.length > 0 ? description : explain(login, result));
    if (result.stderr.includes(keyRefused))
      untrusted.push(`host '${login.typed.text}': ${explain(login, result)}.\n`);
  }
  if (untrusted.length > 0)
    throw new UsageError(`${untrusted.join("")}Nothing was changed. Then run this command again`);
  return answers;
}

/** The host keys that each machine finds at its targets, which are `ADDRESS:PORT`. */
export function scanAll(
  scans: readonly { readonly login: Login; readonly targets: readonly string[] }[],
  { ssh }: Asking,
): Promise<ReadonlyMap<string, string>[]> {
  return inGroups(scans, async ({ login, targets }) => {
    const words = [...wordsFor(login.typed, ["BatchMode=yes"]), ...targets];
    const { stdout } = await ssh(words, { input: scripts.scan, deadlineMs: answerWithinMs });
    return parseScan(stdout);
  });
}

async function inGroups<T, R>(all: readonly T[], ask: (one: T) => Promise<R>): Promise<R[]> {
  const results: R[] = [];
  while (results.length < all.length)
    results.push(
      ...(await Promise.all(all.slice(results.length, results.length + atOnce).map(ask))),
    );
  return results;
}

function wordsFor(host: Login["typed"], options: readonly string[]): string[] {
  const settings = [...always, ...options].flatMap((option) => ["-o", option]);
  return ["-Tax", ...settings, ...sshWords(host), "sh", "-s"];
}

function isKeyUnknown({ stderr }: SshResult): boolean {
  return stderr.includes(keyRefused) && !/HAS CHANGED|REVOKED/.test(stderr);
}

function explain({ typed }: Login, result: SshResult): string {
  const command = `'ssh ${sshWords(typed).join(" ")}'`;
  if (isKeyUnknown(result))
    return `its host key is unknown. Run ${command} once and compare the fingerprint, or pass --accept-new-host-keys to trust the key that it shows first`;
  if (result.stderr.includes("HAS CHANGED"))
    return `its host key has changed: the machine was reinstalled, or somebody intercepts the connection. ${command} shows the new key, and how to remove the old one`;
  if (result.stderr.includes("Permission denied ("))
    return "it refused the login. Check the user's name, and add a key that has a passphrase to ssh-agent with ssh-add";
  // Cloud images answer root with the name of the right user, on standard output.
  const said = result.stderr.trim() || result.stdout.trim() || "it printed nothing";
  return `${said
    .replaceAll(/[\p{C}\s]+/gu, " ")
    .slice(-300)
    .replace(/\.$/, "")}. Try ${command}`;
}
