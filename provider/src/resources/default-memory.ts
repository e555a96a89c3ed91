import { ownImage } from "@covey/agent/contract";
import { type DeferrableContext, isUnknown, type Unknown } from "../plugin";

interface Workload {
  readonly name: string | Unknown;
  readonly image: string | Unknown;
  readonly memory_mib: number | Unknown | null;
  readonly memory_limit_mib: number | Unknown | null;
  readonly run_on_deploy?: boolean | Unknown | null;
}

/**
 * Warns that a new service or job with the user's own code, or a job on which a deploy depends, gets
 * the default memory. This is for HCL: the constructs always set the memory, and warn at synth.
 */
export function warnOfDefaultMemory(
  { diagnostics }: DeferrableContext,
  noun: "Service" | "Job",
  { config, planned, prior }: { config: Workload; planned: Workload; prior: object | undefined },
): void {
  const { name, image, memory_mib: size } = planned;
  if (prior || (config.memory_mib ?? config.memory_limit_mib) !== null) return;
  if (isUnknown(name) || isUnknown(size)) return;
  // The reference of an image that the same apply builds is not known yet.
  const isBuilt = isUnknown(image) || ownImage(image) !== undefined;
  if (!isBuilt && config.run_on_deploy !== true) return;
  diagnostics.warn(
    `${noun} '${name}' sets no memory`,
    `It is killed when it uses more than ${size} MiB. Add 'memory_mib = 256' and 'memory_limit_mib = 1024', or 'memory_mib = ${size}' if that is enough.`,
  );
}
