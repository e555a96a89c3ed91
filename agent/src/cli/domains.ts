import { type DomainView, formatTime, placeOf } from "../contract/index";
import { resolvingOf, servingOf } from "../contract/text/domain-words";
import type { Question } from "./question";
import { cell, table } from "./table";

export const domainsQuestion: Question<DomainView[]> = {
  ask: (client, call) => client.domains(call),
  show: showDomains,
};

export function showDomains(domains: readonly DomainView[]): string {
  if (domains.length === 0) return "no domains: the prop 'domains' of a service names one\n";
  return table(
    ["DOMAIN", "SERVICE", "CERTIFICATE UNTIL", "STATE", "DNS", "PROBLEM"],
    domains.map((one) => [
      placeOf(one),
      one.service,
      one.notAfterMs === undefined ? "-" : formatTime(one.notAfterMs),
      servingOf(one).label,
      resolvingOf(one).label,
      cell(one.problem),
    ]),
  );
}
