import {
  balancerEnv,
  balancerFields,
  type Claim,
  claimsOf,
  formatTime,
} from "@covey/agent/contract";
import { isUnknown, PluginError, UNKNOWN, withProviderData } from "../../plugin";
import type { DeferrableContext, OperationContext, PlanRequest, WriteContext } from "../../plugin";
import { accessOf } from "../cluster-client";
import { declaredId, findToImport, followCluster, takeBack } from "../declared";
import { modelOf } from "../defined/convert";
import { allKnown } from "../known";
import type { ProviderData } from "../provider-data";
import {
  deadlineOf,
  readService,
  service,
  type Settling,
  settleService,
} from "../service/operations";
import { warnWhereNoPlace, warnWhereNoSuccessor } from "../service/foresee";
import { contradictingEverywhere } from "../service/rules";
import { isUnfinished } from "../service/unfinished";
import { asService, fromService } from "./as-service";
import type { Balancing } from "./balancing";
import { contradictions } from "./contradictions";
import { configAttributes, configBytesMax, noConfig } from "./config-parts";
import { dnsContradictions } from "./dns";
import { haproxyConfig } from "./haproxy-config";
import { readOwnCertificate } from "./own-certificates";
import { loadBalancerSchema } from "./schema";
import type { LoadBalancerModel, LoadBalancerPlan } from "./schema";
import { statsPasswordOf } from "./status-token";

type Write = WriteContext<typeof loadBalancerSchema, ProviderData>;
type Terms = Omit<Settling, "wasPut">;

/** A load balancer is stored, refreshed and deleted as a service of the cluster. */
export const loadBalancerResource = withProviderData<ProviderData>().resource({
  type: "covey_load_balancer",
  schema: loadBalancerSchema,

  // The ports of `https` have their defaults only in the plan, which checks again.
  validate(context, config) {
    if (config.https === null) reportContradictions(context, config);
  },

  async create(context, plan) {
    const deadline = deadlineOf(context, plan, "create");
    const access = accessOf(plan.cluster);
    const doubt = (): void =>
      context.saveState({ ...plan, id: declaredId(access, plan.name), version: "", healthy: 0 });
    return settle(context, plan, { access, deadline, doubt });
  },

  read: (context, state) =>
    readService(context, state, (view) => fromService(view, state) ?? { ...state, ...noConfig }),

  async update(context, plan, state) {
    const deadline = deadlineOf(context, plan, "update");
    await followCluster(service, context, { plan, state, deadline });
    return settle(context, plan, { access: accessOf(plan.cluster), deadline });
  },

  delete: (context, state) =>
    takeBack(service, context, state, { deadline: deadlineOf(context, state, "delete") }),

  import: (context, name) => importLoadBalancer(context.providerData, name),

  modifyPlan: (context, request) => planLoadBalancer(context, request),
});

/**
 * Reports contradictions among known values. Values that depend on other resources are checked
 * again in the plan and during the apply.
 */
function reportContradictions(
  { diagnostics }: OperationContext,
  {
    listeners,
    stats,
    constraints,
    https,
    serves_domains,
    request_figures,
    error_alert,
  }: LoadBalancerPlan,
): void {
  const judged = {
    listeners,
    stats,
    constraints,
    https,
    serves_domains,
    request_figures,
    error_alert,
  };
  if (!allKnown(judged)) return;
  for (const { summary, detail, path } of contradictions(judged))
    diagnostics.error(summary, detail, path);
}

function reportDns({ diagnostics }: OperationContext, planned: LoadBalancerPlan): void {
  const { dns, dns_secret, https, address } = planned;
  const judged = { dns, dns_secret, https, address };
  for (const { summary, detail, path } of allKnown(judged) ? dnsContradictions(judged) : [])
    diagnostics.error(summary, detail, path);
}

const unknownConfig = { haproxy_config: UNKNOWN, program_digest: UNKNOWN } as const;

async function planLoadBalancer(
  context: DeferrableContext<ProviderData>,
  request: PlanRequest<typeof loadBalancerSchema>,
): Promise<LoadBalancerPlan> {
  const { prior } = request;
  const planned = { ...request.planned, everywhere: everywhereOf(request.config) };
  reportContradictions(context, planned);
  reportDns(context, planned);
  const { name, cluster } = planned;
  const id = isUnknown(name) || isUnknown(cluster) ? UNKNOWN : declaredId(accessOf(cluster), name);
  const { version, healthy } = planned;
  const decided = { id: "", cluster: "", ...noConfig, version: "", healthy: 0 };
  const said = { ...planned, ...decided, stats_password: null };
  const known = allKnown(said) ? said : undefined;
  const config = known ? configAttributes(checkedConfig(known)) : unknownConfig;
  if (known) warnOfExpiry(context, known);
  if (known && !isUnknown(cluster)) await warnOfRoom(context, { ...known, cluster }, prior);
  const isSame =
    prior?.haproxy_config === config.haproxy_config && prior.everywhere === planned.everywhere;
  const changes = !isSame || isUnfinished(context);
  return {
    ...planned,
    id,
    ...config,
    stats_password: plannedPassword(planned),
    ...(changes ? { version: UNKNOWN, healthy: UNKNOWN } : { version, healthy }),
  };
}

/** DNS records name the nodes of a load balancer with domains, so its instances must not wander. */
function everywhereOf(config: LoadBalancerPlan): LoadBalancerPlan["everywhere"] {
  const { everywhere, instances, https, serves_domains, constraints } = config;
  if (everywhere !== null || typeof instances === "number") return everywhere;
  if (https === null && (serves_domains ?? false) === false) return null;
  if (isUnknown(https) || !allKnown({ instances, serves_domains, constraints })) return UNKNOWN;
  return contradictingEverywhere({ everywhere: true, constraints }).length === 0 ? true : null;
}

function plannedPassword({ cluster, name, stats }: LoadBalancerPlan) {
  const known = { cluster, name, stats };
  if (stats === null) return null;
  return allKnown(known) ? statsPasswordOf(known) : UNKNOWN;
}

export function claimsOfBalancer(planned: LoadBalancerPlan): Claim[] {
  const { name, serves_domains, listeners, https } = planned;
  const known = { name, serves_domains, listeners, https };
  if (serves_domains !== true || !allKnown(known)) return [];
  return claimsOf({
    name: known.name,
    servesDomains: {},
    certificate: { domains: known.https?.domains ?? [] },
    env: balancerEnv({ listeners }),
  });
}

async function warnOfRoom(
  context: DeferrableContext<ProviderData>,
  planned: LoadBalancerModel,
  prior: LoadBalancerModel | undefined,
): Promise<void> {
  const config = haproxyConfig(planned);
  const next = asService(planned);
  await warnWhereNoPlace(context, next, prior && asService(prior));
  if (prior?.name !== planned.name) return;
  if (prior.haproxy_config !== config || prior.image !== planned.image)
    await warnWhereNoSuccessor(
      context,
      next,
      `load balancer '${planned.name}'`,
      prior.healthy ?? 0,
    );
}

const expiryWarningMs = 14 * 86_400_000;

function warnOfExpiry({ diagnostics }: OperationContext, { name, https }: Balancing): void {
  for (const [index, own] of (https?.certificates ?? []).entries()) {
    const read = readOwnCertificate(own);
    if ("pem" in read && read.notAfterMs < Date.now() + expiryWarningMs)
      diagnostics.warn(
        `A certificate of load balancer '${name}' needs renewal`,
        `https.certificates[${index}] is valid only until ${formatTime(read.notAfterMs)}: replace it, or let the cluster renew certificates by https.domains.`,
      );
  }
}

/** @throws PluginError if the configuration is longer than the cluster accepts */
function checkedConfig(balancing: Balancing): string {
  const config = haproxyConfig(balancing);
  const bytes = Buffer.byteLength(config);
  if (bytes <= configBytesMax) return config;
  throw new PluginError(
    "Too many rules",
    `The configuration of load balancer '${balancing.name}' would have ${bytes} bytes, but the limit is ${configBytesMax}: shorten the rules, or divide the listeners among several load balancers.`,
    ["listeners"],
  );
}

async function settle(
  context: Write,
  plan: LoadBalancerModel,
  terms: Terms,
): Promise<LoadBalancerModel> {
  const [wrong] = [...contradictions(plan), ...dnsContradictions(plan)];
  if (wrong) throw new PluginError(wrong.summary, wrong.detail, wrong.path);
  const made = {
    ...plan,
    id: declaredId(terms.access, plan.name),
    ...configAttributes(checkedConfig(plan)),
    stats_password: statsPasswordOf(plan),
  };
  const view = await settleService(context, asService(made), {
    ...terms,
    wasPut: ({ version, healthy }) => context.saveState({ ...made, version, healthy }),
  });
  return { ...made, version: view.version, healthy: view.healthy };
}

async function importLoadBalancer(
  data: ProviderData,
  name: string,
): Promise<LoadBalancerModel | undefined> {
  const imported = await findToImport({ ...service, noun: "Load balancer" }, data, name);
  if (!imported) return undefined;
  const { found, cluster } = imported;
  const id = declaredId(accessOf(cluster), name);
  const model = fromService(found, { ...nothing, id, name, cluster });
  if (model) return model;
  throw new PluginError(
    `Service '${name}' is not a load balancer`,
    `The service was not created by covey_load_balancer, which would have stored its attributes in the environment. Import it as a covey_service, or give the name of a load balancer.`,
  );
}

/** The model before anything was read from the cluster. */
const nothing: Omit<LoadBalancerModel, "id" | "name" | "cluster"> = {
  ...modelOf(balancerFields, {}, null),
  error_alert: null,
  dns: null,
  dns_secret: null,
  image: "",
  instances: 0,
  everywhere: null,
  shared_with: null,
  survives: null,
  cpus: 0,
  memory_mib: 0,
  listeners: [],
  stats_password: null,
  https: null,
  constraints: null,
  timeouts: null,
  ...noConfig,
  version: null,
  healthy: null,
};
