/** The orders and writes for a group's standby copies. A step resolves to the time until the next one. */
import type { Member, Volume } from "../../model/volume/record";
import type { StandbyReport } from "../../model/volume/standby";
import { type Registry, withMember } from "./registry";
import { firstOf } from "./standby-plan";
import { withoutStandby } from "./takeover";

export type Group = readonly Volume[];

/** undefined: the node is still working on the round. */
export async function ask(
  registry: Registry,
  group: Group,
  node: string,
  atMs?: number,
): Promise<StandbyReport | undefined> {
  const copies = group.map(firstOf).map(({ standby, copy, epoch }) => ({
    copy: standby?.id ?? "",
    mark: standby?.mark ?? "",
    epoch,
    source: { node: copy?.node ?? "", copy: copy?.id ?? "", mark: copy?.mark ?? "" },
  }));
  const answer = await registry.order(node, { kind: "standby", copies, atMs });
  return answer.kind === "standby" ? answer : undefined;
}

export function drop(registry: Registry, group: Group, mayKeep = true): Promise<number> {
  return store(registry, group, (member) => withoutStandby(registry, member, mayKeep));
}

/** Only if the records are still as the step saw them. Otherwise the next step decides again. */
export async function store(
  registry: Registry,
  group: Group,
  change: (member: Member, volume: Volume) => Member,
): Promise<number> {
  await registry.update(() =>
    isCurrent(registry, group)
      ? group.map((one) => withMember(one, 0, change(firstOf(one), one)))
      : [],
  );
  return 0;
}

export function isCurrent({ volumes }: Registry, group: Group): boolean {
  return group.every((one) => volumes.get(one.name) === one);
}
