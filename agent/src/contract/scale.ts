import type { LoadSource } from "../model/scale";
import type { RuleProblem } from "./rule";

/** How a service autoscales. */
export interface ScaleView {
  /** The total load. undefined: the service has no source, or that has not answered. */
  readonly load?: number | undefined;
  /** The number of instances that the service wants. */
  readonly wish: number;
  /** Why it wants this number, for programs. */
  readonly cause: "load" | "min" | "max" | "earlier-load" | "silent" | "idle-room";
  /** One sentence: why it wants this number. */
  readonly reason: string;
  /** Why the source has given no complete figure for some time. The service does not shrink meanwhile. */
  readonly silent?: string | undefined;
  /** Why a service without `yields` has fewer instances than it wants. */
  readonly short?: string | undefined;
  /** Instances that were preempted since this master began. */
  readonly takenBack: number;
}

interface Scaled {
  readonly scale?:
    | {
        readonly min: number;
        readonly max: number;
        readonly on?:
          | (Partial<Pick<LoadSource, "kind" | "service" | "path">> & {
              readonly each?: number | undefined;
            })
          | undefined;
      }
    | undefined;
  readonly name: string;
  readonly yields?: boolean | undefined;
  /** undefined: the user has not set it. */
  readonly instances?: number | undefined;
  readonly everywhere?: boolean | undefined;
  readonly exclusive?: boolean | undefined;
  readonly volumes?: readonly unknown[] | undefined;
}

const problem = (path: string, message: string): RuleProblem[] => [
  { path: path.split("."), message },
];

/** Contradictions to `scale` and `yields` of a service. */
export function scaleProblems(service: Scaled): RuleProblem[] {
  const { scale, yields, instances, everywhere, exclusive, volumes = [] } = service;
  if (!scale)
    return yields
      ? problem(
          "yields",
          "needs scale, because only the instances above its min yield: put scale with min and max in the place of instances",
        )
      : [];
  const fixed = [
    instances !== undefined && "instances",
    everywhere && "everywhere",
    exclusive && "exclusive",
  ].find((one) => typeof one === "string");
  if (fixed)
    return problem(
      fixed,
      "contradicts scale, which chooses the number of instances: leave out one of the two",
    );
  if (volumes.length > 0)
    return problem(
      "volumes",
      "contradict scale, because instances with volumes have numbers and stop one by one: give instances a fixed number",
    );
  if (scale.min > scale.max)
    return problem(
      "scale.min",
      `${scale.min} is more than max, ${scale.max}: lower min, or raise max`,
    );
  return sourceProblems(service, scale);
}

function sourceProblems(
  { name, yields }: Scaled,
  { min, on }: NonNullable<Scaled["scale"]>,
): RuleProblem[] {
  if (!on)
    return yields
      ? []
      : problem(
          "scale.on",
          "is missing: name the load, or set yields to use all spare capacity up to max",
        );
  const { kind, service, path, each = 1 } = on;
  if (kind === "report") {
    if (service === undefined || path === undefined)
      return problem("scale.on", "a report needs the service that gives it, and a path: set both");
    return service === name && min === 0
      ? problem(
          "scale.min",
          "0 would leave no instance that reports the load: set it to 1, or let another service report",
        )
      : [];
  }
  if (service !== undefined || path !== undefined)
    return problem(
      "scale.on",
      `service and path belong to a report, not to ${kind}: leave them out`,
    );
  return measuredProblems(kind, min, each);
}

function measuredProblems(kind: string | undefined, min: number, each: number): RuleProblem[] {
  if (min === 0)
    return problem(
      "scale.min",
      `0 cannot work with ${kind ?? ""}, because without an instance nothing holds the work that would start one: set it to 1, or scale by a queue's backlog`,
    );
  return kind === "cpu" && each > 1
    ? problem(
        "scale.on.each",
        `${each} is more than all of an instance's cpus: give a part of them, such as 0.7 for 70 %`,
      )
    : [];
}

/** Contradictions to `yields` of a job. */
export function yieldingJobProblems({
  yields,
  mayRepeat,
}: {
  readonly yields?: boolean | undefined;
  readonly mayRepeat?: boolean | undefined;
}): RuleProblem[] {
  return yields && !mayRepeat
    ? problem(
        "yields",
        "needs mayRepeat, because an attempt that is preempted starts again: set mayRepeat, or leave out yields",
      )
    : [];
}
