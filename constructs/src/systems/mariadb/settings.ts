import { checked, product } from "../../kit";
import type { Size } from "../../kit";

export type MariaDbSettings = Readonly<Record<string, string | number | boolean>>;

const bytesInMebibyte = 1024 * 1024;

/** The options that the member's program sets, and what a user can do instead. */
const fixed: readonly (readonly [RegExp, string])[] = [
  [/^port$/, "set the prop 'port' instead"],
  [/^(bind_address|socket|networking)$/, "the member listens on its node's address"],
  [/^(user|init_file|grant_tables)$/, "Covey declares the users"],
  [
    /^(datadir|tmpdir|innodb_(data_home_dir|log_group_home_dir|undo_directory)|aria_log_dir_path)$/,
    "backups and the standby copy need all data in the volume",
  ],
];

/**
 * The server's option file: Covey's defaults, and the user's settings in their place.
 * @throws Error if a setting is not a single line, or if it is one that the member makes
 */
export function settingsFile(title: string, memory: Size, settings: MariaDbSettings): string {
  const own = Object.entries(settings).map(
    ([key, value]) => [optionOf(title, key), valueOf(title, key, value)] as const,
  );
  const all = Object.entries({ ...defaultsFor(memory), ...Object.fromEntries(own.sort()) });
  return `[mariadbd]\n${all.map(([key, value]) => `${key}=${value}\n`).join("")}`;
}

function defaultsFor(memory: Size): MariaDbSettings {
  return {
    // A commit is on the disk when it is confirmed, also if the user turns the binary log on.
    innodb_flush_log_at_trx_commit: 1,
    innodb_doublewrite: "ON",
    sync_binlog: 1,
    // Each commit changes the log, so each update of the standby copy pauses the server to copy it.
    innodb_log_file_size: "32M",
    // A pause must leave no write under way, and the copy then reads the files from the page cache.
    innodb_use_native_aio: "OFF",
    innodb_data_file_buffering: "ON",
    innodb_log_file_buffering: "ON",
    innodb_buffer_pool_size: product(memory.toMebibytes(), bytesInMebibyte / 2),
    // The defaults of 128 MiB each could exceed the container's memory.
    aria_pagecache_buffer_size: "32M",
    key_buffer_size: "16M",
    myisam_recover_options: "BACKUP,FORCE",
    // MySQL's default, which the rows of its dumps may need.
    max_allowed_packet: "64M",
    skip_name_resolve: "ON",
    // A client whose machine has died loses its locks after 90 s, and not after two hours.
    tcp_keepalive_time: 60,
    tcp_keepalive_interval: 10,
    tcp_keepalive_probes: 3,
  };
}

/** MariaDB takes `-` for `_`, and lets a prefix negate an option or excuse an unknown one. */
function optionOf(title: string, key: string): string {
  const setting = `${title}: the setting '${key}'`;
  if (!/^[a-z][\w.-]*$/i.test(key))
    throw new Error(`${setting} must be an option of mariadbd, such as 'max_connections'`);
  const option = key.toLowerCase().replaceAll("-", "_");
  const plain = option.replace(/^((loose|skip|disable|enable)_)+/, "");
  const why = fixed.find(([options]) => options.test(plain))?.[1];
  if (why !== undefined) throw new Error(`${setting} cannot be changed: ${why}`);
  return option;
}

/** Without quotes, a `#` would begin a comment. */
function valueOf(title: string, key: string, value: MariaDbSettings[string]): string {
  if (typeof value === "boolean") return value ? "ON" : "OFF";
  const text = checked(
    String(value),
    (known) => !/[\r\n]/.test(known),
    () => new Error(`${title}: the setting '${key}' has a line break; its value must be one line`),
  );
  return `"${text.replaceAll(/["\\]/g, "\\$&")}"`;
}
