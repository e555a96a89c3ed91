import type { Command } from "commander";
import { InvalidArgumentError, Option } from "commander";
import type { FrameworkView, RoleView } from "../contract/index";
import { amounts } from "./flag-values";
import { addOffersOptions, offersQuestion } from "./offers";
import type { Question } from "./question";
import { cell, table } from "./table";

type Inquire = <T>(command: Command, question: (words: string[]) => Question<T>) => void;
type Amounts = Readonly<Record<string, number>>;
interface SaidOfRole {
  readonly weight: number;
  readonly guarantee: Amounts;
  readonly limit: Amounts;
}

/** `covey frameworks` and `covey roles`: who shares the cluster, and how. */
export function registerFrameworks(
  add: (name: string, text: string) => Command,
  inquire: Inquire,
): void {
  const frameworks = add("frameworks", "list the frameworks, which get offers of resources");
  inquire(frameworks, () => ({
    ask: (client, call) => client.frameworks(call),
    show: showFrameworks,
  }));
  inquire(
    frameworks.command("remove <id>").description("kill all tasks of a framework and forget it"),
    ([id = ""]) => ({
      ask: async (client, call) => {
        await client.teardown(id, call);
        return { id };
      },
      show: () => `${id} is removed, its tasks are being killed\n`,
    }),
  );
  const offers = addOffersOptions(
    add("offers [framework]", "list the open offers with their framework and node"),
  );
  inquire(offers, ([framework]) => offersQuestion(framework, offers.opts()));
  registerRoles(add("roles", "list the roles with their weight, quota and resources"), inquire);
}

function registerRoles(roles: Command, inquire: Inquire): void {
  inquire(roles, () => ({ ask: (client, call) => client.roles(call), show: showRoles }));
  const set = roles
    .command("set <role>")
    .description("set all settings of a role; omitted options get their defaults")
    .option("--weight <number>", "the role's share relative to others", aboveZero, 1)
    .addOption(
      new Option(
        "--guarantee <amounts>",
        "resources reserved for the role, such as cpus=4,memory=2GiB",
      )
        .argParser(amounts)
        .default({}, "none"),
    )
    .addOption(
      new Option("--limit <amounts>", "the most that the role is offered")
        .argParser(amounts)
        .default({}, "no limit"),
    );
  inquire(set, ([name = ""]) => {
    const { weight, guarantee, limit } = set.opts<SaidOfRole>();
    return {
      ask: (client, call) => client.putRole({ name, weight, guarantee, limit }, call),
      show: (role) => showRoles([role]),
    };
  });
  inquire(
    roles.command("unset <role>").description("reset a role to weight 1 and no quota"),
    ([name = ""]) => ({
      ask: async (client, call) => {
        await client.deleteRole(name, call);
        return { name };
      },
      show: () => `${name} has weight 1 and no quota\n`,
    }),
  );
}

function showFrameworks(frameworks: readonly FrameworkView[]): string {
  return table(
    ["FRAMEWORK", "NAME", "ROLES", "STATE", "TASKS", "OFFERS"],
    frameworks.map((one) => [
      one.id,
      one.info.name,
      one.info.roles.join(", "),
      stateOf(one),
      cell(one.tasks?.toString()),
      String(one.offers),
    ]),
  );
}

function stateOf({ builtIn, connected, removedAtMs }: FrameworkView): string {
  if (builtIn) return "built in";
  if (connected) return "connected";
  return removedAtMs === undefined
    ? "disconnected"
    : `disconnected, removed at ${new Date(removedAtMs).toISOString()} unless it comes back`;
}

function showRoles(roles: readonly RoleView[]): string {
  return table(
    ["ROLE", "WEIGHT", "SHARE", "HAS", "GUARANTEE", "LIMIT", "FRAMEWORKS"],
    roles.map((role) => [
      role.name,
      String(role.weight),
      ...hadBy(role),
      cell(amountsOf(role.guarantee)),
      cell(amountsOf(role.limit)),
      cell(role.frameworks.join(", ")),
    ]),
  );
}

function hadBy({ weight, dominantShare, consumed }: RoleView): [share: string, has: string] {
  if (dominantShare === undefined || !consumed) return ["-", "-"];
  const { cpus, memMiB } = consumed;
  return [`${(dominantShare * weight * 100).toFixed(1)} %`, amountsOf({ cpus, memMiB })];
}

export function amountsOf(said: object): string {
  return Object.entries(said)
    .map(([kind, amount]) => `${kind}=${String(amount)}`)
    .join(",");
}

export function aboveZero(text: string): number {
  const value = Number(text);
  if (!(value > 0))
    throw new InvalidArgumentError("It must be a number above zero, such as 2 or 0.5.");
  return value;
}
