/** Copies that their node does not have any more. They reserve no disk, and nothing deletes them unasked. */
import { advanced, type Copy, type Member, withoutCopy } from "../../model/volume/record";
import { tolerate } from "../kit/unexpected";
import type { Pass, Step } from "./pass";
import { isWanted, renewed } from "./replacement";
import { hasData } from "./rules";
import { findOn } from "./search";
import { completeStandby } from "./takeover";

/** No order concerns a sealed old copy, so its node is asked for it this often. */
const oldEveryMs = 20_000;

/** Stores which of the member's copies are missing on their nodes, and which are back. */
export const inspect: Step = async (pass) => {
  const { member } = pass;
  const { copy } = member;
  const isSuspect = copy?.missing !== undefined || !(pass.report ?? pass.isWorking);
  const current = copy && isSuspect ? await inspected(pass, copy) : copy;
  return current === copy ? inspectOld(pass) : { ...member, copy: current };
};

async function inspectOld(pass: Pass): Promise<Member | undefined> {
  const { member, memory, registry } = pass;
  const { old } = member;
  const nowMs = registry.host.clock.nowMs();
  if (nowMs < (memory.inspectedMs ?? -Infinity) + oldEveryMs) return undefined;
  for (const [index, one] of old.entries()) {
    const next = one.discard ? one : await inspected(pass, one);
    // Data that is back may never have been sealed.
    if (next !== one) return { ...member, old: old.with(index, { ...next, sealed: undefined }) };
  }
  memory.inspectedMs = nowMs;
  return undefined;
}

/** Returns the same object if nothing has changed, or nothing is known. */
async function inspected<C extends Copy>(pass: Pass, copy: C): Promise<C> {
  if (!copy.mark || copy.storage !== undefined || !pass.isThere(copy)) return copy;
  const found = await findOn(pass.registry, copy.node, pass.volume).catch(
    tolerate(pass.registry.host, "looking for a copy"),
  );
  if (!found) return copy;
  const exists = found.copies.some(({ id, mark }) => id === copy.id && mark === copy.mark);
  const cause = found.hidden?.includes(copy.id) === false ? "erased" : "hidden";
  const missing = exists ? undefined : cause;
  return missing === copy.missing ? copy : { ...copy, missing };
}

/** Lets a member of a reinstalled node start empty. */
export const refill: Step = (pass) => {
  const { member, volume } = pass;
  const { copy, fresh } = member;
  if (fresh && copy?.missing) return withoutCopy(member);
  const isErased = copy?.missing === "erased" && pass.isThere(copy);
  const isOverdue = pass.hasLasted("erased", isErased, volume.replaceAfterMs);
  if (!isErased || !isWanted(pass)) return withoutErased(member);
  return mayStartEmpty(pass, isOverdue) ? renewed(member) : undefined;
};

/**
 * Members may hold different data, so at first all others must be healthy. After `replaceAfter` a
 * majority is enough, as for a node that is unavailable.
 */
function mayStartEmpty({ registry, volume, number }: Pass, isOverdue: boolean): boolean {
  const others = volume.states.slice(0, volume.members).toSpliced(number, 1);
  const areAllHealthy = others.length > 0 && others.every((one) => registry.isServed(one));
  return areAllHealthy || (isOverdue && registry.canSpare(volume, number));
}

/** Only the record goes, and the node gets no order. If the data does come back, the finder lists it. */
function withoutErased(member: Member): Member | undefined {
  const old = member.old.filter(({ missing, sealed }) => missing !== "erased" || !sealed);
  const isRefilled = hasData(member) && !member.copy?.missing;
  return isRefilled && old.length < member.old.length ? advanced(member, { old }) : undefined;
}

/** Says that the member's data is missing, and the ways out. undefined: it is not missing. */
export function explainMissing({
  volume: { name, members, backup },
  number,
  member,
}: Pick<Pass, "volume" | "number" | "member">): string | undefined {
  const { copy } = member;
  if (!copy?.missing) return undefined;
  const isErased = copy.missing === "erased";
  const replace = `'covey volumes replace ${name}${members > 1 ? ` --member ${number}` : ""}'`;
  const ways = [
    ...(isErased ? [] : ["mount the disk that holds it"]),
    ...(isErased && members > 1 ? ["wait until the other members are healthy"] : []),
    ...[completeStandby(member) ?? []]
      .flat()
      .map(({ id }) => `use its standby copy by 'covey volumes restore ${name} --copy ${id}'`),
    ...(backup ? [`restore the volume by 'covey volumes restore ${name} --backup latest'`] : []),
    `let it start empty by ${replace}`,
  ];
  const why = isErased ? ", which was reinstalled" : "";
  return `its data (copy ${copy.id}) is missing on node ${copy.node}${why}: ${ways.join(", or ")}`;
}
