import type { Electorate } from "./mesh/electorate";
import type { AdmittedNode, GoneNode, Revocation } from "./node/node-info";
import type { NodeReserved } from "./sharing/reservations";
import type { KnownFramework } from "./sharing/framework";
import type { KeptKill } from "./task/kept-kill";
import type { KeyRing } from "./mesh/key-ring";
import type { Maintenance } from "./node/maintenance";
import type { Principal } from "./principal";
import type { RoleTerms } from "./sharing/role";
import type { ServiceSpec } from "./service";
import type { DesiredChange } from "./desired-change";
import { writtenBy } from "./stored/places";

export type { DesiredChange } from "./desired-change";

/**
 * A stored value that this version cannot read, because a newer version wrote it or it is damaged.
 */
export interface UnreadValue {
  readonly why: string;
  /** As stored. */
  readonly text: string;
}

/**
 * Everything durable as one value, small enough to be read whole and kept on every voter's disk.
 */
export interface DesiredState {
  /** The term that last claimed the store. */
  readonly term: number;
  readonly nodes: Readonly<Record<string, AdmittedNode>>;
  /**
   * The nodes that operators declared gone most recently, by name. A node is removed when it
   * returns without tasks.
   */
  readonly gone?: Readonly<Record<string, GoneNode>> | undefined;
  /** By the name of the node. */
  readonly revoked?: Readonly<Record<string, Revocation>> | undefined;
  readonly services: Readonly<Record<string, ServiceSpec>>;
  /** External frameworks by id, for as long as they may return. */
  readonly frameworks?: Readonly<Record<string, KnownFramework>> | undefined;
  /** Roles that an operator has configured, by name. */
  readonly roles?: Readonly<Record<string, RoleTerms>> | undefined;
  /** Reservations made by operations, by node. */
  readonly reserved?: Readonly<Record<string, NodeReserved>> | undefined;
  /** Kills by external frameworks whose tasks have not ended, by page. */
  readonly kills?: Readonly<Record<string, readonly KeptKill[]>> | undefined;
  readonly maintenance?: Maintenance | undefined;
  /** Principals besides the holders of the cluster's token, by name. */
  readonly principals?: Readonly<Record<string, Principal>> | undefined;
  /** Items of built-in frameworks, by `FRAMEWORK/NAME`. Each framework reads its own. */
  readonly items?: Readonly<Record<string, unknown>> | undefined;
  /** The voters that the operator wants. undefined: those that the configuration declares. */
  readonly wantedVoters?: readonly string[] | undefined;
  /**
   * The last electorate that was committed for `wantedVoters`. Only a record: the voters' disks
   * decide.
   */
  readonly electorate?: Electorate | undefined;
  /** The mesh's keys after a rotation. undefined: those of the configuration. */
  readonly keyRing?: KeyRing | undefined;
  /**
   * Unreadable values by their place in the store (`services/web`). The fields above keep the last
   * readable version, if there was one. Nothing that belongs to such a value is changed, and
   * neither is the value, until a person replaces or deletes it.
   */
  readonly unread?: Readonly<Record<string, UnreadValue>> | undefined;
}

export const emptyDesiredState: DesiredState = {
  term: 0,
  nodes: {},
  services: {},
};

type Change<K extends DesiredChange["kind"]> = Extract<DesiredChange, { readonly kind: K }>;

const appliers: {
  readonly [K in DesiredChange["kind"]]: (state: DesiredState, change: Change<K>) => DesiredState;
} = {
  "put-service": (state, { spec }) => ({
    ...state,
    services: { ...state.services, [spec.name]: spec },
  }),
  "delete-service": (state, { name }) => ({ ...state, services: without(state.services, name) }),
  "put-node": (state, { node }) => ({ ...state, nodes: { ...state.nodes, [node.name]: node } }),
  "delete-node": (state, { name }) => ({ ...state, nodes: without(state.nodes, name) }),
  "put-gone": (state, { node }) => ({ ...state, gone: { ...state.gone, [node.name]: node } }),
  "delete-gone": (state, { name }) => ({ ...state, gone: without(state.gone, name) }),
  "put-revoked": (state, { name, atMs }) => ({
    ...state,
    revoked: withOrWithout(state.revoked, name, atMs === undefined ? undefined : { name, atMs }),
  }),
  "put-framework": (state, { framework }) => ({
    ...state,
    frameworks: { ...state.frameworks, [framework.id]: framework },
  }),
  "delete-framework": (state, { id }) => ({ ...state, frameworks: without(state.frameworks, id) }),
  "put-role": (state, { role }) => ({ ...state, roles: { ...state.roles, [role.name]: role } }),
  "delete-role": (state, { name }) => ({ ...state, roles: without(state.roles, name) }),
  "put-reserved": (state, { node, reserved }) => ({
    ...state,
    reserved: withOrWithout(state.reserved, node, reserved),
  }),
  "put-kills": (state, { page, kills }) => ({
    ...state,
    kills: withOrWithout(state.kills, page, kills.length === 0 ? undefined : kills),
  }),
  "put-principal": (state, { principal }) => ({
    ...state,
    principals: { ...state.principals, [principal.name]: principal },
  }),
  "delete-principal": (state, { name }) => ({
    ...state,
    principals: without(state.principals, name),
  }),
  "put-item": (state, { framework, name, item }) => ({
    ...state,
    items: withOrWithout(state.items, `${framework}/${name}`, item),
  }),
  "put-maintenance": (state, { maintenance }) => ({ ...state, maintenance }),
  "want-voters": (state, { voters }) => ({ ...state, wantedVoters: voters }),
  "put-electorate": (state, { electorate }) => ({ ...state, electorate }),
  "put-key-ring": (state, { keyRing }) => ({ ...state, keyRing }),
};

export function applyChange(state: DesiredState, change: DesiredChange): DesiredState {
  // The compiler does not see that the applier's kind matches the change.
  const apply = appliers[change.kind] as (
    state: DesiredState,
    change: DesiredChange,
  ) => DesiredState;
  const changed = apply(state, change);
  const { place } = writtenBy(change);
  return state.unread?.[place]
    ? { ...changed, unread: withOrWithout(state.unread, place, undefined) }
    : changed;
}

function withOrWithout<T>(
  all: Readonly<Record<string, T>> | undefined,
  name: string,
  value: T | undefined,
): Record<string, T> {
  return value === undefined ? without(all, name) : { ...all, [name]: value };
}

function without<T>(all: Readonly<Record<string, T>> = {}, name: string): Record<string, T> {
  const { [name]: _, ...others } = all;
  return others;
}
