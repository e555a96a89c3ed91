import { snakeCase, dnsFields, dnsProblems } from "@covey/agent/contract";
import { inputOf } from "../defined/convert";
import type { Contradiction } from "./contradictions";
import type { LoadBalancerModel } from "./schema";

interface Judged extends Pick<LoadBalancerModel, "dns" | "dns_secret" | "address"> {
  readonly https: { readonly domains: readonly string[] | null } | null;
}

/** The cluster would refuse most of these too, but only during the apply. */
export function dnsContradictions(model: Judged): Contradiction[] {
  const certificate = { domains: model.https?.domains ?? [] };
  const found = dnsProblems({ ...inputOf(dnsFields, model), certificate }).map(
    ({ path, message }) => ({
      path: path.map((step) => (step === "certificate" ? "https" : snakeCase(String(step)))),
      summary: "The cluster could not keep the DNS records",
      detail: `${message.charAt(0).toUpperCase()}${message.slice(1)}.`,
    }),
  );
  if (!model.dns || model.address === "any") return found;
  const detail = `dns leads visitors to the nodes' public addresses, but the load balancer listens only on their addresses in the cluster: set address to "any".`;
  return [...found, { path: ["address"], summary: "DNS would lead to closed ports", detail }];
}
