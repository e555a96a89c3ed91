import { below } from "../../../model/backup/contents";
import type { ServiceSpec } from "../../../model/service";
import { places } from "../../../model/stored/places";
import type { Steps } from "../../../ports/slices";
import { changedFields, historyRecord } from "../../services/versions/history";
import { asWritten, sameSpec, specVersion } from "../../services/versions/version";
import { type Draft, pairs } from "./draft";

export function* planServices(draft: Draft): Steps {
  const { saved, live } = draft.facts;
  for (const [name, wanted, present] of pairs(saved.state.services, live.state.services)) {
    yield;
    if (draft.isUnread(places.service(name))) continue;
    if (!wanted) remove(draft, name);
    else if (draft.keepsForRename("service", wanted)) continue;
    else if (!present) add(draft, wanted);
    else if (!sameSpec(asWritten(wanted), asWritten(present))) change(draft, wanted, present);
  }
  const named = (action: string): Set<string | undefined> =>
    new Set(
      draft.listed
        .filter((one) => one.kind === "service" && one.action === action)
        .map(({ name }) => name),
    );
  const [added, removed] = [named("add"), named("remove")];
  draft.addRecords((key) => added.has(ownerOf(key)));
  for (const key of live.records.keys()) if (removed.has(ownerOf(key))) draft.records.push([key]);
}

function ownerOf(key: string): string | undefined {
  return /^services\/(?:history|good|back|promoted|abandoned)\/([^/]+)/.exec(key)?.[1];
}

function remove(draft: Draft, name: string): void {
  draft.list("remove", "service", name, "its instances are killed");
  draft.changes.push({ kind: "delete-service", name });
  if (draft.facts.live.state.services[name]?.consulToken) draft.revoked.push(name);
}

function add(draft: Draft, spec: ServiceSpec): void {
  draft.list("add", "service", spec.name, "its instances start");
  draft.changes.push({ kind: "put-service", spec });
  if (spec.consulToken) addKeys(draft, spec);
}

/** Old keys could name a leader whose data is behind, so they stay out where newer keys or data exist. */
function addKeys({ facts, keys }: Draft, { name, volumes = [] }: ServiceSpec): void {
  const { saved, live } = facts;
  const hasNewerKeys = below(live.keys, `${name}/`).some(
    ([key, text]) => saved.keys.get(key) !== text,
  );
  if (
    hasNewerKeys ||
    volumes.some(({ volume }) => facts.volumes.get(volume)?.source !== "repository")
  )
    return;
  for (const [key, text] of below(saved.keys, `${name}/`))
    if (!live.keys.has(key)) keys.set(key, text);
}

/** It is an ordinary update: the history notes it, and the last good version comes back if it fails. */
function change(draft: Draft, after: ServiceSpec, before: ServiceSpec): void {
  const { name, beforeUpdate } = after;
  const step = beforeUpdate === undefined ? "" : `, after a run of job '${beforeUpdate}'`;
  const update =
    specVersion(after) === specVersion(before) ? "" : `; its instances are replaced${step}`;
  draft.list("change", "service", name, changedFields(before, after).join(", ") + update);
  draft.changes.push({ kind: "put-service", spec: after });
  const [key, text] = historyRecord(
    { before, after, note: "restored from a backup" },
    draft.facts.wallMs,
  );
  draft.records.push([`services/${key}`, text]);
}
