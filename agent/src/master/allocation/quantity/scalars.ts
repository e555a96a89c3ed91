/**
 * Scalar resources as a dense vector of thousandths. Mesos keeps three decimals
 * (src/common/values.cpp), and integers add up without rounding errors. Exact up to 2^53
 * thousandths.
 */
export type Scalars = number[];

export const scalarKinds = ["cpus", "memMiB", "diskMiB", "gpus"] as const;
export type ScalarKind = (typeof scalarKinds)[number];
export const kinds = scalarKinds.length;

/** In units (cpus, MiB). A missing kind is zero. */
export type ScalarUnits = Readonly<Partial<Record<ScalarKind, number>>>;

/**
 * A plain array takes a quarter of the memory and creation time of a typed one. It begins with
 * fractions so that V8 stores unboxed doubles from the start.
 */
export function zeroScalars(): Scalars {
  const scalars = [0.5, 0.5, 0.5, 0.5];
  for (let k = 0; k < kinds; k++) scalars[k] = 0;
  return scalars;
}

export function copyScalars(from: Scalars, to: Scalars): void {
  for (let k = 0; k < kinds; k++) to[k] = at(from, k);
}

/** `otherwise`: the value of a missing kind, in units. */
export function scalarsOf(units: ScalarUnits, otherwise = 0): Scalars {
  const scalars = zeroScalars();
  scalarKinds.forEach((kind, k) => {
    scalars[k] = Math.round((units[kind] ?? otherwise) * 1000);
  });
  return scalars;
}

export function unitsOf(scalars: Scalars): Record<ScalarKind, number> {
  return {
    cpus: at(scalars, 0) / 1000,
    memMiB: at(scalars, 1) / 1000,
    diskMiB: at(scalars, 2) / 1000,
    gpus: at(scalars, 3) / 1000,
  };
}

/** Reads an index that is known to be in range, which the compiler cannot know. */
export function at(scalars: Scalars, k: number): number {
  return scalars[k] as number;
}

/** `into` += `times` * `what`, in place. */
export function addScaled(into: Scalars, what: Scalars, times: 1 | -1): void {
  for (let k = 0; k < kinds; k++) into[k] = at(into, k) + times * at(what, k);
}

export function isZero(scalars: Scalars): boolean {
  for (let k = 0; k < kinds; k++) if (scalars[k] !== 0) return false;
  return true;
}

/** Whether `have` has at least as much of each kind as `need`. */
export function covers(have: Scalars, need: Scalars): boolean {
  for (let k = 0; k < kinds; k++) if (at(have, k) < at(need, k)) return false;
  return true;
}
