import { isSameCluster } from "../cluster-client";

/** A resource that a plan destroys or creates. */
export interface Planned {
  readonly type: string;
  /** In messages: `load balancer 'front'`. */
  readonly title: string;
  /** undefined: it is known only in the apply. */
  readonly name: string | undefined;
  readonly model: Readonly<Record<string, unknown>>;
  /** Its address stays and gets another name, so Terraform destroys it before it creates that. */
  readonly isRenamed?: true;
}

export function plannedOf(type: string, model: Planned["model"]): Planned {
  const noun = type.slice("covey_".length).replace("_", " ");
  // A cluster has one `notify` and one `backup`, which have no names.
  const { name: given = noun } = model;
  const name = typeof given === "string" ? given : undefined;
  return { type, name, model, title: `${noun} '${name ?? "(known after apply)"}'` };
}

/** For resources that have a cluster's access key. The key of a new cluster is not known yet. */
export function isInSameCluster({ model: one }: Planned, { model: other }: Planned): boolean {
  const [first, second] = [one["cluster"], other["cluster"]];
  return typeof first === "string" && typeof second === "string" && isSameCluster(first, second);
}
