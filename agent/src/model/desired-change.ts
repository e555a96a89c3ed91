import type { Electorate } from "./mesh/electorate";
import type { KnownFramework } from "./sharing/framework";
import type { KeptKill } from "./task/kept-kill";
import type { KeyRing } from "./mesh/key-ring";
import type { Maintenance } from "./node/maintenance";
import type { AdmittedNode, GoneNode } from "./node/node-info";
import type { NodeReserved } from "./sharing/reservations";
import type { Principal } from "./principal";
import type { RoleTerms } from "./sharing/role";
import type { ServiceSpec } from "./service";

export type DesiredChange =
  | { readonly kind: "put-service"; readonly spec: ServiceSpec }
  | { readonly kind: "delete-service"; readonly name: string }
  | { readonly kind: "put-node"; readonly node: AdmittedNode }
  | { readonly kind: "delete-node"; readonly name: string }
  | { readonly kind: "put-gone"; readonly node: GoneNode }
  | { readonly kind: "delete-gone"; readonly name: string }
  /** undefined: no certificate of this name is revoked. */
  | { readonly kind: "put-revoked"; readonly name: string; readonly atMs: number | undefined }
  | { readonly kind: "put-framework"; readonly framework: KnownFramework }
  | { readonly kind: "delete-framework"; readonly id: string }
  | { readonly kind: "put-role"; readonly role: RoleTerms }
  | { readonly kind: "delete-role"; readonly name: string }
  /** undefined: the node has no reservations. */
  | {
      readonly kind: "put-reserved";
      readonly node: string;
      readonly reserved: NodeReserved | undefined;
    }
  /** Replaces the kills on a page. An empty list deletes the page. */
  | { readonly kind: "put-kills"; readonly page: string; readonly kills: readonly KeptKill[] }
  | { readonly kind: "put-principal"; readonly principal: Principal }
  | { readonly kind: "delete-principal"; readonly name: string }
  /** One item of a built-in framework, by name. undefined deletes it. */
  | {
      readonly kind: "put-item";
      readonly framework: string;
      readonly name: string;
      readonly item: unknown;
    }
  | { readonly kind: "put-maintenance"; readonly maintenance: Maintenance }
  | { readonly kind: "want-voters"; readonly voters: readonly string[] }
  | { readonly kind: "put-electorate"; readonly electorate: Electorate }
  | { readonly kind: "put-key-ring"; readonly keyRing: KeyRing };
