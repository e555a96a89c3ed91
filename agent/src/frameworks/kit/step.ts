/** Work that must succeed once before something else may begin. */
export interface Step {
  /** The job. */
  readonly name: string;
  /** The workload that waits for it: `service/shop`. */
  readonly of: string;
  /** Each version needs a run that has succeeded. Several workloads may share one. */
  readonly version: string;
  /** The workload's `revision`. Another one may mean other code under the same tag. */
  readonly revision?: string | undefined;
}

export type StepState =
  /** `lostOn`: the run was on these nodes, which are lost, so nobody knows how it is. */
  | { readonly state: "running"; readonly lostOn?: readonly string[] }
  | { readonly state: "succeeded" }
  /** `run` undefined: there is no such job. */
  | { readonly state: "failed"; readonly run: string | undefined; readonly message: string };
