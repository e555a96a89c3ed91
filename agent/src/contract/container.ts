import * as z from "zod";
import type { ContainerOptions } from "../model/task/container";
import { containerFields } from "../model/task/container";
import { schemaOf } from "./from-definition";
import type { RuleProblem } from "./rule";
import { withRule } from "./rule";

const address = z.union([z.ipv4(), z.ipv6(), z.literal("host-gateway")]);

export const containerSchema = withRule(schemaOf(containerFields), containerProblems);

/** Contradictions between fields that are valid by themselves. */
export function containerProblems({
  tmpfs = [],
  volumes = [],
  ulimits = [],
  extraHosts = [],
}: ContainerOptions): RuleProblem[] {
  const targets = [...tmpfs.map(({ path }) => path), ...volumes.map(({ target }) => target)];
  const twice = targets.find((target, index) => targets.indexOf(target) !== index);
  return [
    ...ulimits.flatMap(({ name, soft, hard }, index): RuleProblem[] => [
      ...(hard !== -1 && (soft === -1 || soft > hard)
        ? [{ path: ["ulimits", index, "soft"], message: "must not be above hard" }]
        : []),
      ...(ulimits.findIndex((one) => one.name === name) === index
        ? []
        : [{ path: ["ulimits"], message: `names '${name}' twice: name each limit once` }]),
    ]),
    ...extraHosts.flatMap((host, index) =>
      address.safeParse(host.address).success
        ? []
        : [
            {
              path: ["extraHosts", index, "address"],
              message: "must be an IP address, or host-gateway for the node's own",
            },
          ],
    ),
    ...(twice === undefined
      ? []
      : [{ path: ["volumes"], message: `two mounts have the target '${twice}'` }]),
  ];
}
