import { timeouts } from "../plugin";

export const nodeTimeouts = timeouts({ create: "2m", update: "2m", delete: "2m" });
/** A minute more than the cluster gives a start, so that a deploy sees the rollback and its reason. */
export const serviceTimeouts = timeouts({ create: "6m", update: "6m", delete: "5m" });

export const imageTimeouts = timeouts({ create: "2h", update: "2h" });

export const jobTimeouts = timeouts({ delete: "5m" });

export type Operation = keyof typeof nodeTimeouts.defaults;
