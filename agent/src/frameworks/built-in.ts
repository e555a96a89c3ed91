import type { BuiltInFramework } from "../ports/framework";
import { jobsFramework } from "./jobs/jobs";
import { servicesFramework } from "./services/services";
import { volumesFramework } from "./volumes/volumes";

/** All there are: an entry here is the whole registration of a framework. */
export const builtInFrameworks: readonly BuiltInFramework[] = [
  servicesFramework,
  jobsFramework,
  volumesFramework,
];
