import type { DesiredChange } from "../desired-change";

/**
 * The keys of the durable state in the store, relative to the cluster's prefix: `services/web`,
 * `keys`. Names of roles are percent-encoded, because they may contain '/'.
 */
export const places = {
  voters: "voters",
  electorate: "electorate",
  keys: "keys",
  maintenance: "maintenance",
  service: (name: string) => `services/${name}`,
  node: (name: string) => `nodes/${name}`,
  gone: (name: string) => `gone/${name}`,
  revoked: (name: string) => `revoked/${name}`,
  framework: (id: string) => `frameworks/${id}`,
  role: (name: string) => `roles/${encodeURIComponent(name)}`,
  reserved: (node: string) => `reserved/${node}`,
  kills: (page: string) => `kills/${page}`,
  principal: (name: string) => `principals/${name}`,
  item: (name: string) => `items/${encodeURIComponent(name)}`,
} as const;

type Change<K extends DesiredChange["kind"]> = Extract<DesiredChange, { readonly kind: K }>;

/** The key that each change writes, and the new value. Without a value the key is deleted. */
const writers: {
  readonly [K in DesiredChange["kind"]]: (change: Change<K>) => readonly [string, unknown?];
} = {
  "put-service": ({ spec }) => [places.service(spec.name), spec],
  "delete-service": ({ name }) => [places.service(name)],
  "put-node": ({ node }) => [places.node(node.name), node],
  "delete-node": ({ name }) => [places.node(name)],
  "put-gone": ({ node }) => [places.gone(node.name), node],
  "delete-gone": ({ name }) => [places.gone(name)],
  "put-revoked": ({ name, atMs }) => [
    places.revoked(name),
    atMs === undefined ? undefined : { name, atMs },
  ],
  "put-framework": ({ framework }) => [places.framework(framework.id), framework],
  "delete-framework": ({ id }) => [places.framework(id)],
  "put-role": ({ role }) => [places.role(role.name), role],
  "delete-role": ({ name }) => [places.role(name)],
  "put-reserved": ({ node, reserved }) => [places.reserved(node), reserved],
  "put-kills": ({ page, kills }) => [places.kills(page), kills.length === 0 ? undefined : kills],
  "put-principal": ({ principal }) => [places.principal(principal.name), principal],
  "delete-principal": ({ name }) => [places.principal(name)],
  "put-item": ({ framework, name, item }) => [places.item(`${framework}/${name}`), item],
  "put-maintenance": ({ maintenance }) => [places.maintenance, maintenance],
  "want-voters": ({ voters }) => [places.voters, { wanted: voters }],
  "put-electorate": ({ electorate }) => [places.electorate, electorate],
  "put-key-ring": ({ keyRing }) => [places.keys, keyRing],
};

/** `value` undefined: the key is deleted. */
export function writtenBy(change: DesiredChange): {
  readonly place: string;
  readonly value: unknown;
} {
  // The compiler does not see that each writer matches its own kind of change.
  const write = writers[change.kind] as (change: DesiredChange) => readonly [string, unknown?];
  const [place, value] = write(change);
  return { place, value };
}
