/** The part of the table of links by which a task reaches its own scope without a link. */
import { ephemeral, isChoice } from "../../model/node/chosen-ports";
import { chain, intervals, isIpv4, set } from "../../model/node/packet-rules";
import type { NodePorts, ScopeEnds, ScopeTable } from "../../model/node/scope-table";
import { hasOwner } from "../../model/node/scope-table";
import type { PlacedTask } from "./facts";

/** Another node's range is not known here, so this is Linux's default. */
const ephemeralPorts = "32768-60999";

/** `network-rules.ts` places these rules. */
export interface ScopeRules {
  readonly definitions: string;
  /** For a connection to anywhere. */
  readonly first: readonly string[];
  /** For a connection to a node that no earlier rule has allowed. What passes them is accepted. */
  readonly atNode: readonly string[];
}

/** Every scope reaches the machine's own programs, which is what no task has or may get. */
export function scopeRules(
  table: ScopeTable,
  tasks: readonly PlacedTask[],
  ownAddress: string,
): ScopeRules {
  const addressesOf = (isMember: (owner: string) => boolean): string[] =>
    tasks.filter(({ owner }) => isMember(owner)).map(({ address }) => address);
  if (table.kind === "one") {
    const members = addressesOf((owner) => hasOwner(table, owner));
    return {
      definitions: set("in_scope", "ipv4_addr", members),
      first: ["ip saddr @in_scope accept"],
      // A task that the table lacks has only its links.
      atNode: ["goto not_linked"],
    };
  }
  const scopes = table.scopes.flatMap((ends, index) => {
    const clients = addressesOf((owner) => ends.owners.includes(owner));
    const from = matching("ip saddr", clients);
    return clients.length === 0 ? [] : [{ ends, from, name: `scope_${index}` }];
  });
  return {
    definitions: [
      portSet("open_ports", table.open),
      intervals("declared_ports", "inet_service", rangesOf(table.declared)),
      intervals("chosen_ports", "inet_service", rangesOf(table.chosen)),
      ...scopes.map(({ name, ends }) => chainOf(name, ends, ownAddress)),
    ].join(""),
    first: scopes.flatMap(({ from, name }) => from.map((one) => `${one} jump ${name}`)),
    atNode: [
      ...acceptingPorts("open_ports"),
      "meta l4proto { tcp, udp } th dport @declared_ports goto not_linked",
      // A range of one system may contain the port that another has declared, so ranges come last.
      ...scopes.flatMap(({ from, ends }) =>
        rangesOf(ends.chosen).flatMap((range) =>
          from.map((one) => `${one} tcp dport ${range} accept`),
        ),
      ),
      "tcp dport @chosen_ports goto not_linked",
    ],
  };
}

/** A task also finds its own node at the bridge's address. */
function chainOf(name: string, { addresses, ports }: ScopeEnds, ownAddress: string): string {
  const atPorts = ports
    .filter(({ address }) => isIpv4(address))
    .flatMap(({ address, ports: own }) =>
      [`ip daddr ${address}`, ...(address === ownAddress ? ["fib daddr type local"] : [])].flatMap(
        (to) => ["tcp", "udp"].flatMap((protocol) => matching(`${to} ${protocol} dport`, own)),
      ),
    );
  const matches = [...matching("ip daddr", addresses.filter(isIpv4)), ...atPorts];
  return chain(
    name,
    matches.map((one) => `${one} accept`),
  );
}

/** `nft` asks the kernel for each set apart, so sets for 50 small scopes would double a task's start. */
const rulesMost = 8;

/** A packet fits one of these if the field has one of the values. */
function matching(field: string, values: readonly (string | number)[]): string[] {
  const distinct = [...new Set(values)];
  if (distinct.length > rulesMost) return [`${field} { ${distinct.join(", ")} }`];
  return distinct.map((one) => `${field} ${one}`);
}

function portSet(name: string, nodes: readonly NodePorts[]): string {
  const ends = nodes
    .filter(({ address }) => isIpv4(address))
    .flatMap(({ address, ports }) => ports.map((port) => `${address} . ${port}`));
  return set(name, "ipv4_addr . inet_service", ends);
}

function acceptingPorts(name: string): string[] {
  return ["tcp", "udp"].map((protocol) => `ip daddr . ${protocol} dport @${name} accept`);
}

/** Old versions of nftables refuse a range of one port. */
function rangesOf(choices: readonly string[]): string[] {
  return choices
    .filter(isChoice)
    .map((one) => (one === ephemeral ? ephemeralPorts : one.replace(/^(\d+)-\1$/, "$1")));
}
