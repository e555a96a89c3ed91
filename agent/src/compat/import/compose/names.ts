import { hashOf } from "../../../model/hash";
import { UniqueNames } from "../unique-names";

/** It leaves room for a number, and for `--PORT` in DNS. */
const longest = 44;
const longestPrefix = 24;

/** Gives DNS labels that begin with the project's name, so that each project can have its `db`. */
export class Labels {
  private readonly names = new UniqueNames("-", ["covey", "consul"]);
  private readonly prefix: string;

  constructor(project: string) {
    this.prefix = prefixOf(project);
  }

  take(name: string): string {
    const hasPrefix = `${labelOf(name)}-`.startsWith(`${this.prefix}-`);
    return this.names.take(labelOf(hasPrefix ? name : `${this.prefix}-${name}`));
  }
}

/** Long names tend to differ at their ends, so a hash stands for the part that is cut. */
export function prefixOf(project: string): string {
  if (project.length <= longestPrefix) return labelOf(project);
  const hash = `-${hashOf(project).toString(36).slice(0, 3)}`;
  return labelOf(project.slice(0, longestPrefix - hash.length) + hash);
}

/** It has no `--`, which parts a service from its port in DNS. */
export function labelOf(name: string): string {
  const words = (name.toLowerCase().match(/[a-z\d]+/g) ?? []).join("-");
  return (/^[a-z]/.test(words) ? words : `the-${words}`).slice(0, longest).replace(/-$/, "");
}
