/**
 * The limits of a service or job that names none. The master writes them into each task, because a
 * task without them is held to its reservation, as Mesos' frameworks expect.
 */

/** Enough for most applications and their migrations. */
const usualMemoryLimitMiB = 1024;

interface Sized {
  readonly memMiB: number;
  readonly memLimitMiB?: number | undefined;
  readonly container?: { readonly cpuHardLimit?: boolean | undefined } | undefined;
  /** Set for an app of Marathon, whose `mem` is its limit. */
  readonly marathon?: object | undefined;
}

export function memoryLimitOf({ memMiB, memLimitMiB, marathon }: Sized): number {
  return memLimitMiB ?? (marathon ? memMiB : Math.max(memMiB, usualMemoryLimitMiB));
}

/** The fields that say both limits. Definitions for which they are equal need the same containers. */
export function limitsOf<S extends Sized>(
  spec: S,
): {
  readonly memLimitMiB: number;
  readonly container: Partial<NonNullable<S["container"]>> & { readonly cpuHardLimit: boolean };
} {
  const container: Partial<NonNullable<S["container"]>> = spec.container ?? {};
  const { cpuHardLimit = false } = spec.container ?? {};
  return { memLimitMiB: memoryLimitOf(spec), container: { ...container, cpuHardLimit } };
}
