import { type DomainView, formatTime } from "../contract/index";
import type { Question } from "./question";
import { cell, table } from "./table";

export const domainsQuestion: Question<DomainView[]> = {
  ask: (client, call) => client.domains(call),
  show: showDomains,
};

function showDomains(domains: readonly DomainView[]): string {
  if (domains.length === 0) return "no domains: the prop 'domains' of a service names one\n";
  return table(
    ["DOMAIN", "SERVICE", "CERTIFICATE UNTIL", "PROBLEM"],
    domains.map(({ domain, service, notAfterMs, problem }) => [
      domain,
      service,
      notAfterMs === undefined ? "-" : formatTime(notAfterMs),
      cell(problem),
    ]),
  );
}
