import { isIPv4 } from "node:net";
import { join } from "node:path";
import type { Terminal } from "../terminal";
import { UsageError } from "../usage-error";
import {
  readSshSettings,
  typedHost,
  type Machine,
  type SshSettings,
  type TypedHost,
} from "./machine";
import type { Workbench } from "./workbench";

/**
 * The machine that `ssh` would reach with this text, and its settings. Nothing connects to the
 * machine. Throws UsageError.
 */
export async function findMachine(
  text: string,
  terminal: Terminal,
  { exists, addressOf }: Pick<Workbench, "exists" | "addressOf">,
): Promise<Machine> {
  const typed = typedHost(text);
  const { hostname: host, user, port, keyFiles, jump } = settingsOf(typed, terminal);
  const address = isIPv4(host) ? host : await addressOf(host);
  if (address === undefined || address.startsWith("127."))
    throw new UsageError(
      `host '${text}': ${address === undefined ? "no IPv4 address is known for" : `${address} is the loopback address of`} '${host}' here. Name it by the IPv4 address at which the other machines reach it, or correct the name`,
    );
  const home = terminal.env["HOME"] ?? "/";
  // A single key file was chosen in the configuration; several are ssh's defaults.
  const usesAgent = terminal.env["SSH_AUTH_SOCK"] !== undefined && keyFiles.length !== 1;
  const keyFile = usesAgent
    ? undefined
    : keyFiles.find((file) => exists(file.replace(/^~(?=\/)/, home)));
  return {
    text,
    host,
    user,
    port,
    address,
    keyFile: keyFile?.startsWith(join(home, "/")) ? `~/${keyFile.slice(home.length + 1)}` : keyFile,
    jump: jump === undefined ? undefined : jumpOf(typed, jump, terminal),
  };
}

function settingsOf(typed: TypedHost, { outputOf, folder }: Terminal): SshSettings {
  const { host, user, port } = typed;
  const options = [
    ...(user === undefined ? [] : ["-l", user]),
    ...(port === undefined ? [] : ["-p", port]),
  ];
  try {
    return readSshSettings(typed, outputOf("ssh", ["-G", ...options, host], folder));
  } catch (error) {
    if (error instanceof UsageError) throw error;
    const { code, stderr } = error as { readonly code?: string; readonly stderr?: unknown };
    if (code === "ENOENT")
      return {
        hostname: host,
        user: user ?? "root",
        port: Number(port ?? 22),
        keyFiles: [],
        jump: undefined,
      };
    throw new UsageError(
      `host '${typed.text}': ssh cannot read its configuration: ${String(stderr).trim()}`,
      { cause: error },
    );
  }
}

function jumpOf(typed: TypedHost, text: string, terminal: Terminal): string {
  const { hostname, user, port, jump } = settingsOf(
    { ...typedHost(text), text: typed.text },
    terminal,
  );
  if (jump !== undefined)
    throw new UsageError(
      `host '${typed.text}': your SSH configuration reaches it through '${text}', and '${text}' through '${jump}'. Covey can use only one jump host`,
    );
  return `${user}@${hostname}${port === 22 ? "" : `:${port}`}`;
}
