/** The TXT records by which a cluster knows what is its own. Later releases must find them again. */
import { isWildcard } from "../../model/dns";

/** Beside the name and not at it, where people keep their own texts, and below a wildcard's parent. */
export function markOf(name: string): string {
  return isWildcard(name) ? `_covey-wildcard${name.slice(1)}` : `_covey.${name}`;
}

/** undefined: the name is no mark. */
export function markedBy(mark: string): string | undefined {
  const [, wildcard, name] = /^_covey(-wildcard)?\.(.+)$/.exec(mark) ?? [];
  return name !== undefined && wildcard !== undefined ? `*.${name}` : name;
}

/** The value of the mark of a name whose A and AAAA records belong to the cluster. */
export function ownerText(cluster: string): string {
  return `"covey cluster=${cluster}"`;
}

/** Other programs may prove the same name, so a mark names each text that the cluster has added. */
export function proofText(cluster: string, text: string): string {
  return `"covey cluster=${cluster} proof=${text}"`;
}

export function proofIn(cluster: string, value: string): string | undefined {
  const [, owner, text] = /^"covey cluster=(\S+) proof=(\S+)"$/.exec(value) ?? [];
  return owner === cluster ? text : undefined;
}

/** Each change replaces the text here, and is refused if another master has done so before. */
export function fenceOf(cluster: string, zone: string): string {
  return `_covey-master-${cluster}.${zone}`;
}
