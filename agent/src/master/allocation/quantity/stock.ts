import type { ItemSet } from "../../../model/sharing/item-set";
import { coversSets, noSets, subtractSets, uniteSets } from "../../../model/sharing/item-set";
import type { PortRange, Resources } from "../../../model/sharing/resources";
import {
  addResources,
  coversResources,
  noResources,
  subtractResources,
} from "../../../model/sharing/resources";
import type { Portion, Reservation, Volume } from "../../../model/sharing/portion";
import { reservedRole, stackKey } from "../../../model/sharing/portion";
import type { Scalars } from "./scalars";
import { addScaled, covers, isZero, scalarsOf, unitsOf, zeroScalars } from "./scalars";

const noPorts: readonly PortRange[] = [];

/**
 * A portion in the allocator's form. `scalars` is changed in place and belongs to this stock alone.
 * `ports` and `sets` are replaced, never changed, so stocks may share them.
 */
export interface Stock {
  readonly key: string;
  readonly reservations: readonly Reservation[];
  readonly volume: Volume | undefined;
  /** See `reservedRole`. */
  readonly role: string | undefined;
  readonly scalars: Scalars;
  ports: readonly PortRange[];
  sets: readonly ItemSet[];
}

export function stockOf(part: Portion): Stock {
  return {
    key: stackKey(part),
    reservations: part.reservations,
    volume: part.volume,
    role: reservedRole(part),
    scalars: scalarsOf(part),
    ports: part.ports.length > 0 ? part.ports : noPorts,
    sets: part.sets.length > 0 ? part.sets : noSets,
  };
}

/** An empty stock with the same reservations. */
export function emptyLike(stock: Stock): Stock {
  // Copied field by field: this runs for every grant, and a spread costs more than everything else
  // here.
  return {
    key: stock.key,
    reservations: stock.reservations,
    volume: stock.volume,
    role: stock.role,
    scalars: zeroScalars(),
    ports: noPorts,
    sets: noSets,
  };
}

export function portionOf(stock: Stock): Portion {
  const { cpus, memMiB, diskMiB, gpus } = unitsOf(stock.scalars);
  return {
    reservations: stock.reservations,
    volume: stock.volume,
    cpus,
    memMiB,
    diskMiB,
    gpus,
    ports: stock.ports,
    sets: stock.sets,
  };
}

export function isEmpty(stock: Stock): boolean {
  return stock.ports === noPorts && stock.sets === noSets && isZero(stock.scalars);
}

export function addStock(into: Stock, what: Stock): void {
  addScaled(into.scalars, what.scalars, 1);
  if (what.ports !== noPorts)
    into.ports =
      into.ports === noPorts
        ? what.ports
        : addResources(portsOnly(into.ports), portsOnly(what.ports)).ports;
  if (what.sets !== noSets) into.sets = uniteSets(into.sets, what.sets);
}

/** The caller must have checked `coversStock`. */
export function subtractStock(from: Stock, what: Stock): void {
  addScaled(from.scalars, what.scalars, -1);
  subtractItems(from, what);
}

/** Subtracts ports and item sets only. Items that are not there are ignored. */
export function subtractItems(from: Stock, what: Stock): void {
  if (what.ports !== noPorts) {
    const rest = subtractResources(portsOnly(from.ports), portsOnly(what.ports)).ports;
    from.ports = rest.length > 0 ? rest : noPorts;
  }
  if (what.sets !== noSets) from.sets = subtractSets(from.sets, what.sets);
}

/** Whether `have` contains the scalars, ports and item sets of `need`. Reservations are ignored. */
export function coversStock(have: Stock, need: Stock): boolean {
  return covers(have.scalars, need.scalars) && coversItems(have, need);
}

/** Compares ports and item sets only. */
export function coversItems(
  have: Pick<Stock, "ports" | "sets">,
  need: Pick<Stock, "ports" | "sets">,
): boolean {
  if (need.ports !== noPorts && need.ports !== have.ports)
    if (!coversResources(portsOnly(have.ports), portsOnly(need.ports))) return false;
  if (need.sets === noSets || need.sets === have.sets) return true;
  return coversSets(have.sets, need.sets);
}

/** Moves all ports and item sets. The caller moves the scalars. */
export function takeItems(from: Stock, into: Stock): void {
  into.ports = from.ports;
  into.sets = from.sets;
  from.ports = noPorts;
  from.sets = noSets;
}

export function findStock(stocks: readonly Stock[], key: string): Stock | undefined {
  for (const stock of stocks) if (stock.key === key) return stock;
  return undefined;
}

/**
 * Adds `what` to the stock with the same reservations, or as a new one. `what` itself is not kept.
 */
export function addToStocks(stocks: Stock[], what: Stock): void {
  let own = findStock(stocks, what.key);
  if (!own) stocks.push((own = emptyLike(what)));
  addStock(own, what);
}

function portsOnly(ports: readonly PortRange[]): Resources {
  return { ...noResources, ports };
}
