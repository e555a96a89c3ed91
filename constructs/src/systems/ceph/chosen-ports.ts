import type { CephProps } from "./props";

/** Tells the firewall among which ports OSDs, managers and metadata servers choose. */
export function chosenPortsEnv({ settings = {} }: CephProps): Record<string, string> {
  const { ms_bind_port_min: first = "6800", ms_bind_port_max: last = "7568" } = settings;
  return { COVEY_CHOSEN_PORTS: `${first}-${last}` };
}
