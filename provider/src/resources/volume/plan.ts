import { isDeepStrictEqual } from "node:util";
import { snakeCase, fillProblems, volumeInputFields, volumeProblems } from "@covey/agent/contract";
import { isUnknown, UNKNOWN } from "../../plugin";
import type { DeferrableContext, PlanRequest } from "../../plugin";
import { warnOfNewPassword } from "../backup/password";
import { accessOf, isSameCluster } from "../cluster-client";
import { inputOf } from "../defined/convert";
import { allKnown } from "../known";
import { askBriefly } from "../plan/ask-briefly";
import { type Finding, refusal, warning } from "../plan/finding";
import type { Declared, PlanRecord } from "../plan/record";
import type { ProviderData } from "../provider-data";
import type { ServicePlan } from "../service/schema";
import { checkFirstFiles } from "./fill";
import { takenBy } from "./renames";
import type { VolumeModel, VolumePlan, volumeSchema } from "./schema";

type Context = DeferrableContext<ProviderData>;

export async function planVolume(
  context: Context,
  request: PlanRequest<typeof volumeSchema>,
): Promise<VolumePlan> {
  const { prior } = request;
  const plan = planSettings(context, request);
  await warnOfTooFewNodes(context, plan, prior);
  if (typeof plan.fill_from !== "string") return plan;
  if (prior?.name !== plan.name && plan.renamed_from === null) await checkFirstFiles(context, plan);
  if (!prior?.fill_from) return plan;
  // Another machine may have the files at another path, and Terraform lets a plan keep the prior value.
  const { fill_from, nodes } = prior;
  return isDeepStrictEqual({ ...plan, fill_from, nodes }, { ...prior }) ? prior : plan;
}

/** A volume depends on its program's nodes, so the record has them. Otherwise the cluster is asked. */
async function warnOfTooFewNodes(
  context: Context,
  { name, cluster, members }: VolumePlan,
  prior: VolumeModel | undefined,
): Promise<void> {
  if (isUnknown(members) || members <= (prior?.members ?? 1)) return;
  const { declared } = context.providerData.plan.in(cluster);
  const planned = declared.filter(({ type }) => type === "covey_node");
  if (planned.length >= members) return;
  const running = await askBriefly(context, cluster, (client, call) => client.nodes(call));
  const names = [...planned, ...(running ?? []).filter(({ gone }) => !gone)].map((one) => one.name);
  const count = new Set(names.map((one) => one ?? Symbol())).size;
  if (count > 0 && count < members)
    context.diagnostics.warn(
      `Volume '${String(name)}' has more members than its cluster has nodes`,
      `Each of its ${members} members needs a node of its own, and the cluster has ${count}, so the others cannot start. Set members to ${count}, or add ${members - count} more nodes.`,
    );
}

function planSettings(
  context: Context,
  { planned, prior }: PlanRequest<typeof volumeSchema>,
): VolumePlan {
  const { name, cluster } = planned;
  if (prior && prior.name !== name && planned.renamed_from !== prior.name)
    warnOfDeletion(context, prior);
  if (prior) warnOfNewPassword(context, `volume '${prior.name}'`, planned.backup, prior.backup);
  const same = prior?.name === name ? prior : undefined;
  const said = { ...planned, id: "", cluster: "", uid: "", nodes: [] };
  if (allKnown(said)) check(context, said, same);
  // Services may have the uid in their definition, and must not seem to change with the volume's size.
  const stays = same && !isUnknown(cluster) && isSameCluster(cluster, same.cluster);
  return {
    ...planned,
    ...(stays ? { id: same.id, uid: same.uid } : { id: UNKNOWN, uid: UNKNOWN }),
  };
}

export function planDestroy(context: Context, state: VolumeModel): void {
  const { plan } = context.providerData;
  const declared = [...plan.in(state.cluster).declared, ...plan.unknown.declared];
  if (!declared.some((one) => takenBy(one) === state.name)) warnOfDeletion(context, state);
}

/** A destroy may be planned with the state before the refresh, so `nodes` says nothing here. */
function warnOfDeletion({ diagnostics }: Context, state: VolumeModel): void {
  if (state.on_destroy === "delete")
    diagnostics.warn(`This plan may delete the data of volume '${state.name}'`, fateOf(state));
}

/** Says what becomes of the data of a destroyed volume, and how to keep it. */
export function fateOf({ name, on_destroy: fate, delete_after_ms: afterMs }: VolumeModel): string {
  const taker = `a volume of that name, or one with renamedFrom: "${name}"`;
  return fate === "delete"
    ? `The cluster deletes it ${afterMs / 1000} s after the destroy, once no task uses it, unless ${taker}, is deployed by then.`
    : `It is kept for ${taker}; 'covey volumes rm ${name}' deletes it.`;
}

function check(context: Context, volume: VolumeModel, prior: VolumeModel | undefined): void {
  const { diagnostics } = context;
  const { name, size_mib: sizeMiB, form } = volume;
  for (const { path, message } of problemsOf(volume))
    diagnostics.error(
      `Invalid settings of volume '${name}'`,
      `${snakeCase(path.join("."))}: ${message}.`,
    );
  if (prior?.nodes?.length && sizeMiB < prior.size_mib)
    diagnostics.error(
      `Volume '${name}' cannot shrink`,
      `size_mib is ${sizeMiB}, but the volume has ${prior.size_mib}: keep that, or restore a backup into a new volume.`,
    );
  if (!prior && volume.storage === null && (form === "directory" || volume.adopt !== null))
    diagnostics.warn(
      `The size of volume '${name}' is not enforced`,
      "It is a directory, so its tasks can fill the node's disk. The forms 'image' and 'btrfs' prevent that.",
    );
  warnOfStorage(context, volume, prior);
  warnOfLateSeed(context, volume, prior);
  warnOfLateFill(context, volume, prior);
  warnOfImage(context, volume, prior);
}

function problemsOf(volume: VolumeModel): ReturnType<typeof volumeProblems> {
  const input = inputOf(volumeInputFields, volume);
  return [...volumeProblems(input), ...(volume.fill_from === null ? [] : fillProblems(input))];
}

function warnOfLateFill({ diagnostics }: Context, volume: VolumeModel, prior?: VolumeModel): void {
  if (prior?.nodes?.length && volume.fill_from && !prior.fill_from)
    diagnostics.warn(
      `Volume '${volume.name}' keeps its data`,
      `fill_from fills only a new volume. 'covey volumes import ${volume.name} --from PATH' replaces the data of this one.`,
    );
}

function warnOfStorage({ diagnostics }: Context, volume: VolumeModel, prior?: VolumeModel): void {
  if (prior?.nodes?.length && volume.storage !== prior.storage)
    diagnostics.warn(
      `The data of volume '${volume.name}' stays where it is`,
      `It is on ${prior.nodes.join(", ")}. After this apply, 'covey volumes move ${volume.name}' takes it to ${volume.storage ?? "a node's disk"}. Keep its present storage until then.`,
    );
}

function warnOfLateSeed({ diagnostics }: Context, volume: VolumeModel, prior?: VolumeModel): void {
  if (prior?.nodes?.length && volume.restore_from && !prior.restore_from)
    diagnostics.warn(
      `Volume '${volume.name}' is not restored`,
      `restore_from fills only a new volume, and this one has data. Give it that repository as its 'backup', and run 'covey volumes restore ${volume.name} --backup ID'. For a staging, use refresh_from instead.`,
    );
}

/** A newer Covey may change the default image although the program is the same. */
function warnOfImage({ diagnostics }: Context, volume: VolumeModel, prior?: VolumeModel): void {
  const [before, after] = [prior, volume].map((one) => (one?.backup ?? one?.restore_from)?.image);
  if (before && after !== before && after === volumeInputFields.backup.fields.image.default)
    diagnostics.warn(
      `Volume '${volume.name}' gets another image of restic`,
      `Its next backup or restore uses the default, ${after}, in place of ${before}. Nothing restarts, and its backups stay readable. Set 'image' to keep the earlier one.`,
    );
}

/** Refuses data on servers that would have no copy elsewhere, unless the program says so. */
export function ofUnsavedData(volume: Declared, record: PlanRecord): Finding[] {
  const { name, backup, without_backup: isMeant, cluster } = volume.model as VolumePlan;
  if (volume.type !== "covey_volume" || backup !== null || isMeant) return [];
  const nodes = record.around(volume).declared.filter(({ type }) => type === "covey_node");
  // The stack of an existing cluster has no nodes, but its key names their logins.
  const logins = nodes.length === 0 && !isUnknown(cluster) ? accessOf(cluster).ssh : undefined;
  if (!logins?.length && nodes.every(({ model }) => model["ssh"] === null)) return [];
  return [
    refusal(
      `Volume '${isUnknown(name) ? "(known later)" : name}' has no backup`,
      `A lost disk or a wrong command would cost its data. Nothing was changed. This line on the cluster backs up all its volumes and databases (docs/guides/backups.md):\n\n  backup: { repository: "s3:HOST/BUCKET", password, credentials },\n\nIf the data may be lost, write backup: false on the volume, on its system or on the cluster. In HCL, give the volume backup or without_backup = true.`,
    ),
  ];
}

const database =
  /postgres|postgis|spilo|patroni|timescale|mysql|mariadb|percona|mongo|redis|valkey|cassandra|couchdb|cockroach|clickhouse|influxdb|neo4j|mssql|elasticsearch|opensearch/i;

/** Warns if a database's volume has no backup, or lets two tasks write. */
export function ofDatabase(service: Declared, record: PlanRecord): Finding[] {
  if (service.type !== "covey_service") return [];
  const { name, image, volumes } = service.model as ServicePlan;
  if (isUnknown(name) || isUnknown(image) || !allKnown(volumes) || !database.test(image)) return [];
  return (volumes ?? []).flatMap(({ volume }) => {
    const found = record.around(service).find("covey_volume", volume)?.model ?? {};
    const { backup, access, without_backup: isMeant, restore_from: source } = found;
    const withoutBackup = warning(
      `Database '${name}' has no backup`,
      `Its volume '${volume}' has no 'backup', so a lost disk or a wrong statement may cost its data. Give the volume one.`,
    );
    const shared = warning(
      `Database '${name}' shares its files`,
      `Its volume '${volume}' lets several tasks write at once, which damages most databases. Set its access to "single".`,
    );
    const isUnsaved = backup === null && source === null && !isMeant;
    return [...(isUnsaved ? [withoutBackup] : []), ...(access === "shared" ? [shared] : [])];
  });
}
