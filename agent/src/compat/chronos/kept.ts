/** Fields of Chronos without an effect here. Labels keep them, so that clients find them again. */
import type { JobView } from "../../contract/index";
import type { ChronosJob } from "./definition";
import {
  type DockerParameters,
  dockerParameters,
  type Parameter,
} from "../mesos/tasks/docker-parameters";
import { jobNameOf, namePattern } from "./names";

const defaults = {
  owner: "",
  ownerName: "",
  description: "",
  disk: 256,
  runAsUser: "",
  executorFlags: "",
  taskInfoData: "",
  highPriority: false,
  dataProcessingJobType: false,
} as const;

type Kept = {
  -readonly [K in keyof typeof defaults]: ChronosJob[K];
};

const prefix = "chronos.";
const parametersLabel = `${prefix}parameters`;

/** `own` are the labels that the job asks for. Throws Error if one could pass for a field. */
export function keptLabels(
  job: ChronosJob,
  own: Readonly<Record<string, string>>,
): Record<string, string> {
  const taken = Object.keys(own).find((name) => name.startsWith(prefix));
  if (taken !== undefined)
    throw new Error(`label '${taken}': labels that begin with ${prefix} are reserved`);
  const fields = Object.entries(defaults).flatMap(([field, value]) => {
    const given = job[field as keyof Kept];
    return given === value ? [] : [[prefix + field, String(given)]];
  });
  const { parameters = [] } = job.container ?? {};
  return {
    ...own,
    ...(jobNameOf(job.name) !== job.name && { [`${prefix}name`]: job.name }),
    ...(Object.fromEntries(fields) as Record<string, string>),
    ...(parameters.length > 0 && { [parametersLabel]: JSON.stringify(parameters) }),
  };
}

type Spec = Pick<JobView["spec"], "name" | "containerLabels">;

export function keptFields({ containerLabels: labels = {} }: Spec): Kept {
  const text = (field: keyof Kept): string | undefined => labels[prefix + field];
  return {
    owner: text("owner") ?? defaults.owner,
    ownerName: text("ownerName") ?? defaults.ownerName,
    description: text("description") ?? defaults.description,
    disk: Number(text("disk") ?? defaults.disk),
    runAsUser: text("runAsUser") ?? defaults.runAsUser,
    executorFlags: text("executorFlags") ?? defaults.executorFlags,
    taskInfoData: text("taskInfoData") ?? defaults.taskInfoData,
    highPriority: text("highPriority") === "true",
    dataProcessingJobType: text("dataProcessingJobType") === "true",
  };
}

/** The name by which Chronos' clients know the job. */
export function chronosName({ name, containerLabels: labels = {} }: Spec): string {
  const kept = labels[`${prefix}name`] ?? name;
  // Anybody may set a label, and it must not let a job pass for another.
  return namePattern.regex.test(kept) && jobNameOf(kept) === name ? kept : name;
}

/** Options of `docker run`, as they were sent. */
export function keptParameters({ containerLabels: labels = {} }: Spec): unknown[] {
  try {
    const parameters: unknown = JSON.parse(labels[parametersLabel] ?? "[]");
    return Array.isArray(parameters) ? parameters : [];
  } catch {
    // Anybody may set a label.
    return [];
  }
}

/** The settings that came from these options. A job shows them only there, as it was posted. */
export function givenByParameters(spec: Spec): DockerParameters {
  try {
    return dockerParameters(keptParameters(spec) as Parameter[]);
  } catch {
    // Anybody may set a label.
    return dockerParameters([]);
  }
}
