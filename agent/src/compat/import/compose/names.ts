import { hashOf } from "../../../model/hash";
import { type Claim, stableNames, UniqueNames } from "../unique-names";
import type { Project } from "./load/model";

/** It leaves room for a number, and for `--PORT` in DNS. */
const longest = 44;
const longestPrefix = 24;

/** Gives DNS labels that begin with the project's name, so that each project can have its `db`. */
export class Labels {
  private readonly names = new UniqueNames("-", ["covey", "consul"]);
  private readonly prefix: string;
  private readonly byId: ReadonlyMap<string, string>;

  /** @param claims with the names that the project's files use */
  constructor(project: string, claims: readonly Claim[]) {
    this.prefix = prefixOf(project);
    const labelled = claims.map(({ plain, fuller = plain, ...rest }) => ({
      ...rest,
      plain: this.plain(plain),
      fuller: this.plain(fuller),
    }));
    this.byId = stableNames(labelled, longest, this.names);
  }

  of(id: string): string {
    return this.byId.get(id) ?? "";
  }

  /** A label for a thing that the import adds. It yields to all claims. */
  take(name: string): string {
    return this.names.take(this.plain(name));
  }

  /** The label that the name gets unless it is ambiguous. */
  plain(name: string): string {
    const hasPrefix = `${labelOf(name)}-`.startsWith(`${this.prefix}-`);
    return labelOf(hasPrefix ? name : `${this.prefix}-${name}`);
  }
}

/** A name that is valid as it is does not go to another service. */
export function serviceLabels({ name: project, services }: Project): Labels {
  const claims = [...services.keys()].map((id) => ({
    id,
    plain: id,
    hasRight: labelOf(id) === id,
  }));
  return new Labels(project, claims);
}

/** Long names tend to differ at their ends, so a hash stands for the part that is cut. */
export function prefixOf(project: string): string {
  if (project.length <= longestPrefix) return labelOf(project);
  const hash = `-${hashOf(project).toString(36).slice(0, 3)}`;
  return labelOf(project.slice(0, longestPrefix - hash.length) + hash);
}

/** It has no `--`, which parts a service from its port in DNS. */
function labelOf(name: string): string {
  const words = (name.toLowerCase().match(/[a-z\d]+/g) ?? []).join("-");
  return (/^[a-z]/.test(words) ? words : `the-${words}`).slice(0, longest).replace(/-$/, "");
}
