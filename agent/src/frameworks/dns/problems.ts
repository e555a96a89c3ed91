import type { RaisedProblem } from "../../contract/index";
import type { ZoneKeeper } from "./zone-keeper";

export interface DeadAddress {
  readonly balancer: string;
  readonly node: string;
  readonly address: string;
  readonly domain: string;
}

/** One sentence with the way out. undefined: the records are as they should be. */
export function troubleOf(keeper: ZoneKeeper, bare: readonly string[]): string | undefined {
  const { zone } = keeper.terms;
  if (keeper.failure !== undefined)
    return `it cannot keep its records in the zone ${zone}: ${keeper.failure}`;
  const faults = keeper.faults();
  const [first] = faults;
  if (first) {
    const others = [...faults.keys()].slice(1);
    const more = others.length > 0 ? `. The records of ${some(others)} are not kept either` : "";
    return `it does not keep the records of ${first[0]}, because ${first[1]}${more}`;
  }
  if (bare.length === 0) return undefined;
  return `the records in the zone ${zone} lack ${bare.length > 1 ? "the nodes" : "the node"} ${some(bare)}, because no public address is known: set 'publicAddresses' of each, to [] if it shall get no visitors`;
}

export function deadAddressProblem(name: string, all: readonly DeadAddress[]): RaisedProblem {
  const of = (part: (one: DeadAddress) => string): string => some([...new Set(all.map(part))]);
  const dead = of(({ address, node }) => `${address} (node '${node}')`);
  const message = `DNS still leads ${of(({ domain }) => domain)} to a dead node, so a share of the visitors fails: remove ${dead} from the records. With 'dns', the load balancer does that by itself`;
  return { kind: "service", name, cause: "dead-address", severity: "error", message };
}

function some(names: readonly string[]): string {
  const [shown, more] = [names.slice(0, 3).join(", "), names.length - 3];
  return more > 0 ? `${shown} and ${more} more` : shown;
}
