import type { Electorate } from "../../model/mesh/electorate";
import type { ElectionMessage } from "../../model/mesh/mesh-message";
import type { PersistedVote } from "./persistent-state";

/** An Election's outputs. Its driver carries them out in order. */
export type ElectionEffect =
  /**
   * Must be durable before any later effect of the list is carried out. If that fails, the driver
   * drops the rest of the list and calls `persistFailed` before anything else.
   */
  | { readonly kind: "persist"; readonly vote: PersistedVote }
  | { readonly kind: "send"; readonly to: string; readonly message: ElectionMessage }
  /** This voter is the master of the term until `deposed`. It may act while `mayAct` is true. */
  | { readonly kind: "master"; readonly term: number }
  /** The lease has expired: do nothing as master. `resumed` or `deposed` follows soon. */
  | { readonly kind: "lapsed"; readonly term: number }
  /** The lease is renewed in the same term. */
  | { readonly kind: "resumed"; readonly term: number }
  | { readonly kind: "deposed"; readonly term: number; readonly reason: string }
  | { readonly kind: "follow"; readonly term: number; readonly master: string }
  /** The newest electorate that this voter knows. */
  | { readonly kind: "electorate"; readonly electorate: Electorate };

/** The states of a voter; `Election` explains them. */
export type Role = "observer" | "follower" | "pre-candidate" | "candidate" | "elected" | "master";
