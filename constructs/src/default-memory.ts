import { Annotations } from "./engine";
import { Image } from "./image";
import type { Job, JobProps } from "./job";
import type { Service } from "./service";

/**
 * Says at synth that the user's own code, or a job on which a deploy depends, would get the default
 * memory, which few such programs fit into. A larger default would replace the containers of existing
 * programs, and only the constructs know whether the user has chosen the size.
 */
export function warnOfDefaultMemory(
  workload: Service | Job,
  props: Pick<JobProps, "image" | "memory" | "memoryLimit" | "runOnDeploy">,
  cluster: { readonly services: readonly Service[]; readonly jobs: readonly Job[] },
): void {
  if (props.memory ?? props.memoryLimit) return;
  const validate = (): string[] => {
    const { name, memory } = workload;
    const isJob = cluster.jobs.some((job) => job === workload);
    const holdsDeploy =
      isJob &&
      (props.runOnDeploy === true || cluster.services.some((one) => one.beforeUpdate === name));
    if (!holdsDeploy && !(props.image instanceof Image)) return [];
    const size = memory.toMebibytes();
    Annotations.of(workload).addWarning(
      `${isJob ? "job" : "service"} '${name}' sets no memory, so it is killed when it uses more than ${size} MiB. ` +
        `Add 'memory: "256MiB", memoryLimit: "1GiB"' to its props, or 'memory: "${size}MiB"' if that is enough`,
    );
    return [];
  };
  workload.node.addValidation({ validate });
}
