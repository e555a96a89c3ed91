import type { Path } from "../../plugin";

/** The result of a check that needs several resources of a plan. */
export interface Finding {
  readonly refuses: boolean;
  readonly summary: string;
  readonly detail: string;
  /** The attribute of the resource that was planned last. */
  readonly path?: Path;
}

export function warning(summary: string, detail: string): Finding {
  return { refuses: false, summary, detail };
}

export function refusal(summary: string, detail: string): Finding {
  return { refuses: true, summary, detail };
}
