import * as z from "zod";

/** `PUT /v1/owners/KIND/NAME`: the stack that has created a thing. */
export const ownerSchema = z.strictObject({
  /** Differs between any two states of Terraform. */
  id: z.string().min(1).max(64),
  /** For people. Two stacks may have the same name. */
  stack: z.string().min(1).max(255),
});
export type Owner = z.output<typeof ownerSchema>;

/** A load balancer is a service. `notify` and `backup` have their kind as their name. */
export type OwnedKind =
  "service" | "job" | "volume" | "image" | "role" | "framework" | "notify" | "backup";

/** By `KIND/NAME`. */
export type OwnersView = Readonly<Record<string, Owner>>;
