import { spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { errorMessage } from "../../model/error-message";
import { wireguard } from "../../model/node/wireguard";
import type { WireguardDevice } from "../../ports/wireguard";
import { programPath } from "../system/run-program";
import { deadlineMs, feed, ipBatch, run } from "./programs";

const { device: name, port } = wireguard;
/** The private key goes by a pipe. `wg` opens its input by name, which fails on Node.js' socket. */
const syncFromInput = `cat | timeout 25 wg syncconf ${name} /dev/stdin`;

/** As `ip -json address` prints it. */
export interface Link {
  readonly ifname: string;
  readonly ifalias?: string;
  readonly mtu: number;
  readonly flags: readonly string[];
  readonly addr_info: readonly { readonly family: string; readonly local: string }[];
}

export async function listLinks(): Promise<Link[]> {
  return JSON.parse(await run("ip", "-json", "-details", "address", "show")) as Link[];
}

/** As `wireguardOwner`, but it starts no program, because nodes without encryption ask too. */
export function deviceOwner(): string | undefined {
  try {
    return readFileSync(`/sys/class/net/${name}/ifalias`, "utf8").trim();
  } catch {
    return undefined;
  }
}

/**
 * The device has the node's own address, so that masquerading gives it to the containers' packets.
 * @param found undefined: the machine has no device
 */
export async function setDevice(
  { owner, address }: { readonly owner: string; readonly address: string },
  wanted: WireguardDevice,
  found: Link | undefined,
): Promise<void> {
  if (!found) await create();
  await setKeys(wanted);
  const addresses = (found?.addr_info ?? [])
    .filter(({ family }) => family === "inet")
    .map(({ local }) => local);
  const isSet = found?.mtu === wanted.mtu && found.ifalias === owner && found.flags.includes("UP");
  await ipBatch([
    ...(isSet ? [] : [`link set ${name} mtu ${wanted.mtu} alias ${owner} up`]),
    ...(addresses.includes(address) ? [] : [`address add ${address}/32 dev ${name}`]),
    ...addresses.filter((one) => one !== address).map((one) => `address del ${one}/32 dev ${name}`),
  ]);
}

/** Another program may take the port while the machine boots. `wg` and `ip` do not name it. */
export function explainTakenPort(error: unknown): never {
  if (!/Address (already )?in use/.test(errorMessage(error))) throw error;
  throw new Error(
    `UDP port ${port} is in use; stop the program that 'ss -aunp sport = :${port}' shows`,
  );
}

async function create(): Promise<void> {
  const refusal = await run("ip", "link", "add", name, "type", "wireguard").then(
    () => undefined,
    errorMessage,
  );
  if (refusal === undefined) return;
  // It forks into the background, and outlives the agent in a session of its own.
  const child = spawn("wireguard-go", [name], {
    env: { PATH: programPath(), LC_ALL: "C" },
    timeout: deadlineMs,
    cwd: "/",
    detached: true,
    stdio: "ignore",
  });
  const [code] = (await once(child, "exit").catch(() => ["missing"])) as unknown[];
  if (code === 0) return;
  const remedy =
    code === "missing"
      ? "install wireguard-go, or a kernel with WireGuard"
      : `wireguard-go fails too, so check /dev/net/tun and run 'wireguard-go -f ${name}' to see why`;
  throw new Error(`the kernel cannot create the device (${refusal}); ${remedy}`);
}

/** wireguard-go drops packets while it takes a configuration, so it gets only one that differs. */
async function setKeys({ privateKey, peers }: WireguardDevice): Promise<void> {
  const lines = [
    "[Interface]",
    `ListenPort = ${port}`,
    `PrivateKey = ${privateKey}`,
    ...peers.flatMap(({ address, publicKey, subnet }) => [
      "[Peer]",
      `PublicKey = ${publicKey}`,
      `AllowedIPs = ${address}/32${subnet === undefined ? "" : `, ${subnet}`}`,
      `Endpoint = ${address}:${port}`,
    ]),
  ];
  const wanted = `${lines.join("\n")}\n`;
  const sections = (text: string): string =>
    text
      .split("[")
      // `wg` lists the allowed addresses in an order of its own.
      .map((one) =>
        one
          .trim()
          .split(/[\s,]+/)
          .sort()
          .join(),
      )
      .sort()
      .join();
  if (sections(await run("wg", "showconf", name)) !== sections(wanted))
    await feed(wanted, "sh", "-c", syncFromInput);
}
