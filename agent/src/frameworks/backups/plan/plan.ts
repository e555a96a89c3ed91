/** Compares a backup with the live store. docs/operations/cluster-backup.md states the rules. */
import { below } from "../../../model/backup/contents";
import { readStored } from "../../../model/definition/read";
import type { DesiredChange } from "../../../model/desired-state";
import { jobsRole } from "../../../model/job";
import { accountFields, certificateFields } from "../../../model/stored/certificate-records";
import { places } from "../../../model/stored/places";
import { volumesRole } from "../../../model/volume/volume";
import type { Steps } from "../../../ports/slices";
import { parseRecords } from "../../kit/record-reader";
import { storedVolumes } from "../../kit/volume-places";
import { differing } from "../../services/versions/history";
import type { Returning } from "../../volumes/returning";
import { Draft, type Facts, pairs, type Side } from "./draft";
import { planJobs } from "./jobs";
import { planServices } from "./services";

export function* planRestore(facts: Facts): Steps<Draft> {
  const draft = new Draft(facts);
  yield* planServices(draft);
  yield* planJobs(draft);
  for (const plan of [planVolumes, planImages, planAccess, planCertificates, planSettings]) {
    plan(draft);
    yield;
  }
  // Pages come before the index that names them.
  for (const folder of ["audit/pages/", "audit/index/"]) {
    draft.addRecords((key) => key.startsWith(folder));
    yield;
  }
  for (const place of Object.keys(facts.saved.state.unread ?? {}))
    draft.list("keep", "value", place, "its form in the backup cannot be read");
  return draft;
}

const volumeEffects: Readonly<Record<Returning["source"], (name: string) => string>> = {
  live: () => "it keeps its present data",
  other: (name) =>
    `it has OTHER DATA than at the backup: 'covey volumes backups ${name}' lists the former`,
  renamed: () => "its data has another name by now",
  nodes: () => "it takes the data that the nodes still have",
  repository: () => "it gets its newest backup from its own repository",
  empty: () => "it starts as a new volume",
  lost: (name) =>
    `it has NO DATA and no backup: its tasks wait for its node, or for a restore with '--start-empty ${name}'`,
};

/** No volume is removed, and none that exists gets other data. */
function planVolumes(draft: Draft): void {
  const { volumes, live } = draft.facts;
  const stored = storedVolumes();
  for (const [name, { source, record }] of volumes) {
    draft.list(record ? "add" : "keep", "volume", name, volumeEffects[source](name));
    if (!record) continue;
    const key = `${volumesRole}/${name}`;
    draft.changes.push(stored.put(name, record));
    draft.seen[key] = live.state.items?.[key] ?? null;
  }
  for (const [name, { removed }] of stored.in(live.state).items)
    if (!removed && !volumes.has(name))
      draft.list("keep", "volume", name, "it is not in the backup");
}

function planImages(draft: Draft): void {
  const { saved, live } = draft.facts;
  const names = "images/names/";
  draft.addRecords((key) => key.startsWith("images/") && !key.startsWith(names));
  for (const [key, text] of below(saved.records, names)) {
    if (live.records.get(key) === text) continue;
    draft.list(live.records.has(key) ? "change" : "add", "image", key.slice(names.length));
    draft.records.push([key, text]);
  }
}

interface Replaced<T> {
  readonly kind: "role" | "framework";
  of(side: Side): Readonly<Record<string, T>> | undefined;
  put(value: T): DesiredChange;
  remove(name: string): DesiredChange;
  /** The effect of a removal. */
  readonly removal?: string;
}

function planAccess(draft: Draft): void {
  replace(draft, {
    kind: "role",
    of: ({ state }) => state.roles,
    put: (role) => ({ kind: "put-role", role }),
    remove: (name) => ({ kind: "delete-role", name }),
  });
  planPrincipals(draft);
  replace(draft, {
    kind: "framework",
    of: ({ state }) => state.frameworks,
    put: (framework) => ({ kind: "put-framework", framework }),
    remove: (id) => ({ kind: "delete-framework", id }),
    removal: "its tasks are killed",
  });
}

function replace<T extends object>(draft: Draft, terms: Replaced<T>): void {
  const { kind } = terms;
  for (const [name, wanted, present] of pairs(
    terms.of(draft.facts.saved),
    terms.of(draft.facts.live),
  )) {
    if (draft.isUnread(places[kind](name))) continue;
    if (!wanted) {
      draft.list("remove", kind, name, terms.removal);
      draft.changes.push(terms.remove(name));
      continue;
    }
    const fields = differing(wanted, present ?? wanted);
    if (present && fields.length === 0) continue;
    draft.list(present ? "change" : "add", kind, name, fields.join(", "));
    draft.changes.push(terms.put(wanted));
  }
}

/** Tokens and rights that were revoked stay so. Only a store that has lost its past cannot know of them. */
function planPrincipals(draft: Draft): void {
  const { saved, live, isOwnPast } = draft.facts;
  for (const [name, principal, present] of pairs(saved.state.principals, live.state.principals)) {
    if (!principal) continue;
    if (present) {
      if (differing(principal, present).length > 0)
        draft.list("keep", "principal", name, "it keeps its present tokens and rights");
    } else if (isOwnPast) draft.list("keep", "principal", name, "it stays removed");
    else {
      draft.list("add", "principal", name, "its tokens of that time WORK AGAIN, even revoked ones");
      draft.changes.push({ kind: "put-principal", principal });
    }
  }
}

/** Their keys have no meaning. A live certificate for the same domains is newer, and so is a live account. */
function planCertificates(draft: Draft): void {
  const subjects = {
    "services/certificate/": (value: unknown): string => {
      const { directory, domains } = readStored(certificateFields, value);
      return JSON.stringify([directory, domains]);
    },
    "services/account/": (value: unknown): string => readStored(accountFields, value).directory,
  };
  for (const [folder, read] of Object.entries(subjects)) {
    const subjectsOf = ({ records }: Side): ReadonlyMap<string, string> =>
      parseRecords({ read }, below(records, folder)).found;
    const present = new Set(subjectsOf(draft.facts.live).values());
    const lacking = new Set(
      [...subjectsOf(draft.facts.saved)].flatMap(([key, one]) => (present.has(one) ? [] : key)),
    );
    draft.addRecords((key) => lacking.has(key));
  }
}

/** The items of other frameworks return only where the cluster has none. */
function planSettings(draft: Draft): void {
  const { saved, live } = draft.facts;
  for (const [key, item, present] of pairs(saved.state.items, live.state.items)) {
    const [framework = "", ...name] = key.split("/");
    if (present !== undefined || [jobsRole, volumesRole].includes(framework)) continue;
    draft.list("add", "setting", key);
    draft.changes.push({ kind: "put-item", framework, name: name.join("/"), item });
  }
}
