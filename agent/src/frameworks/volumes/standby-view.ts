import { formatTime, type StandbyView, type VolumeMemberView } from "../../contract/index";
import type { Member, Volume } from "../../model/volume/record";
import type { Registry } from "./registry";
import { intervalOf, type StandbyFacts } from "./standby-facts";
import { exemptionOf, firstOf, groupsOf } from "./standby-plan";
import { readyStandby } from "./takeover";

/** A copy is old when it has missed this many rounds, and a minute more. */
const missedMax = 3;
const graceMs = 60_000;

export function viewStandby(registry: Registry, volume: Volume, number: number): StandbyView {
  const member = volume.states[number];
  const exemption = exemptionOf(volume, number);
  const { standby } = member ?? {};
  if (!member || !standby || exemption !== undefined) {
    const reason = registry.standbyReasons.get(volume.name) ?? "it has got none yet";
    return { ...intervalOf(volume), reason: exemption ?? reason };
  }
  const facts = registry.standbys.get(standby.id) ?? { failures: 0 };
  const interval = intervalOf(volume, facts);
  const ready = readyStandby(registry, member);
  const { id, node } = standby;
  const isAway = !registry.master.isAttached(node);
  return {
    ...interval,
    ...(ready ? { copy: { id, node, atMs: ready.atMs } } : { reason: whyUnready(member, isAway) }),
    failure: standby.held ? heldSentence(volume, id) : facts.failure,
    ...(!isAway && isOld(registry, facts, interval.everyMs) && { isOld: true }),
  };
}

function whyUnready({ standby, formerStandby, copy }: Member, isAway: boolean): string {
  const node = `node ${standby?.node ?? ""}`;
  if (standby?.of !== copy?.id) return "it gets a new one, because its data has moved";
  if (isAway) return `its copy is on ${node}, which is unavailable`;
  if (standby?.complete) return `${node} has not reported yet`;
  return formerStandby
    ? `a new copy is being made on ${node}, and node ${formerStandby.node} keeps the former one until then`
    : `its first copy is being made on ${node}`;
}

function heldSentence({ name }: Volume, id: string): string {
  return `the volume has lost most of its data, so the copy keeps the state before: go back to that by 'covey volumes restore ${name} --copy ${id}', or accept the loss by 'covey volumes rm ${name} --copy ${id}'`;
}

/** Only the time counts in which rounds were possible. A first copy may take long, unless it fails. */
function isOld({ host }: Registry, facts: StandbyFacts, everyMs: number): boolean {
  const { atMs, watchedMs, failure } = facts;
  if (watchedMs === undefined || (atMs ?? failure) === undefined) return false;
  const ageMs = Math.min(host.clock.wallMs() - (atMs ?? 0), host.clock.nowMs() - watchedMs);
  return ageMs > missedMax * everyMs + graceMs;
}

export function viewTakeover(
  registry: Registry,
  { name }: Volume,
  { takeover, old }: Member,
): VolumeMemberView["takeover"] {
  if (!takeover) return undefined;
  const { atMs, stateMs, node: from, copy: id } = takeover;
  const kept = old.find((one) => one.id === id && one.sealed && !one.discard && !one.missing);
  if (!kept || !registry.master.isAttached(from)) return { atMs, stateMs, from };
  const folder = `${registry.roots.get(from) ?? "DATA_DIR.volumes"}/${id}`;
  const place =
    kept.adopted === undefined
      ? kept.form === "image"
        ? `in /mnt/data after 'mount -o ro ${folder}/image /mnt'`
        : `in ${folder}/data`
      : `in the Docker volume '${kept.adopted}'`;
  const newerData = `node ${from} keeps the writes after ${formatTime(stateMs)} in an old copy: read them there ${place}, go back to them by '${wayBack(registry, name, from)}', or delete them by 'covey volumes rm ${name} --copy ${id}'`;
  return { atMs, stateMs, from, newerData };
}

/** A service starts only where all its volumes are, so they go back together. */
function wayBack(registry: Registry, name: string, from: string): string {
  const group = groupsOf(registry).find((all) => all.some((one) => one.name === name));
  const commands = (group ?? [registry.volumes.get(name) ?? []].flat()).flatMap((volume) => {
    const { takeover } = firstOf(volume);
    return takeover?.node === from
      ? `covey volumes restore ${volume.name} --copy ${takeover.copy}`
      : [];
  });
  return commands.join(" && ");
}
