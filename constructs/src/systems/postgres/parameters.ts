/** Patroni sets these parameters itself. */
const fixed: Readonly<Record<string, string>> = {
  port: "set the prop 'port' instead",
  listen_addresses: "members listen on their node's address",
  cluster_name: "Patroni names the cluster",
  hot_standby: "replicas always answer queries",
};

/** Patroni replaces a smaller value by its default. */
const least: Readonly<Record<string, number>> = {
  max_connections: 25,
  max_locks_per_transaction: 32,
  max_replication_slots: 4,
  max_wal_senders: 3,
  max_worker_processes: 2,
};

/** A sentence for each parameter that Patroni drops. */
export function ignoredParameters(parameters: Readonly<Record<string, string>>): string[] {
  return Object.entries(parameters).flatMap(([name, value]) => {
    const why = whyIgnored(name.toLowerCase(), value);
    return why === undefined ? [] : `the parameter ${name} = ${value} has no effect: ${why}`;
  });
}

function whyIgnored(name: string, value: string): string | undefined {
  const minimum = least[name];
  if (minimum !== undefined && /^\d+$/.test(value) && Number(value) < minimum)
    return `Patroni needs ${minimum} or more`;
  if (name === "wal_level" && value === "minimal") return "replicas need 'replica' or 'logical'";
  return fixed[name];
}

/**
 * Go's lib/pq insists on TLS unless the URL says otherwise. `url` and `urlAt` do not say it, because
 * programs append queries of their own to them.
 */
export function urlQueryOf(parameters: Readonly<Record<string, string>> = {}): string {
  const mayHaveTls = Object.keys(parameters).some((name) => name.toLowerCase() === "ssl");
  return mayHaveTls ? "" : "?sslmode=disable";
}
