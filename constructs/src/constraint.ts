import type { ServiceConstraints } from "./generated/service";
import { checked, holdsAny, isLate, whenKnown } from "./late";

/**
 * Restricts the nodes on which instances may run, by an attribute of the nodes (`rack`, `zone`,
 * ...) or by `node`, the node itself. The operators work as in Marathon.
 */
export class Constraint {
  private constructor(
    readonly attribute: string,
    readonly operator: "UNIQUE" | "CLUSTER" | "GROUP_BY" | "LIKE" | "UNLIKE" | "MAX_PER",
    readonly value: string | undefined,
  ) {}

  /**
   * No two instances with the same value: `Constraint.unique("node")` allows at most one instance
   * per node.
   */
  static unique(attribute: string): Constraint {
    return new Constraint(attribute, "UNIQUE", undefined);
  }

  /**
   * All instances on nodes with the same value: the given one, or the value of the first instance's
   * node.
   */
  static cluster(attribute: string, value?: string): Constraint {
    return new Constraint(attribute, "CLUSTER", value);
  }

  /**
   * Spreads instances evenly over the attribute's values.
   * @param groups the minimum number of values; by default those that the nodes have
   */
  static groupBy(attribute: string, groups?: number): Constraint {
    return new Constraint(
      attribute,
      "GROUP_BY",
      groups === undefined ? undefined : counted("groupBy", groups),
    );
  }

  /**
   * Only nodes whose attribute matches the regular expression.
   * @throws SyntaxError if the expression is malformed
   */
  static like(attribute: string, pattern: string): Constraint {
    return new Constraint(attribute, "LIKE", patternOf(pattern));
  }

  /**
   * Only nodes whose attribute does not match the regular expression.
   * @throws SyntaxError if the expression is malformed
   */
  static unlike(attribute: string, pattern: string): Constraint {
    return new Constraint(attribute, "UNLIKE", patternOf(pattern));
  }

  /**
   * Only those of the nodes, such as `cluster.nodes`, whose address matches the regular expression.
   * @throws Error if none does, or if an address is known only at the deploy
   */
  static atAddress(
    nodes: readonly { readonly name: string; readonly address: string }[],
    pattern: string,
  ): Constraint {
    const names = namesAt(nodes, pattern);
    if (names.length > 0) return Constraint.like("node", names.join("|"));
    const all = nodes.map(({ address }) => address).join(", ") || "none";
    throw new Error(
      `Constraint.atAddress: no node's address matches '${pattern}': add that node first, or name one of the addresses (${all})`,
    );
  }

  /**
   * Keeps instances off those of the nodes whose address matches the regular expression.
   * @throws Error if an address is known only at the deploy
   */
  static notAtAddress(
    nodes: readonly { readonly name: string; readonly address: string }[],
    pattern: string,
  ): Constraint {
    return Constraint.unlike("node", namesAt(nodes, pattern).join("|"));
  }

  /** At most `count` instances with the same value. */
  static maxPer(attribute: string, count: number): Constraint {
    return new Constraint(attribute, "MAX_PER", counted("maxPer", count));
  }
}

function namesAt(nodes: Parameters<typeof Constraint.atAddress>[0], pattern: string): string[] {
  if ([pattern, ...nodes.map(({ address }) => address)].some((one) => isLate(one)))
    throw new Error(
      `a constraint on the address '${pattern}' needs addresses that are known before the deploy: use Constraint.like("node", NAME)`,
    );
  const expression = new RegExp(`^(?:${pattern})$`);
  return nodes.filter(({ address }) => expression.test(address)).map(({ name }) => name);
}

function patternOf(text: string): string {
  return isLate(text) ? text : new RegExp(text, "u").source;
}

function counted(name: string, count: number): string {
  const isCount = (known: number): boolean => Number.isInteger(known) && known > 0;
  const refusal = (): Error =>
    new RangeError(`Constraint.${name}: ${count} must be a whole number above zero`);
  return String(checked(count, isCount, refusal));
}

/** The constraints as configuration of a Terraform resource. */
export function constraintsConfig(constraints: readonly Constraint[]): {
  readonly constraints?: ServiceConstraints[];
} {
  if (!holdsAny(constraints)) return {};
  return {
    constraints: whenKnown(constraints, (known) =>
      known.map(({ attribute, operator, value }) => ({
        attribute,
        operator,
        ...(value === undefined ? {} : { value }),
      })),
    ),
  };
}
