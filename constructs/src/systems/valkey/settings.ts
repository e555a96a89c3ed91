import { checked, product } from "../../kit";
import type { Size } from "../../kit";

export type ValkeySettings = Readonly<Record<string, string | number | boolean>>;

const bytesInMebibyte = 1024 * 1024;

/** The settings that the members' program makes, and what a user can do instead. */
const fixed: readonly (readonly [RegExp, string])[] = [
  [/^port$/, "set the prop 'port' instead"],
  [/^requirepass$/, "set the prop 'password' instead"],
  [/^(user|aclfile|(primary|master)(auth|user))$/, "Covey declares the users"],
  [/^(bind|unixsocket|tls-.*)$/, "the primary listens on its node's address, without TLS"],
  [/^(dir|appendonly|append(dir|file)name)$/, "failover and backups need the append-only file"],
  [
    /^((replica|slave)of|min-(replicas|slaves)-.*|cluster-enabled|rename-command|daemonize)$/,
    "the members' failover depends on it",
  ],
];

/**
 * The user's part of valkey.conf, with Covey's defaults.
 * @throws Error if a setting is not a single line, or if it is one that the members make
 */
export function settingsFile(title: string, memory: Size, settings: ValkeySettings): string {
  const own = Object.entries(settings).map(
    ([key, value]) => [key.toLowerCase(), lineOf(title, key, value)] as const,
  );
  return Object.entries({ ...defaultsFor(memory), ...Object.fromEntries(own.sort()) })
    .map(([key, value]) => `${key} ${value}\n`)
    .join("");
}

function defaultsFor(memory: Size): ValkeySettings {
  const share = (divisor: number) => product(memory.toMebibytes(), bytesInMebibyte / divisor);
  return {
    // A process that saves the data needs a copy of each page that changes meanwhile.
    maxmemory: share(2),
    "maxmemory-policy": "noeviction",
    appendfsync: "always",
    save: '""',
    // The default of 256 MB could exceed the container's memory.
    "client-output-buffer-limit": `replica ${share(4)} 0 0`,
    "repl-diskless-sync-delay": 0,
  };
}

/** The messages leave out the value, which may be a secret. */
function lineOf(title: string, key: string, value: ValkeySettings[string]): string {
  const setting = `${title}: the setting '${key}'`;
  if (!/^[a-z][\w.-]*$/i.test(key))
    throw new Error(`${setting} must be a key of valkey.conf, such as 'maxmemory-policy'`);
  const why = fixed.find(([keys]) => keys.test(key.toLowerCase()))?.[1];
  if (why !== undefined) throw new Error(`${setting} cannot be changed: ${why}`);
  if (typeof value === "boolean") return value ? "yes" : "no";
  return checked(
    String(value) || '""',
    (text) => !/[\r\n]/.test(text),
    () => new Error(`${setting} has a line break; its value must be one line`),
  );
}
