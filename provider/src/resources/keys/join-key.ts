import { hkdfSync } from "node:crypto";
import { defaultPorts } from "@covey/agent/contract";
import type { KeyPair } from "../../connection";
import type { AccessKey } from "./access-key";
import { decodeKey, encodeKey, Facts, KeyError } from "./key-text";

/** Optional settings of an external Consul; `ca`, `cert` and `key` are PEM texts. */
const consulExtras = ["token", "dns", "ca", "cert", "key"] as const;
type ConsulExtra = (typeof consulExtras)[number];

export type ConsulSettings =
  | { readonly mode: "managed" }
  | ({ readonly mode: "external"; readonly address: string } & {
      readonly [Name in ConsulExtra]?: string;
    });

/** Timing presets of the mesh, as in the agent's configuration. */
export const meshPresets = ["local", "lan", "wan"] as const;
export type MeshPreset = (typeof meshPresets)[number];

/**
 * Everything a node needs to join a cluster: `covey1j.`, made by `covey_cluster`, used by
 * `covey_node`.
 */
export interface JoinKey {
  readonly cluster: string;
  readonly datacenter: string;
  /** Names to addresses. */
  readonly voters: Readonly<Record<string, string>>;
  /** Names of the voters that founded the cluster, if the voters have changed since. */
  readonly founders?: readonly string[] | undefined;
  readonly authority: KeyPair;
  /** 32 bytes in base64. */
  readonly gossipKey: string;
  /**
   * A UUID. Also the management token of a managed Consul, because either one gives access to the
   * other.
   */
  readonly token: string;
  /** `secrets_version`; undefined: 1. */
  readonly secretsVersion?: number | undefined;
  /** The first token, if it has been replaced. Lasting secrets follow from it. */
  readonly seed?: string | undefined;
  /** Generated passwords follow from it. undefined: from the first token. */
  readonly passwordSeed?: string | undefined;
  /** Fingerprints of the replaced authorities, the oldest first. */
  readonly formerAuthorities?: readonly string[] | undefined;
  readonly consul: ConsulSettings;
  /** undefined: each node has the timing of its kind of host. */
  readonly mesh?: MeshPreset | undefined;
  /**
   * Image for commands that frameworks launch without one; undefined: such commands are refused.
   */
  readonly commandImage?: string | undefined;
}

/** The parts of a join key that a rotation replaces. */
export type Secrets = Pick<JoinKey, "authority" | "gossipKey" | "token">;

const prefix = "covey1j";
const what = "join key";

export function encodeJoinKey(key: JoinKey): string {
  return encodeKey(prefix, key);
}

/** @throws KeyError */
export function decodeJoinKey(text: string): JoinKey {
  const facts = new Facts(what, decodeKey(prefix, what, text));
  const commandImage = facts.optional("commandImage");
  return {
    cluster: facts.string("cluster"),
    datacenter: facts.string("datacenter"),
    voters: facts.record("voters"),
    ...(facts.has("founders") && { founders: facts.strings("founders") }),
    ...decodeSecrets(facts),
    ...(facts.has("secretsVersion") && { secretsVersion: facts.number("secretsVersion") }),
    ...(facts.has("seed") && {
      seed: facts.string("seed"),
      formerAuthorities: facts.strings("formerAuthorities"),
    }),
    ...(facts.has("passwordSeed") && { passwordSeed: facts.string("passwordSeed") }),
    consul: decodeConsul(facts.object("consul")),
    ...(facts.has("mesh") && { mesh: decodeMesh(facts.string("mesh")) }),
    ...(commandImage !== undefined && { commandImage }),
  };
}

/** @throws KeyError */
export function decodeSecrets(facts: Facts): Secrets {
  const authority = facts.object("authority");
  return {
    authority: {
      certificate: authority.string("certificate"),
      privateKey: authority.string("privateKey"),
    },
    gossipKey: facts.string("gossipKey"),
    token: facts.string("token"),
  };
}

/** What clients and agents need of the cluster's first secrets; nothing while it still has them. */
export function beginningOf({
  seed,
  formerAuthorities,
}: JoinKey): Pick<AccessKey, "seed" | "origin"> {
  return seed === undefined ? {} : { seed, origin: formerAuthorities?.[0] };
}

export function endpointsOf(voters: Readonly<Record<string, string>>): readonly string[] {
  return Object.entries(voters)
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([, address]) => apiOf(address));
}

export function apiOf(address: string): string {
  return `https://${address}:${defaultPorts.api}`;
}

export function accessKeyOf(key: JoinKey): AccessKey {
  const { cluster, voters, authority, token } = key;
  return {
    cluster,
    endpoints: endpointsOf(voters),
    ca: authority.certificate,
    token,
    ...beginningOf(key),
  };
}

/**
 * Derives a separate gossip key for Consul, because two protocols must not share a key (RFC 5869).
 */
export function consulGossipKey(gossipKey: string): string {
  const secret = Buffer.from(gossipKey, "base64");
  return Buffer.from(hkdfSync("sha256", secret, "", "covey consul gossip", 32)).toString("base64");
}

/** A deploy that continues a rotation finds the same one. It does not reveal the token. */
export function passwordSeedFor({ token }: Secrets): string {
  return Buffer.from(hkdfSync("sha256", token, "", "covey passwords", 32)).toString("hex");
}

export function externalConsul(
  address: string,
  extra: (name: ConsulExtra) => string | null | undefined,
): ConsulSettings {
  const given = consulExtras.map((name) => [name, extra(name)] as const);
  const extras = given.filter(([, value]) => value !== null && value !== undefined);
  return { mode: "external", address, ...Object.fromEntries(extras) };
}

function decodeMesh(text: string): MeshPreset {
  const preset = meshPresets.find((one) => one === text);
  if (preset !== undefined) return preset;
  throw new KeyError(`this join key has an unknown mesh preset '${text}'`);
}

function decodeConsul(facts: Facts): ConsulSettings {
  const mode = facts.string("mode");
  if (mode === "managed") return { mode };
  if (mode !== "external") throw new KeyError(`this join key has an unknown Consul mode '${mode}'`);
  return externalConsul(facts.string("address"), (name) => facts.optional(name));
}
