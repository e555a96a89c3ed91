import { checked, product } from "../../kit";
import type { Size } from "../../kit";

/** A broker drops a peer that is silent for this long. All Erlang nodes must agree on it. */
export const tickSeconds = 20;

export type Settings = Readonly<Record<string, string | number | boolean>>;

interface Broker {
  readonly name: string;
  readonly user: string;
  readonly port: number;
  readonly memory: Size;
}

const bytesInMebibyte = 1024 * 1024;

/**
 * The text of rabbitmq.conf. RabbitMQ replaces `$(NAME)` by that variable of the container.
 * @throws Error if one of the user's settings is not a single line
 */
export function rabbitmqConf(broker: Broker, settings: Settings): string {
  for (const [key, value] of Object.entries(settings)) checkSetting(broker.name, key, value);
  return Object.entries({ ...defaultsOf(broker), ...settings })
    .map(([key, value]) => `${key} = ${value}\n`)
    .join("");
}

function defaultsOf({ name, user, port, memory }: Broker): Settings {
  const mebibytes = memory.toMebibytes();
  return {
    cluster_name: name,
    "cluster_formation.peer_discovery_backend": "classic_config",
    // After the last attempt a new member would found a cluster of its own.
    "cluster_formation.discovery_retry_limit": "unlimited",
    net_ticktime: tickSeconds,
    "log.console.use_colors": "off",

    "listeners.tcp.1": `$(HOST):${port}`,
    "distribution.listener.interface": "$(HOST)",
    "distribution.listener.port_range.min": "$(PORT_PEERS)",
    "distribution.listener.port_range.max": "$(PORT_PEERS)",
    "management.tcp.ip": "$(HOST)",
    "management.tcp.port": "$(PORT_MANAGEMENT)",
    "prometheus.tcp.ip": "$(HOST)",
    "prometheus.tcp.port": "$(PORT_METRICS)",

    default_user: user,
    anonymous_login_user: "none",
    "prometheus.authentication.enabled": true,

    default_queue_type: "quorum",
    queue_leader_locator: "balanced",
    // RabbitMQ 4.3 would refuse these queues, which many clients declare by default.
    "deprecated_features.permit.transient_nonexcl_queues": true,

    // RabbitMQ sees the machine's memory, not the container's limit.
    total_memory_available_override_value: `${mebibytes}MiB`,
    // Quorum queues hold their write-ahead log in memory, and its default is 512 MB.
    "raft.wal_max_size_bytes": product(mebibytes, bytesInMebibyte / 16),
    // Publishers are stopped while the disk still has room for that log and its segments.
    "disk_free_limit.absolute": product(mebibytes, bytesInMebibyte / 4),
  };
}

/** The message leaves out the value, which may be a password. */
function checkSetting(name: string, key: string, value: Settings[string]): void {
  const title = `RabbitMQ '${name}': the setting '${key}'`;
  if (!/^[^\s=#]+$/.test(key))
    throw new Error(`${title} must be a key of rabbitmq.conf, such as 'consumer_timeout'`);
  checked(
    String(value),
    (text) => /^[^\r\n]+$/.test(text),
    () => new Error(`${title} is empty or has a line break; its value must be one line`),
  );
}
