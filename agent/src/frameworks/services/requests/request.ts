import type { CrashLoop } from "../versions/crash-records";
import type { PlanRequest } from "../reconcile/plan";
import type { ServiceVerdict } from "../versions/verdict";

/** The scheduler asks for all work outside the kernel by a request. `services.ts` carries the requests out. */
export type Request =
  | PlanRequest
  /** Store a good version, promote a canary, or roll a bad version back. */
  | { readonly kind: "verdict"; readonly judged: ServiceVerdict }
  /** Store that the service crashes again and again, so that the next master knows it. */
  | { readonly kind: "crash-loop"; readonly loop: CrashLoop };
