/** The commands of a built-in framework, as one caller may use them. */
import { Semaphore } from "../../model/semaphore";
import type { Admission, CommandedFramework, CommandRule, Sees } from "../../ports/control";
import type { Access } from "./access";

type Command = (...given: unknown[]) => unknown;
type Rule = CommandRule<unknown[], unknown>;

/** A deploy sends its definitions side by side, and each would find the same room in a quota. */
const underQuota = new Semaphore(1);

/** Offers only commands that have a rule. */
export function guardedCommands<Commands extends object>(
  { name: own, rules }: CommandedFramework<Commands>,
  commands: Commands,
  { access, admission }: { readonly access: Access; readonly admission: Admission },
): Commands {
  const guarded = Object.entries<Rule>(rules).map(([name, rule]): [string, Command] => {
    const { right, role = own } = rule;
    const run = (given: unknown[]): unknown =>
      (commands as Readonly<Record<string, Command>>)[name]?.(
        ...(rule.admitted?.(admission, ...given) ?? given),
      );
    return [
      name,
      (...given) => {
        const thing = rule.about?.(...given);
        if (!(rule.only ? access.maySome(right, role) : access.may(right, role, thing))) {
          if (rule.unseen) return rule.unseen();
          access.demand(right, role, rule.doing(...given), thing);
        }
        if (!access.limits && !rule.spansRoles) return run(given);
        if (rule.admitted) return underQuota.run(() => Promise.resolve(run(given)));
        return filtered(rule, run(given), (one, its = role) => access.may(right, its, one));
      },
    ];
  });
  return Object.fromEntries(guarded) as Commands;
}

function filtered(rule: Rule, answer: unknown, sees: Sees): unknown {
  const filter = (whole: unknown): unknown => (rule.only ? rule.only(whole, sees) : whole);
  return answer instanceof Promise ? answer.then(filter) : filter(answer);
}
