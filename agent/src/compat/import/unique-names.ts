import { hashOf } from "../../model/hash";
import { grouped } from "./grouped";

/** Gives each name once: 'step-1' and 'step1' must stay two, even if both become `step1`. */
export class UniqueNames {
  /** The last number that was tried after each name, so that many equal names cost little. */
  private readonly taken: Map<string, number>;

  constructor(
    private readonly separator: string,
    reserved: readonly string[] = [],
  ) {
    this.taken = new Map(reserved.map((name) => [name, 1]));
  }

  take(plain: string): string {
    let name = plain;
    let count = this.taken.get(plain) ?? 1;
    while (this.taken.has(name)) name = `${plain}${this.separator}${++count}`;
    this.taken.set(name, 1).set(plain, count);
    return name;
  }
}

/** A thing that needs a name in the cluster. */
export interface Claim {
  /** Tells the thing from all others, and is the same in each import. */
  readonly id: string;
  readonly plain: string;
  /** Begins its name if `plain` is ambiguous. Default: `plain`. */
  readonly fuller?: string;
  /** It keeps `plain` against things without this right. A thing with data must not have it. */
  readonly hasRight?: boolean;
}

const hashLength = 4;

/**
 * Returns the names by id. If several things want one name, each gets a hash of its id. With a number
 * or with the plain name for the first, a later import could give one thing the data of another.
 */
export function stableNames(
  claims: readonly Claim[],
  longest: number,
  names = new UniqueNames("-"),
): Map<string, string> {
  const rivals = grouped(claims, ({ plain }) => [plain]);
  const entitled = grouped(claims, ({ plain, hasRight }) => (hasRight ? [plain] : []));
  const keepsPlain = (one: Claim): boolean =>
    (one.hasRight ? entitled : rivals).get(one.plain)?.length === 1;
  const hashed = ({ id, plain, fuller = plain }: Claim): string => {
    const hash = hashOf(id).toString(36).padStart(hashLength, "0").slice(-hashLength);
    return `${fuller.slice(0, longest - hashLength - 1).replace(/-$/, "")}-${hash}`;
  };
  const sorted = claims.toSorted(
    (a, b) => Number(keepsPlain(b)) - Number(keepsPlain(a)) || (a.id < b.id ? -1 : 1),
  );
  // The one rival of an entitled thing gets the number 2, whatever the order.
  const isPair = ({ plain }: Claim): boolean =>
    entitled.get(plain)?.length === 1 && rivals.get(plain)?.length === 2;
  const wanted = (one: Claim): string => (keepsPlain(one) || isPair(one) ? one.plain : hashed(one));
  return new Map(sorted.map((one) => [one.id, names.take(wanted(one))]));
}

/** The remark for a volume that does not get its plain name. */
export function renamedRemark(plain: string): string {
  return `several volumes would be named '${plain}', so none is. If an earlier import gave this one another name, set renamedFrom to that name, or it starts empty`;
}
