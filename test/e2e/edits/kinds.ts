/** The edits that people make. */
import type { SeededRandom } from "../../../agent/test/fakes/seeded-random";
import type { Repertoire } from "../seeded-run";
import { firstShop, hosts, type Names, type Shop } from "./shop";

export interface Edit {
  readonly shop: Shop;
  /** `interrupted`: Ctrl-C, then another deploy. `with staging`: two stacks deploy at once. */
  readonly deploy?: "interrupted" | "with staging";
}

interface Moment {
  readonly shop: Shop;
  /** The program that was deployed before `shop`. */
  readonly former: Shop;
  readonly random: SeededRandom;
}

type Change = (moment: Moment) => Shop;

const renamed =
  (part: keyof Names): Change =>
  ({ shop, random }) => ({
    ...shop,
    names: { ...shop.names, [part]: `${firstShop.names[part]}-${random.hex(2)}` },
  });

const renamedWithData =
  (part: keyof Shop["renamedFrom"]): Change =>
  (moment) => ({
    ...renamed(part)(moment),
    renamedFrom: { ...moment.shop.renamedFrom, [part]: moment.shop.names[part] },
  });

const renamedWithoutData: Change = (moment) => {
  const { volume: _, ...renamedFrom } = moment.shop.renamedFrom;
  return { ...renamed("volume")(moment), renamedFrom };
};

const otherPort =
  (part: keyof Shop["ports"]): Change =>
  ({ shop }) => ({ ...shop, ports: { ...shop.ports, [part]: shop.ports[part] + 1 } });

/** Goes back and forth between two sizes, with both of which all declared instances fit. */
const resized =
  (part: keyof Shop["memoryMib"], byMib: number): Change =>
  ({ shop }) => {
    const first = firstShop.memoryMib[part];
    const mib = shop.memoryMib[part] === first ? first + byMib : first;
    return { ...shop, memoryMib: { ...shop.memoryMib, [part]: mib } };
  };

const otherCode: Change = ({ shop, random }) => ({ ...shop, code: random.hex(4) });

const moved: Change = ({ shop, random }) => {
  const { scopes, clusterId } = shop.layout;
  const inside = { scopes: [`part-${random.hex(2)}`, ...scopes] };
  const ways = [inside, { scopes: scopes.slice(1) }, { clusterId: `${clusterId}s` }];
  return { ...shop, layout: { ...shop.layout, ...(scopes[0] ? random.pick(ways) : inside) } };
};

const reordered: Change = ({ shop, random }) => ({
  ...shop,
  layout: { ...shop.layout, order: random.integer(1, 1_000_000) },
});

const oneOf =
  (...changes: readonly Change[]): Change =>
  (moment) =>
    moment.random.pick(changes)(moment);

interface Kind extends Pick<Edit, "deploy"> {
  /** How often a whole run has it. */
  readonly times: number;
  readonly change: Change;
}

const kinds: Readonly<Record<string, Kind>> = {
  move: { times: 5, change: moved },
  reorder: { times: 4, change: reordered },
  "rename service": { times: 3, change: renamed("web") },
  "rename link target": { times: 3, change: renamed("orders") },
  "rename service with volume": { times: 1, change: renamed("files") },
  "rename job": { times: 2, change: renamed("job") },
  "rename volume": { times: 2, change: renamedWithData("volume") },
  "rename volume without its data": { times: 1, change: renamedWithoutData },
  "rename load balancer": { times: 2, change: renamed("balancer") },
  "rename image": { times: 2, change: renamed("image") },
  "rename postgres": { times: 1, change: renamedWithData("database") },
  "rename node": { times: 1, change: renamed("h3") },
  "rename node with volumes": { times: 1, change: oneOf(renamed("h1"), renamed("h2")) },
  code: { times: 3, change: otherCode },
  "port of service": { times: 2, change: otherPort("web") },
  "port of link target": { times: 1, change: otherPort("orders") },
  "port of listener": { times: 2, change: otherPort("admin") },
  "size of service": { times: 3, change: oneOf(resized("web", -16), resized("orders", -16)) },
  "size of postgres": { times: 1, change: resized("database", 32) },
  "size of volume": {
    times: 2,
    change: ({ shop }) => ({ ...shop, volumeMib: shop.volumeMib + 16 }),
  },
  "resources of node": { times: 3, change: oneOf(...hosts.map((host) => resized(host, 64))) },
  scale: { times: 4, change: ({ shop }) => ({ ...shop, scales: !shop.scales }) },
  revert: { times: 5, change: ({ former }) => former },
  interrupt: {
    times: 4,
    change: oneOf(otherCode, otherPort("web"), renamed("web"), renamed("orders")),
    deploy: "interrupted",
  },
  "two stacks": { times: 2, change: otherCode, deploy: "with staging" },
};

export const edits: Repertoire = { test: "edits", countVariable: "COVEY_EDITS", kinds };

export function editOf(kind: string, moment: Moment): Edit {
  const { change, deploy } = kinds[kind]!;
  return { shop: change(moment), ...(deploy && { deploy }) };
}
