import { errorMessage } from "../../../model/error-message";
import type { OfferConstraints, OfferWishes } from "../../../model/sharing/offer-wishes";
import type { RoleAmounts } from "../../../model/sharing/role";
import type {
  AttributeConstraint,
  MesosFrameworkInfo,
  MesosOfferConstraints,
  OfferFilters,
} from "../messages";
import { CallRefused, clip } from "../refusal";
import { textPattern } from "./text-pattern";

type RoleConstraints = NonNullable<MesosOfferConstraints["role_constraints"]>[string];
/** For one role, because each constraint is checked for every offered node. */
const mostConstraints = 200;

/**
 * Reads the wishes for offers, besides roles, from SUBSCRIBE and UPDATE_FRAMEWORK. Throws
 * CallRefused.
 */
export function toOfferWishes(
  { offer_filters: filters = {} }: MesosFrameworkInfo,
  roles: readonly string[],
  asked: MesosOfferConstraints | undefined,
): OfferWishes {
  const entries = Object.entries(asked?.role_constraints ?? {});
  const other = [...Object.keys(filters), ...entries.map(([role]) => role)].find(
    (role) => !roles.includes(role),
  );
  if (other !== undefined)
    throw wrong(
      `offers are constrained for role '${clip(other)}', which the framework does not have`,
    );
  const constraints = new Map(entries.map(([role, one]) => [role, constraintsOf(role, one)]));
  return { constraints, minimum: minimumOf(filters, roles) };
}

function constraintsOf(role: string, { groups = [] }: RoleConstraints): OfferConstraints {
  const all = groups.map(({ attribute_constraints: group = [] }) => group);
  if (all.flat().length > mostConstraints)
    throw wrong(`offer_constraints of role '${role}' has more than ${mostConstraints} entries`);
  return all.map((group) =>
    group.map((one) => ({ selector: selectorOf(one), predicate: predicateOf(one) })),
  );
}

type Trait = OfferConstraints[number][number];

const traits: Readonly<Record<string, "hostname" | "region" | "zone">> = {
  HOSTNAME: "hostname",
  REGION: "region",
  ZONE: "zone",
};

function selectorOf({ selector }: AttributeConstraint): Trait["selector"] {
  const { attribute_name: name, pseudoattribute_type: type } = selector;
  const kind = traits[type ?? ""];
  if (kind) return { kind };
  if (name !== undefined && name !== "") return { kind: "attribute", name };
  throw wrong(
    "offer_constraints: a selector must have an attribute_name, or be HOSTNAME, REGION or ZONE",
  );
}

function predicateOf({ predicate }: AttributeConstraint): Trait["predicate"] {
  const { exists, not_exists: absent, text_equals: equal, text_not_equals: other } = predicate;
  const { text_matches: like, text_not_matches: unlike } = predicate;
  if (exists) return { kind: "exists" };
  if (absent) return { kind: "not-exists" };
  if (equal) return { kind: "text-equals", value: equal.value };
  if (other) return { kind: "text-not-equals", value: other.value };
  if (like) return { kind: "text-matches", matches: patternOf(like.regex) };
  if (unlike) return { kind: "text-not-matches", matches: patternOf(unlike.regex) };
  throw wrong("offer_constraints: a predicate must be one that Mesos 1.11 knows");
}

function patternOf(regex: string): (text: string) => boolean {
  try {
    return textPattern(regex);
  } catch (error) {
    const why = errorMessage(error);
    throw wrong(
      `offer_constraints: the regular expression '${clip(regex)}' cannot be used: ${why}`,
    );
  }
}

type Filters = Readonly<Record<string, OfferFilters>>;

const amounts = { cpus: "cpus", mem: "memMiB", disk: "diskMiB", gpus: "gpus" } as const;

function minimumOf(filters: Filters, roles: readonly string[]): OfferWishes["minimum"] {
  const [first, ...others] = roles.map((role) => leastOf(filters[role]));
  if (others.some((one) => JSON.stringify(one) !== JSON.stringify(first)))
    throw wrong("offer_filters must be the same for each of the framework's roles");
  return first;
}

function leastOf(filter: OfferFilters | undefined): OfferWishes["minimum"] {
  return filter?.min_allocatable_resources?.quantities?.map(({ quantities = {} }) =>
    Object.entries(quantities).reduce<RoleAmounts>((all, [name, { value }]) => {
      if (!Object.hasOwn(amounts, name) || !Number.isFinite(value) || value < 0)
        throw wrong(
          `min_allocatable_resources: '${clip(name)}' ${value} must be cpus, mem, disk or gpus, and 0 or more`,
        );
      return { ...all, [amounts[name as keyof typeof amounts]]: value };
    }, {}),
  );
}

function wrong(message: string): CallRefused {
  return new CallRefused(400, message);
}
