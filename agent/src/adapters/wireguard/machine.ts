import { generateKeyPairSync } from "node:crypto";
import { removeWireguard, wireguard } from "../../model/node/wireguard";
import type { KeyPair, WireguardMachine } from "../../ports/wireguard";
import { nftTable } from "../firewall/nftables";
import { explainTakenPort, listLinks, setDevice } from "./device";
import { Echo } from "./echo";
import { run } from "./programs";
import { checkRoutes, countRangeRoutes, setRoutes } from "./routes";

const keyBytes = 32;

/** This machine, through `ip`, `wg` and `nft`. `owner` is the node's `encryptionTable`. */
export function wireguardMachine(owner: string, address: string): WireguardMachine {
  const table = nftTable(owner);
  const echo = new Echo(address);
  let ranges = 0;
  return {
    newKeys,
    hasRanges: () => ranges === 0 || countRangeRoutes() >= ranges,
    echo: (peer, bytes) => echo.ask(peer, bytes),
    isSealed: () =>
      echo.open().then(
        () => echo.isOwnProbeDropped(),
        () => false,
      ),
    async uplinkMtu() {
      const uplinks = (await listLinks()).filter(
        (link) =>
          link.ifname !== wireguard.device && link.addr_info.some(({ local }) => local === address),
      );
      return Math.min(...uplinks.map(({ mtu }) => mtu));
    },
    async set(settings) {
      const found = (await listLinks()).find(({ ifname }) => ifname === wireguard.device);
      const other = found?.ifalias ?? owner;
      if (other !== owner)
        throw new Error(
          `the device ${wireguard.device} belongs to '${other}'; a machine can have only one node with encryption`,
        );
      ranges = settings.ranges.length;
      const faults: unknown[] = [];
      const note = (error: unknown): void => void faults.push(error);
      await setDevice({ owner, address }, settings.device, found)
        .catch(explainTakenPort)
        .catch(note);
      await setRoutes(address, settings).catch(note);
      await table.replace(settings.packetRules).catch(note);
      await echo.open().catch(note);
      if (faults.length > 0) throw faults[0];
      await checkRoutes(
        address,
        settings.device.peers.map((peer) => peer.address),
      );
      return { isNewDevice: found?.flags.includes("UP") !== true };
    },
    async remove() {
      echo.close();
      await table.remove();
      await removeWireguard(run, owner);
    },
  };
}

/** The raw key is the end of its DER form (RFC 8410). */
function newKeys(): KeyPair {
  const pair = generateKeyPairSync("x25519", {
    privateKeyEncoding: { type: "pkcs8", format: "der" },
    publicKeyEncoding: { type: "spki", format: "der" },
  });
  const raw = (der: Buffer): string => der.subarray(-keyBytes).toString("base64");
  return { privateKey: raw(pair.privateKey), publicKey: raw(pair.publicKey) };
}
