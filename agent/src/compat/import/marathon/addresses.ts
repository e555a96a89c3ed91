/** Mesos' agents often had their IP address as their host name, so constraints name addresses. */
import { call, constraint, type Expression, named } from "../../../contract/text/typescript";
import type { Constraint } from "../../../model/service";

/** The value as a regular expression for addresses. undefined: it does not describe addresses. */
export function addressPattern(operator: string, value: string): string | undefined {
  if (["CLUSTER", "IS"].includes(operator))
    return /^\d+(?:\.\d+){3}$/.test(value) ? value.replaceAll(".", "\\.") : undefined;
  const isOfAddresses = /\d\\?\.\d/.test(value) && !/[a-z]/i.test(value.replaceAll("\\d", ""));
  return ["LIKE", "UNLIKE"].includes(operator) && isOfAddresses ? value : undefined;
}

export function constraintOf(one: Constraint): Expression {
  const { attribute, operator, value = "" } = one;
  const pattern = attribute === "node" ? addressPattern(operator, value) : undefined;
  if (pattern === undefined) return constraint(one);
  const method = operator === "UNLIKE" ? "notAtAddress" : "atAddress";
  return call(`Constraint.${method}`, named("cluster.nodes"), pattern);
}

/** Nodes do not inherit the names and attributes of Mesos' agents. undefined: it needs neither. */
export function whatNodesNeed({ attribute, operator, value = "" }: Constraint): string | undefined {
  if (attribute !== "node") return `give the nodes the attribute '${attribute}'`;
  const isName = value !== "" && ["CLUSTER", "LIKE", "UNLIKE"].includes(operator);
  return isName && addressPattern(operator, value) === undefined
    ? `write the node's name in place of ${value}`
    : undefined;
}
