import type { ServiceSpec } from "../../model/service";
import type { Candidate } from "./placement";

/** The service's variables, with those that it takes from its node's attributes. */
export function envOnNode(
  { env, nodeEnv }: ServiceSpec,
  attributes: Candidate["attributes"],
): ServiceSpec["env"] {
  if (!nodeEnv) return env;
  const valueOf = new Map(Object.entries(attributes));
  const ofNode = Object.entries(nodeEnv).flatMap(([variable, attribute]) => {
    const value = valueOf.get(attribute);
    return value === undefined ? [] : [[variable, value] as const];
  });
  return { ...env, ...Object.fromEntries(ofNode) };
}
