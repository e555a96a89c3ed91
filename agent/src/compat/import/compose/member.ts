import type { Service } from "./load/model";
import type { Notes } from "./notes";

/** A service of the compose file, on its way to a service or a job. */
export interface Member {
  readonly service: Service;
  /** Its name in the cluster. */
  readonly label: string;
  readonly isJob: boolean;
  readonly notes: Notes;
}
