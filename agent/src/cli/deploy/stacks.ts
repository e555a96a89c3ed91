/** Chooses the stacks of one command, and their order. */
import { matchesGlob } from "node:path";
import type { Stack } from "../terraform/project";
import { UsageError } from "../usage-error";

type Named = Pick<Stack, "name" | "dependencies">;

/**
 * A stack follows those that it depends on. For a destroy it comes before them.
 * @param patterns names, which may have `*`
 */
export function chooseStacks<One extends Named>(
  all: readonly One[],
  patterns: readonly string[],
  isDestroy: boolean,
): One[] {
  const chosen = matching(all, patterns);
  const ordered = inOrder(all).filter((one) => chosen.includes(one));
  if (!isDestroy) return ordered;
  for (const user of all.filter((one) => !chosen.includes(one))) {
    const used = chosen.find(({ name }) => user.dependencies.includes(name));
    if (used)
      throw new UsageError(
        `stack '${user.name}' depends on '${used.name}', so that one cannot go alone. Name both: covey destroy ${[...chosen, user].map(({ name }) => name).join(" ")}`,
      );
  }
  return ordered.reverse();
}

function matching<One extends Named>(all: readonly One[], patterns: readonly string[]): One[] {
  const names = all.map(({ name }) => name).join(", ");
  if (all.length === 0)
    throw new UsageError("the program has no stack: add one by new TerraformStack(app, NAME)");
  // One command must not reach production and staging unless it says so.
  if (patterns.length === 0 && all.length > 1)
    throw new UsageError(`the program has several stacks: ${names}. Name some, or all by '*'`);
  const matches = (pattern: string) => all.filter(({ name }) => matchesGlob(name, pattern));
  const unknown = patterns.find((pattern) => matches(pattern).length === 0);
  if (unknown === undefined) return patterns.length === 0 ? [...all] : patterns.flatMap(matches);
  throw new UsageError(
    names === ""
      ? `a project of .tf files has no stacks: leave out '${unknown}'`
      : `the program has no stack '${unknown}', but: ${names}. Write '*' with its quotes, or the shell puts file names there`,
  );
}

/** cdktf refuses a cycle while it runs the program. */
function inOrder<One extends Named>(all: readonly One[]): One[] {
  const [seen, ordered] = [new Set<One>(), [] as One[]];
  const visit = (stack: One): void => {
    if (seen.has(stack)) return;
    seen.add(stack);
    all.filter(({ name }) => stack.dependencies.includes(name)).forEach(visit);
    ordered.push(stack);
  };
  all.forEach(visit);
  return ordered;
}
