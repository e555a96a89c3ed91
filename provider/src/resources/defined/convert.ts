import { attributeName, inputOfAttributes, saysNothing } from "@covey/agent/contract";
import type { Field, Fields, InputOf } from "@covey/agent/contract";
import type { DefinedModel } from "./attributes";

type Values = Readonly<Record<string, unknown>>;

/** Converts the cluster's values of one field. */
interface Converter {
  readonly name: string;
  readonly attribute: string;
  readonly toModel: (found: unknown, prior: unknown) => unknown;
  /** Whether the attribute is null or without effect. */
  readonly isSilent: (value: unknown) => boolean;
}

const compiled = new WeakMap<Fields, readonly Converter[]>();

/** A model's attributes in the API's form. Null attributes are left out. */
export function inputOf<O extends Fields>(fields: O, model: DefinedModel<O>): InputOf<O> {
  return inputOfAttributes(fields, model) as InputOf<O>;
}

/**
 * The cluster's values as a model. If `prior` has an empty list or object where the cluster has
 * none, the empty one stays, because both mean the same.
 */
export function modelOf<O extends Fields>(
  fields: O,
  found: object,
  prior: object | null,
): DefinedModel<O> {
  const model: Record<string, unknown> = {};
  for (const { name, attribute, toModel } of convertersOf(fields))
    model[attribute] = toModel(
      (found as Values)[name],
      (prior as Values | null)?.[attribute] ?? null,
    );
  return model as DefinedModel<O>;
}

/** The converters of an object's fields, made once for each definition. */
function convertersOf(fields: Fields): readonly Converter[] {
  let all = compiled.get(fields);
  if (!all) {
    all = Object.entries(fields)
      .filter(([, { internal }]) => internal !== true)
      .map(([name, field]) => converterOf(name, field));
    compiled.set(fields, all);
  }
  return all;
}

function converterOf(name: string, field: Field): Converter {
  const preset = typeof field.default === "object" ? null : (field.default ?? null);
  const toModel = formOf(field);
  const isSilent = (value: unknown): boolean =>
    value === null ||
    (field.kind === "object"
      ? convertersOf(field.fields).every((inner) =>
          inner.isSilent((value as Values)[inner.attribute] ?? null),
        )
      : isNothing(field, value));
  return {
    name,
    attribute: attributeName(name, field),
    toModel: (found, prior) => {
      // The cluster shows no secret.
      if (field.sensitive && found === undefined) return prior;
      return isNothing(field, found) || (prior === null && isAllDefault(field, found))
        ? (preset ?? (isSilent(prior) ? prior : null))
        : toModel(found, prior);
    },
    isSilent,
  };
}

/** Converts a value that is there. */
function formOf(field: Field): Converter["toModel"] {
  if (field.kind === "object")
    return (found, prior) => modelOf(field.fields, found as object, prior as object | null);
  if (field.kind === "list") {
    const toModel = formOf(field.of);
    return (found, prior) =>
      (found as readonly unknown[]).map((one, index) =>
        toModel(one, (prior as readonly unknown[] | null)?.[index] ?? null),
      );
  }
  if (field.kind !== "pairs") return (found) => found;
  const [key, text] = field.names;
  return (found): unknown =>
    Object.fromEntries(
      (found as readonly Values[]).map((pair) => [pair[key], pair[text]] as const),
    );
}

/** Whether the cluster has only filled in the defaults of an object that nobody has set. */
function isAllDefault(field: Field, found: unknown): boolean {
  if (field.kind !== "object" || field.default === undefined) return false;
  return Object.entries(field.fields).every(
    ([name, inner]) => ((found as Values)[name] ?? inner.default) === inner.default,
  );
}

function isNothing(field: Field, value: unknown): boolean {
  if (value === undefined || saysNothing(field, value)) return true;
  return typeof field.default === "object" && Object.keys(value as object).length === 0;
}
