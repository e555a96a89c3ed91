/** Shows where a deployed stack answers. */
import type {
  ApiClient,
  CallOptions,
  DomainView,
  ServiceView,
  TaskView,
} from "../../contract/index";
import { servingOf } from "../../contract/text/domain-words";
import { balancerOf } from "../../model/balancer/balancer";
import { errorMessage } from "../../model/error-message";
import { printable, table } from "../table";
import { isBetweenStacks, type Message, type Outputs } from "../terraform/output";
import type { Clusters } from "./clusters";

type Row = readonly [url: string, service: string, state: string];

/** Terraform names each resource while it reads or changes it, also in a deploy without changes. */
export function serviceIn({ hook }: Message): { cluster: string; name: string } | undefined {
  const isService = /^covey_(service|load_balancer)$/.test(hook?.resource.resource_type ?? "");
  const [cluster = "", name] = hook?.id_value?.split("/") ?? [];
  return isService && name !== undefined ? { cluster, name } : undefined;
}

export async function urlsText(messages: readonly Message[], clusters: Clusters): Promise<string> {
  const ids = messages.flatMap((one) => serviceIn(one) ?? []);
  const texts = [...Map.groupBy(ids, ({ cluster }) => cluster)].map(([cluster, own]) =>
    clusters
      .ask(cluster, (client, call) => rowsOf(new Set(own.map(({ name }) => name)), client, call))
      .then(
        (rows) => (rows.length > 0 ? table(["URL", "SERVICE", "STATE"], rows) : ""),
        (error: unknown) =>
          `The URLs of cluster '${cluster}' are not known: ${errorMessage(error)}\n`,
      ),
  );
  return (await Promise.all(texts)).join("");
}

async function rowsOf(names: ReadonlySet<unknown>, client: ApiClient, call: CallOptions) {
  const [domains, services, tasks] = await Promise.all([
    client.domains(call),
    client.services(call),
    client.tasks(undefined, call),
  ]);
  const own = services.filter(({ spec, retired }) => names.has(spec.name) && !retired);
  return urlRows(own, domains, tasks);
}

/** The domains of these services, and the other ports that their load balancers open for HTTP. */
function urlRows(
  services: readonly ServiceView[],
  domains: readonly DomainView[],
  tasks: readonly TaskView[],
): Row[] {
  return services.flatMap(({ spec }) => {
    const ofDomains = domains
      .filter(({ service, url }) => service === spec.name && url !== undefined)
      .map((one): Row => [one.url ?? "", spec.name, one.problem ?? servingOf(one).label]);
    const first = tasks.find(({ service, healthy }) => service === spec.name && healthy);
    return [...ofDomains, ...(first ? listenerRows(spec, first.address) : [])];
  });
}

/** A listener with TLS has no certificate for an address. */
function listenerRows(spec: ServiceView["spec"], address: string): Row[] {
  const { listeners = [] } = balancerOf(spec)?.settings ?? {};
  return listeners.flatMap(({ mode, loopback, tls, port, service }): Row[] => {
    if (mode !== "http" || loopback || tls || service === undefined) return [];
    return [[new URL(`http://${address}:${port}`).href, service, `by ${spec.name}`]];
  });
}

export function outputsText(outputs: Outputs): string {
  const own = Object.entries(outputs).filter(([name]) => !isBetweenStacks(name));
  return own
    .map(
      ([name, { sensitive, value }]) =>
        `${name} = ${sensitive ? "(secret)" : JSON.stringify(value)}`,
    )
    .map((line) => `${printable(line)}\n`)
    .join("");
}
