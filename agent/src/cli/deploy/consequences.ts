/** Says what a planned change does to what runs. */
import { inputOfAttributes } from "../../contract/attributes";
import { endsFirst, howReplaced, nothingRestarts } from "../../contract/text/replacement-words";
import { servicesUsedBy } from "../../model/leads-to";
import { type ServiceInput, serviceInputFields } from "../../model/service";
import type { Values } from "../terraform/output";
import type { Difference } from "./differences";
import { likelyValues, type Thing, topOf, unknown } from "./things";

type Words = (thing: Thing, values: Values) => string | undefined;
type Rules = Partial<Record<"create" | "update" | "delete", Words>>;

const runsOnDeploy: Words = (_thing, { run_on_deploy }) =>
  run_on_deploy === true ? "it runs in this deploy" : undefined;

const rules: Readonly<Record<string, Rules>> = {
  covey_service: {
    create: (_thing, values) => joined(instancesOf(values), jobBefore(values)),
    update: (thing, values) => {
      const effect = effectOnService(thing, values);
      const isNewVersion = effect !== undefined && effect !== nothingRestarts;
      return joined(stopsOf(thing, values), effect, isNewVersion ? jobBefore(values) : undefined);
    },
    delete: () => "its instances stop, once nothing uses them",
  },
  covey_load_balancer: {
    create: (_thing, values) => instancesOf(values),
    update: (thing) =>
      changes(thing, "haproxy_config", "image", "cpus", "memory_mib")
        ? "instances are replaced one by one"
        : undefined,
    delete: () => "its ports stop answering",
  },
  covey_job: {
    create: (thing, values) => runsOnDeploy(thing, values) ?? textOf(values["schedule_in_words"]),
    update: (thing, values) => {
      const [own, runs] = [ownDifferences(thing), runsOnDeploy(thing, values)];
      if (own.length === 0) return undefined;
      if (runs === undefined) return "its next run has the change";
      return own.every(({ isUnknown }) => isUnknown) ? `${runs}, ${conditionOf(own)}` : runs;
    },
    delete: () => "it runs no more",
  },
  covey_image: {
    create: () => "it is built",
    update: (thing) => (changes(thing, "source_hash") ? "it is built" : undefined),
  },
  covey_volume: {
    delete: (_thing, { on_destroy }) =>
      on_destroy === "delete" ? "ITS DATA IS DELETED" : "its data is kept",
  },
  covey_node: {
    update: effectOnNode,
    delete: () => "its tasks leave it, and Covey is removed from the machine",
  },
};

export function consequenceOf(thing: Thing): string | undefined {
  const { type, action, before = {} } = thing;
  const { create, update, delete: remove } = rules[type] ?? {};
  if (action === "delete" || action === "replace") return remove?.(thing, before);
  if (action === "forget") return "it leaves the state, and stays as it is";
  if (action === "create") return create?.(thing, likelyValues(thing));
  return action === "update" ? update?.(thing, likelyValues(thing)) : undefined;
}

/** A sentence for each service that will have no instance for a moment. */
export function pausesOf(things: readonly Thing[]): string[] {
  const services = things.filter(
    ({ type, before, after }) => type === "covey_service" && before && after,
  );
  return services.filter(pauses).map((thing) => {
    const { name } = likelyValues(thing);
    const near = services.filter((one) => one.cluster === thing.cluster);
    const names = new Set(near.map((one) => likelyValues(one)["name"]));
    const uses = (one: Thing): boolean =>
      servicesUsedBy(likelyValues(one), (other) => names.has(other)).includes(String(name));
    const users = near.filter((one) => one !== thing && uses(one)).map(({ title }) => title);
    const verb = users.length > 1 ? "use" : "uses";
    const others = users.length > 0 ? ` ${users.join(", ")} ${verb} it.` : "";
    return `${thing.title} pauses until its new instance runs.${others}`;
  });
}

function pauses(thing: Thing): boolean {
  const { instances, everywhere, exclusive } = likelyValues(thing);
  if (thing.before?.["healthy"] === 0 || instances === 0) return false;
  if (thing.action === "replace") return true;
  const isAlone = exclusive === true || (instances === 1 && everywhere !== true);
  return isAlone && consequenceOf(thing)?.includes(endsFirst) === true;
}

/** The provider knows the effect only if it knows all values, and a built image is not known. */
function effectOnService(thing: Thing, values: Values): string | undefined {
  const effect = thing.after?.["effect"];
  if (effect !== unknown) return textOf(effect);
  const own = ownDifferences(thing);
  if (own.length === 0) return nothingRestarts;
  const how = howReplaced(inputOfAttributes(serviceInputFields, values) as ServiceInput);
  return `${how}, ${conditionOf(own)}`;
}

function conditionOf(differences: readonly Difference[]): string {
  const open = new Set(differences.filter(({ isUnknown }) => isUnknown).map(topOf));
  return `if its ${open.size > 0 ? [...open].join(" or ") : "container"} changes`;
}

function stopsOf(
  { before = {} }: Thing,
  { instances, scale, everywhere }: Values,
): string | undefined {
  const fewer = Number(before["instances"]) - Number(instances);
  if (scale || everywhere === true || !(fewer > 0)) return undefined;
  if (instances === 0) return "ALL ITS INSTANCES STOP";
  return fewer === 1 ? "1 instance stops" : `${fewer} instances stop`;
}

function jobBefore({ before_update: job }: Values): string | undefined {
  return typeof job === "string" ? `job ${job} runs first` : undefined;
}

function joined(...parts: readonly (string | undefined)[]): string | undefined {
  return textOf(parts.filter(Boolean).join("; "));
}

/** A cluster's key changes with its secrets or voters, and a digest only repeats another change. */
function ownDifferences({ differences }: Thing): Difference[] {
  return differences.filter((one) => !["cluster", "program_digest"].includes(String(topOf(one))));
}

function effectOnNode(thing: Thing, values: Values): string | undefined {
  // Address and folder are unknown while the voters change. A first id only names the present server.
  const isMoved = changes({ ...thing, after: values }, "address", "data_dir");
  const hasIds = [thing.before, thing.after].every((one) => one?.["machine_id"]);
  if (isMoved || (hasIds && changes(thing, "machine_id"))) return "it is installed anew";
  if (changes(thing, "status")) return "its agent does not answer, and is started again";
  if (changes(thing, "agent_hash", "runtime_hash", "config_hash"))
    return "its agent restarts, and its tasks keep running";
  return undefined;
}

function changes({ before = {}, after = {} }: Thing, ...attributes: readonly string[]): boolean {
  return attributes.some((name) => (before[name] ?? null) !== (after[name] ?? null));
}

function instancesOf({ everywhere, instances, scale }: Values): string | undefined {
  if (everywhere === true) return "one instance on each node";
  if (scale || typeof instances !== "number") return undefined;
  return instances === 1 ? "1 instance" : `${instances} instances`;
}

function textOf(value: unknown): string | undefined {
  return typeof value === "string" && value !== "" ? value : undefined;
}
