import type { Service } from "./load/model";
import type { Notes } from "./notes";

/** A service of the compose file, on its way to a service or a job. */
export interface Member {
  readonly service: Service;
  /** Its name in the cluster. */
  readonly label: string;
  readonly isJob: boolean;
  /** Another service waits until it is healthy. */
  readonly isHealthAwaited: boolean;
  /** The words of its settings that may be hosts, each with the ports at which it is called. */
  readonly mentions: ReadonlyMap<string, ReadonlySet<number>>;
  readonly notes: Notes;
}
