/**
 * Decides who is offered what: pure arithmetic over nodes and frameworks. Knows nothing of tasks,
 * streams or clocks.
 */
export { Allocator } from "./allocator";
export type { Allocation, Grant, Holder } from "./allocator";
export type { Offered } from "./outlook";
export type { InverseOffer } from "./maintenance";
export type { FrameworkTerms } from "./claimant";
export { portion } from "../../model/sharing/portion";
