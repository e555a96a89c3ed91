import { grouped } from "../../model/groups";
import type { Offer } from "../../model/sharing/offer";
import type { Portion, Reservation, Volume } from "../../model/sharing/portion";
import { joinPortions, portion } from "../../model/sharing/portion";
import { normalisePorts, thousandths } from "../../model/sharing/resources";
import type { Resource } from "./messages";
import { TaskRefused } from "./refusal";
import { itemsOf, refuseItemTwice, refuseOtherKinds } from "./resource-kinds";

/**
 * Each resource as one portion; portions with equal reservations can be added. Throws TaskRefused.
 */
export function portionsOf(resources: readonly Resource[]): Portion[] {
  const portions = resources.map((resource) =>
    portion({
      reservations: reservationsOf(resource),
      volume: volumeOf(resource),
      ...amountOf(resource),
    }),
  );
  refuseItemTwice(resources);
  return portions;
}

/**
 * In the form of an offer to `role`. With `refined` the framework has the capability
 * RESERVATION_REFINEMENT. Others get a reservation in the older fields, which have room for only
 * one (Mesos' docs/reservation.md).
 */
export function toMesosResources(
  portions: readonly Portion[],
  { role, refined }: { readonly role: string; readonly refined: boolean },
): Resource[] {
  return portions.flatMap((one) => {
    if (!refined && one.reservations.length > 1) return [];
    const common = {
      ...(refined && one.reservations.length > 0
        ? { reservations: one.reservations.map(toMesosReservation) }
        : plainReservation(one.reservations[0])),
      ...(one.volume && { disk: toMesosDisk(one.volume) }),
      allocation_info: { role },
    };
    return amountsOf(one).map((amount) => ({ ...amount, ...common }));
  });
}

type Amount = Pick<Resource, "name" | "type" | "scalar" | "ranges" | "set">;

function amountsOf({ cpus, memMiB, diskMiB, gpus, ports, sets }: Portion): Amount[] {
  const scalars = [
    ["cpus", cpus],
    ["mem", memMiB],
    ["disk", diskMiB],
    ["gpus", gpus],
  ] as const;
  const range = ports.map(({ begin, end }) => ({ begin, end }));
  return [
    ...scalars.flatMap(([name, value]) =>
      value === 0 ? [] : [{ name, type: "SCALAR" as const, scalar: { value } }],
    ),
    ...(range.length === 0 ? [] : [{ name: "ports", type: "RANGES" as const, ranges: { range } }]),
    ...sets.map(({ name, items }) => ({ name, type: "SET" as const, set: { item: items } })),
  ];
}

const scalarFields = { cpus: "cpus", mem: "memMiB", disk: "diskMiB", gpus: "gpus" } as const;

function amountOf(resource: Resource): Partial<Portion> {
  refuseOtherKinds(resource);
  const { name, type, scalar, ranges } = resource;
  if (type === "SET") return { sets: itemsOf(resource) };
  if (name === "ports") return { ports: normalisePorts(ranges?.range ?? []) };
  const value = scalar?.value ?? Number.NaN;
  if (!Number.isFinite(value) || value < 0)
    throw new TaskRefused(`resource '${name}' must have a value of 0 or more`);
  if (name === "gpus" && !Number.isInteger(value))
    throw new TaskRefused(`resource 'gpus' is ${value}, it must be a whole number`);
  // Three decimals, as everywhere (src/common/values.cpp).
  return { [scalarFields[name as keyof typeof scalarFields]]: thousandths(value) };
}

type MesosReservation = NonNullable<Resource["reservations"]>[number];

function reservationsOf(resource: Resource): readonly Reservation[] {
  const { name, role = "*", reservation, reservations = [] } = resource;
  if (reservations.length > 0) return reservations.map((one) => reservationOf(name, one));
  if (role === "*") return [];
  const type = reservation ? "DYNAMIC" : "STATIC";
  return [reservationOf(name, { ...reservation, type, role })];
}

function reservationOf(
  name: string,
  { type, role, principal, labels }: MesosReservation,
): Reservation {
  if (type !== "STATIC" && type !== "DYNAMIC")
    throw new TaskRefused(
      `resource '${name}': the type of a reservation must be STATIC or DYNAMIC`,
    );
  if (role === undefined)
    throw new TaskRefused(`resource '${name}': a reservation must name its role`);
  const own = (labels?.labels ?? []).map(({ key, value = "" }) => ({ key, value }));
  return {
    kind: type === "STATIC" ? "static" : "dynamic",
    role,
    ...(principal !== undefined && { principal }),
    ...(own.length > 0 && { labels: own }),
  };
}

function volumeOf({ name, disk }: Resource): Volume | undefined {
  if (!disk) return undefined;
  const { persistence, volume, source } = disk;
  if (source)
    throw new TaskRefused(
      `resource '${name}': a node has one disk, so disk.source is not supported`,
    );
  if (!persistence || !volume)
    throw new TaskRefused(
      `resource '${name}': a volume must have disk.persistence and disk.volume`,
    );
  const { id, principal } = persistence;
  return {
    id,
    ...(principal !== undefined && { principal }),
    path: volume.container_path,
    ...(volume.mode === "RO" && { readOnly: true }),
  };
}

function toMesosReservation({ kind, role, principal, labels }: Reservation): MesosReservation {
  return {
    type: kind === "static" ? "STATIC" : "DYNAMIC",
    role,
    ...(principal !== undefined && { principal }),
    ...(labels && { labels: { labels } }),
  };
}

function plainReservation(only: Reservation | undefined): Pick<Resource, "role" | "reservation"> {
  if (!only) return { role: "*" };
  const { role, type, ...reservation } = toMesosReservation(only);
  return type === "STATIC" ? { role: only.role } : { role: role ?? "*", reservation };
}

function toMesosDisk({ id, principal, path, readOnly }: Volume): NonNullable<Resource["disk"]> {
  return {
    persistence: { id, ...(principal !== undefined && { principal }) },
    volume: { container_path: path, mode: readOnly === true ? "RO" : "RW" },
  };
}

/** The sum of these offers' resources, by role. */
export function offeredIn(offers: readonly Offer[]): Resource[] {
  const byRole = grouped(offers, ({ role }) => role);
  return Array.from(byRole, ([role, own]) =>
    toMesosResources(joinPortions(own.flatMap(({ portions }) => portions)), {
      role,
      refined: true,
    }),
  ).flat();
}
