/** Checks of a plan that renames or removes a system with data, such as an HDFS. */
import { allKnown } from "../known";
import { type Finding, refusal, warning } from "../plan/finding";
import type { ClusterPlan, Declared, PlanPart, PlanRecord } from "../plan/record";
import type { ServiceModel, ServicePlan } from "../service/schema";
import type { Planned } from "./planned";
import { capitalized, mountsOf, ownerOf, systemOf, uses } from "./whole-plan";

/** Checks the destroyed services with volumes, which may need any number of other resources. */
export function ofDestroyedData(latest: Planned, record: PlanRecord): Finding[] {
  const plan = record.home(latest);
  return plan.destroyed
    .filter((one) => one.type === "covey_service" && mountsOf(one).length > 0)
    .flatMap((former) => ofDestroyedService(former, plan));
}

function ofDestroyedService(former: Planned, plan: ClusterPlan): Finding[] {
  const successors = plan.declared.filter((one) => takesPlaceOf(former, one, plan));
  const empty = successors.filter((one) => startsEmpty(one, plan));
  const isMeant = (next: Planned): boolean =>
    volumesOf(next, plan).some((one) => one["start_empty"]);
  return [
    ...otherImages(former, plan),
    ...successors.flatMap((next) =>
      isMeant(next) ? [] : ofSuccessor(former, next, empty.includes(next)),
    ),
    ...successors.flatMap((next) => interruption(former, next)),
    ...plan.declared.flatMap((user) => ofUser(former, user, plan, { successors, empty })),
  ];
}

/** Whether `next` is the same part of a new system of the same kind. */
function takesPlaceOf(former: Planned, next: Declared, { declared }: PlanPart): boolean {
  const [old, made] = [systemOf(former), systemOf(next)];
  if (!old || old.kind !== made?.kind || next.prior) return false;
  const isSamePart = former.name?.slice(old.name.length) === next.name?.slice(made.name.length);
  return isSamePart && !declared.some(({ prior }) => prior && ownerOf(prior) === ownerOf(next));
}

/** A system that takes over the data has a warning of its own. */
function interruption(former: Planned, next: Planned): Finding[] {
  const old = systemOf(former);
  if (old?.has_data && systemOf(next)?.renamed_from === old.name) return [];
  return [
    warning(
      `Replacing ${ownerOf(former)} with ${ownerOf(next)} may fail requests`,
      `Its members stop at once, before the new ones are ready. To avoid that, keep the name '${old?.name}'.`,
    ),
  ];
}

function volumesOf(service: Planned, { declared }: PlanPart): Planned["model"][] {
  return declared
    .filter(({ type, name = "" }) => type === "covey_volume" && mountsOf(service).includes(name))
    .map(({ model }) => model);
}

function startsEmpty(next: Planned, plan: PlanPart): boolean {
  const isFilled = volumesOf(next, plan).some(
    (one) => one["restore_from"] !== null || one["adopt"] !== null || one["renamed_from"] !== null,
  );
  return systemOf(next)?.renamed_from === null && !isFilled;
}

function ofSuccessor(former: Planned, next: Planned, isEmpty: boolean): Finding[] {
  const [old, made] = [systemOf(former), systemOf(next)];
  if (!old?.has_data || !made) return [];
  const [from, to] = [ownerOf(former), ownerOf(next)];
  const keep = `Nothing was changed. ${wayToKeep(old.name)} If it shall not get that data, give it startEmpty: true.`;
  if (isEmpty) return [refusal(`${to} would start empty`, `This plan removes ${from}. ${keep}`)];
  if (made.renamed_from === null) return [];
  if (made.renamed_from !== old.name)
    return [
      refusal(
        `${to} would not get the data of ${from}`,
        `This plan removes ${from}, but renamedFrom is "${made.renamed_from}". ${keep}`,
      ),
    ];
  return [
    ...otherFirstName(former, next),
    ...fewerMembers(former, next),
    warning(
      `Renaming ${from} to '${made.name}' may fail requests`,
      "All its members stop before the new ones start on their data. Its names in DNS and its generated passwords change, and its clients in this program are updated afterwards.",
    ),
  ];
}

/** Surplus members hand their data and their votes over while they run, and in a rename they never do. */
function fewerMembers(former: Planned, next: Planned): Finding[] {
  const [before, after] = [former.model["instances"], next.model["instances"]];
  if (typeof before !== "number" || typeof after !== "number" || after >= before) return [];
  return [
    {
      refuses: true,
      summary: `${ownerOf(next)} cannot shrink while it is renamed`,
      detail: `${capitalized(former.title)} has ${before} members, and '${next.name}' would take over only ${after}, so the others could not hand over their data. Nothing was changed. Rename it in one deploy, and shrink it in the next.`,
    },
  ];
}

/** Refuses a change of the name under which a system's program looks for its data. */
function otherFirstName(before: Planned, after: Planned): Finding[] {
  const [old, made] = [systemOf(before), systemOf(after)];
  if (!old?.created_as || !made?.created_as || old.created_as === made.created_as) return [];
  return [
    {
      refuses: true,
      summary: `${ownerOf(after)} would not find its data`,
      detail: `Its data contains the name '${old.created_as}', under which it was created, and this plan would use '${made.created_as}'. Nothing was changed. Give it:\n\n  createdAs: "${old.created_as}",`,
    },
  ];
}

/** Checks a service of a system that stays under its name. */
export function ofKeptSystem(next: Declared): Finding[] {
  const { prior } = next;
  const [old, made] = [prior && systemOf(prior), systemOf(next)];
  if (!prior || !old || !made?.has_data) return [];
  const isLate = made.renamed_from !== null && made.renamed_from !== old.renamed_from;
  // A single volume can change its data in one step. Several parts would mix old and new data.
  const changesInOneStep = next.name === made.name && old.created_as === made.created_as;
  if (!isLate || changesInOneStep) return otherFirstName(prior, next);
  return [
    {
      refuses: true,
      summary: `${ownerOf(next)} cannot take over '${made.renamed_from}' while it runs`,
      detail:
        "It has data already. Nothing was changed. If that is the data which you want, leave out renamedFrom. Otherwise remove the system for one deploy, and add it again with renamedFrom.",
    },
  ];
}

/** A new service cannot keep an image by `former_images`, because it has no prior state. */
function otherImages(former: Planned, plan: PlanPart): Finding[] {
  const { image } = former.model as ServiceModel;
  return plan.declared.flatMap((next) => {
    const { image: wanted, former_images: earlier } = next.model as ServicePlan;
    if (next.type !== former.type || next.prior || wanted === image) return [];
    if (!allKnown(earlier) || !earlier?.includes(image)) return [];
    const data = [...mountsOf(next), ...volumesOf(next, plan).map((one) => one["renamed_from"])];
    if (!mountsOf(former).some((name) => data.includes(name))) return [];
    return {
      refuses: true,
      summary: `${capitalized(ownerOf(next))} would start a newer image on its data`,
      detail: `The data was written by ${image}, and may be unable to return from a newer version. Nothing was changed. Give it this line, which you can remove after the deploy:\n\n  image: "${image}",`,
    };
  });
}

function ofUser(
  former: Planned,
  user: Declared,
  plan: ClusterPlan,
  { successors, empty }: Record<"successors" | "empty", readonly Planned[]>,
): Finding[] {
  if (!user.prior || !uses(user.prior, former, plan)) return [];
  const [from, title] = [ownerOf(former), ownerOf(user)];
  // A load balancer holds no data, and a system's parts may leave one by one.
  if (user.type === "covey_load_balancer" || from === title) return [];
  const backsUp = ["covey_volume", "covey_backup"].includes(user.type);
  if (!backsUp && !hasData(former)) return [];
  if (uses(user, former, plan)) return [stillUsed(from, title, former.name)];
  const next = empty.find((one) => uses(user, one, plan));
  if (backsUp) return (next ?? successors.length === 0) ? [losesBackups(from, title)] : [];
  return next ? [getsEmpty(former, title, next)] : [];
}

function hasData(service: Planned): boolean {
  return systemOf(service)?.has_data === true;
}

function losesBackups(from: string, user: string): Finding {
  return warning(
    `${capitalized(user)} loses its earlier backups`,
    `They are in ${from}, which this plan removes. Keep that until the new repository has the backups that you need.`,
  );
}

function stillUsed(from: string, user: string, service = ""): Finding {
  return {
    refuses: true,
    summary: `This plan would destroy ${from}, which ${user} uses`,
    detail: `The program still has a link to service '${service}' there, or its name in DNS. Nothing was changed. Change or remove that too, or keep ${from}.`,
  };
}

function getsEmpty(former: Planned, user: string, next: Planned): Finding {
  const { kind = "", name = "" } = systemOf(former) ?? {};
  return warning(
    `${capitalized(user)} gets an empty ${kind}`,
    `It changes from ${ownerOf(former)} to ${ownerOf(next)}, which starts empty. Until all its instances are updated, they do not see each other's data or locks, so two may lead at once. ${wayToKeep(name)}`,
  );
}

function wayToKeep(name: string): string {
  return `To keep the data, keep the name, or set renamedFrom: "${name}" (see docs/guides/renaming.md).`;
}
