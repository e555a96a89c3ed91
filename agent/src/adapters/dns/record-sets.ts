import { grouped } from "../../model/groups";
import { canonicalAddress } from "../../model/node/public-addresses";
import { type RecordSet, type SetChange, ZoneError, zoneRecordsMost } from "../../ports/dns-zone";

export interface SingleRecord extends Omit<RecordSet, "values"> {
  readonly value: string;
}

const withValues = ["A", "AAAA", "TXT"];

export function keyOf({ name, type }: Pick<RecordSet, "name" | "type">): string {
  return `${name} ${type}`;
}

export function setsOf(records: readonly SingleRecord[]): RecordSet[] {
  return [...grouped(records, keyOf).values()].flatMap((all) => {
    const [first] = all;
    if (!first) return [];
    const { name, type, ttlSeconds } = first;
    const values = withValues.includes(type) ? all.map(({ value }) => canonicalAddress(value)) : [];
    return { name, type, ttlSeconds, values };
  });
}

/** The values that a change removes, keeps and adds. */
export function differenceOf({
  before,
  after,
}: SetChange): Record<"removed" | "kept" | "added", string[]> {
  const [old, next] = [new Set(before?.values), new Set(after?.values)];
  return {
    removed: [...old.difference(next)],
    kept: [...old.intersection(next)],
    added: [...next.difference(old)],
  };
}

export function refuseLarger(records: number): void {
  if (records > zoneRecordsMost)
    throw new ZoneError(
      `the zone has more than ${zoneRecordsMost} records: delegate the cluster's domains to a zone of their own`,
    );
}
