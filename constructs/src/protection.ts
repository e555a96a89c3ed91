/**
 * What a program says about the firewall, the encryption and the network of a cluster. The provider
 * gives all three to each node that it reaches over SSH, so only the exceptions are written.
 */
import { given } from "./given";
import { isLate, listOf } from "./late";
import type { Encryption, Firewall, Network } from "./node";

/** Each part needs the ones before it. */
const parts = ["firewall", "encryption", "network"] as const;
type Part = (typeof parts)[number];

/** The props of a cluster that decide about these parts. */
interface ProtectionProps {
  readonly firewall?: boolean | Firewall;
  readonly encryption?: boolean | Encryption;
  readonly network?: boolean | Network;
  readonly trustedNetwork?: boolean;
}

export interface Protection {
  readonly firewall?: Firewall;
  readonly encryption?: Encryption;
  readonly network?: Network;
  /** Servers do without this part, and so without those that need it. */
  readonly without?: Part;
}

/** @throws Error if the props contradict each other */
export function protectionOf(cluster: string, props: ProtectionProps): Protection {
  refuseLate(cluster, props);
  const without = firstLeftOut(props);
  const needy = without && parts.slice(parts.indexOf(without)).find((part) => props[part]);
  if (needy) throw new Error(`cluster '${cluster}' ${contradictionOf(props, needy, without)}`);
  const { firewall, encryption, network } = props;
  return {
    ...(firewall && { firewall: firewall === true ? {} : firewallOf(firewall) }),
    ...(encryption && { encryption: encryption === true ? {} : given(encryption, "mtu") }),
    ...(network && { network: network === true ? {} : given(network, "range", "isolation") }),
    ...(without && { without }),
  };
}

/** Whether a cluster of servers has this part. */
export function serversHave({ without }: Protection, part: Part): boolean {
  return without === undefined || parts.indexOf(part) < parts.indexOf(without);
}

/** A trusted network needs neither a firewall nor encryption, but a program may ask for each. */
function firstLeftOut(props: ProtectionProps): Part | undefined {
  const isOff = (part: Part): boolean =>
    props[part] === false ||
    (props[part] === undefined && part !== "network" && props.trustedNetwork === true);
  return parts.find(isOff);
}

function contradictionOf(props: ProtectionProps, needy: Part, missing: Part): string {
  const needs = `${needy} needs the ${missing}`;
  if (props[missing] === false)
    return `has '${missing}: false', but ${needs}: remove '${missing}: false' or '${needy}'`;
  return missing === "firewall"
    ? `has 'trustedNetwork', but ${needs}, which closes the tasks' ports to trusted machines too: remove 'trustedNetwork', and name those that need them, as in 'firewall: { allow: ["10.0.0.0/16"] }'`
    : `has 'trustedNetwork', but ${needs}, whose tunnel carries its packets: set 'encryption: true', or remove 'network'`;
}

/** Systems and services ask at synth what the cluster has. */
function refuseLate(cluster: string, props: ProtectionProps): void {
  const lateParts = { firewall: "allow", encryption: "mtu" } as const;
  for (const part of ["firewall", "encryption"] as const)
    if (isLate(props[part]))
      throw new Error(
        `cluster '${cluster}': ${part} is known only at the deploy, but must be true, false or an object; its '${lateParts[part]}' may be known later`,
      );
}

function firewallOf(firewall: Firewall): Firewall {
  const { allow } = firewall;
  return { ...(allow && { allow: listOf("allow", allow) }), ...given(firewall, "closeAnyway") };
}
