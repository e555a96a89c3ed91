import { whole } from "./definition/field";

/** Fewer servers have no majority after a death, so they make no promise. */
export const leastServers = 3;

export const tooFewServers = `the cluster has fewer than ${leastServers} servers`;

export const survivalFields = {
  servers: whole({
    min: 0,
    max: 1,
    says: "1: the plan refuses a change after which the cluster would not survive the death of any one server. 0: the cluster makes no such promise, and does not warn.",
  }),
} as const;
