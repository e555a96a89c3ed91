/** RFC 9457 (application/problem+json), with the fault and the way out. */
export interface Problem {
  /** `about:blank#CODE`. */
  readonly type: string;
  readonly title: string;
  readonly status: number;
  /** The thing, its value, and what to do. */
  readonly detail: string;
  readonly code: ProblemCode;
  /** Path of the faulty field, for example `ports[0].name`. */
  readonly field?: string | undefined;
  /** The rule that the value breaks. */
  readonly rule?: string | undefined;
}

export type ProblemCode =
  | "bad-request"
  | "unauthorized"
  | "forbidden"
  | "too-fast"
  | "not-found"
  | "method-not-allowed"
  | "conflict"
  | "too-large"
  | "no-master"
  | "recovering"
  | "store-unavailable"
  | "deposed"
  | "gone"
  | "engine-unavailable"
  | "unreachable"
  | "internal";
