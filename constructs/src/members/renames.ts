/** How a system takes over the data that it had under another name. */
import { isLate } from "../late";
import { checkedName } from "../names";
import type { SystemPart } from "../service";

export interface RenameProps {
  /** The system's former name. It takes over that one's data. @default none */
  readonly renamedFrom?: string;
  /**
   * It may start empty although it takes the place of another system of its kind, or its repository
   * has backups under its name.
   * @default false
   */
  readonly startEmpty?: boolean;
}

/** The props of a system whose data contains its first name for good. */
export interface FirstNameProps extends RenameProps {
  /** The name under which its data was created. @default `renamedFrom`, else its name */
  readonly createdAs?: string;
}

/** The name to use for whatever a system writes into its data, if it has `keepsFirstName`. */
export function firstNameOf(name: string, { createdAs, renamedFrom }: FirstNameProps): string {
  return createdAs ?? renamedFrom ?? name;
}

/** The parts of a `MemberDefinition` that say what a rename needs. */
export interface Renaming {
  /** The system's name, if it has several sets. This set's name begins with it. @default the set's */
  readonly partOf?: string;
  /** The volume holds nothing that outlives its members, so a rename leaves it. @default false */
  readonly disposable?: boolean;
  /**
   * The data contains `firstNameOf(name, props)` for good, and the plan refuses to change that.
   * @default false
   */
  readonly keepsFirstName?: boolean;
  /**
   * A script for `sh`, which adapts a member's data before each `start` while the system has
   * `renamedFrom`. It finds that in `RENAMED_FROM`, and must be safe to repeat.
   * @default the data opens under any name
   */
  readonly afterRename?: string;
}

/** By cluster: the system that has each first name. */
const firstNames = new WeakMap<object, Map<string, string>>();

/** @throws Error if the names cannot work */
export function systemPartOf(
  cluster: object,
  { kind, name }: Pick<SystemPart, "kind" | "name">,
  props: FirstNameProps,
  { disposable = false, keepsFirstName = false }: Renaming,
): SystemPart {
  const { renamedFrom } = props;
  const title = `${kind} '${name}'`;
  if (renamedFrom === name)
    throw new Error(`${title}: renamedFrom is its own name; give the former one, or leave it out`);
  if (renamedFrom !== undefined) checkedName(`${title}: renamedFrom`, renamedFrom);
  const part = { kind, name, ...(renamedFrom !== undefined && { renamedFrom }) };
  if (!keepsFirstName) return { ...part, hasData: !disposable };
  const createdAs = checkedName(`${title}: createdAs`, firstNameOf(name, props));
  const taken = firstNames.get(cluster) ?? new Map<string, string>();
  const other = taken.get(`${kind}/${createdAs}`) ?? title;
  if (other !== title && !isLate(createdAs))
    throw new Error(
      `${title} and ${other} would both keep their data under the name '${createdAs}'; give the newer one another name`,
    );
  firstNames.set(cluster, taken.set(`${kind}/${createdAs}`, title));
  return { ...part, createdAs, hasData: true };
}
