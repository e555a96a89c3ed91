import { consoleActions, type ConsoleAction, type IdentityView } from "../../contract/console";
import { ruleOf, type CommandedFramework } from "../../ports/control";
import { operating, type Access } from "./access";

/** The caller's rights, by the same rules that `guardedMaster` enforces. */
export function identityOf(
  access: Access,
  frameworks: readonly CommandedFramework<object>[],
): IdentityView {
  const commands = Object.entries(consoleActions).flatMap(([role, names]) => {
    const framework = frameworks.find(({ name }) => name === role);
    return names.map((name) => {
      const rule = framework && ruleOf(framework, name);
      return [name, rule !== undefined && access.maySome(rule.right, role)] as const;
    });
  });
  const may = {
    ...Object.fromEntries(commands),
    drain: access.may(operating.right, operating.role),
  };
  return {
    principal: access.principal,
    rights: access.rights,
    limits: access.limits,
    may: may as Record<ConsoleAction, boolean>,
  };
}
