import { isDeepStrictEqual } from "node:util";
import { oneOnEachNode, dnsFields, serviceInputFields } from "@covey/agent/contract";
import type { ServiceView } from "@covey/agent/contract";
import { modelOf } from "../defined/convert";
import type { ServiceModel } from "../service/schema";
import { emptyService, serviceInput, serviceModel } from "../service/service-input";
import { lingersForMs, statusPath, statusPort, usersSecret, variables } from "./balancing";
import { configAttributes, configParts, noConfig } from "./config-parts";
import { usersConfig } from "./guards";
import { haproxyConfig } from "./haproxy-config";
import { haproxyProgram, roomCheck } from "./haproxy-program";
import { keptVariables, readKept } from "./kept-attributes";
import { ownCertificateSecret, readOwnCertificate } from "./own-certificates";
import { portsOf } from "./ports";
import { requestLogVariables } from "./request-log";
import { statsPasswordOf, statusTokenOf } from "./status-token";
import type { LoadBalancerModel } from "./schema";

/**
 * A directory that exists before the instance starts and that only root can use. Instances hand
 * over their sockets in it (haproxy-program.sh).
 */
const handOverDirectory = { source: "/var/opt", target: "/run/hand-over", read_only: false };

const { image, instances, everywhere, cpus, memMiB, constraints, sharedWith, survives } =
  serviceInputFields;
/** Fields that a load balancer has in common with its service. */
const sameFields = {
  image,
  instances,
  everywhere,
  cpus,
  memMiB,
  constraints,
  sharedWith,
  survives,
};

/** With a small share of a busy processor, HAProxy can take a minute until it listens. */
const graceMs = 120_000;

const health: ServiceModel["health"] = {
  http: statusPath,
  headers: null,
  tcp: null,
  grpc: null,
  command: null,
  port: statusPort,
  interval_ms: 1000,
  timeout_ms: 1000,
  min_successes: 1,
  min_failures: null,
  grace_ms: graceMs,
  max_failures: null,
  replace_after_ms: null,
};

/** A full port is no reason to replace an instance, which would cut all its connections. */
const hasRoom: NonNullable<ServiceModel["problems"]>[number] = {
  name: "connections",
  check: {
    kind: "command",
    command: roomCheck,
    port: "",
    path: "/",
    service: null,
    headers: null,
    interval_ms: 10_000,
    timeout_ms: 5000,
    min_successes: 1,
    min_failures: 2,
  },
};

/** The load balancer as a service of the cluster. */
export function asService(
  model: LoadBalancerModel,
  statusToken = statusTokenOf(model.cluster, model.name),
): ServiceModel {
  const { name, cluster, image, instances, everywhere, cpus, memory_mib, timeouts } = model;
  return {
    ...emptyService,
    id: model.id,
    name,
    cluster,
    image,
    instances,
    everywhere,
    cpus,
    memory_mib,
    timeouts,
    shared_with: model.shared_with,
    survives: model.survives,
    network: "host",
    ports: [
      { name: statusPort, container_port: 0, host_port: null, protocol: "tcp", public: null },
    ],
    shared_ports: portsOf(model),
    env: {
      ...keptVariables(model, statusToken),
      ...configParts(haproxyConfig(model)),
      [variables.program]: haproxyProgram,
      [variables.drainMs]: String(model.drain_ms),
      ...requestLogVariables(model),
    },
    secrets: secretsOf(model),
    certificate: certificateOf(model),
    serves_domains: servingOf(model),
    error_alert: model.error_alert,
    dns: model.dns,
    dns_secret: model.dns_secret,
    // The image's volumes hold nothing that must outlive an instance.
    scratch: ["/"],
    health,
    problems: [hasRoom],
    constraints: [...(everywhere ? [] : [oneOnEachNode]), ...(model.constraints ?? [])],
    // HAProxy ends by itself earlier, and much earlier without a successor (haproxy-program.sh).
    kill_grace_ms: lingersForMs + model.drain_ms,
    container: {
      ...noContainerOptions,
      entrypoint: ["sh", "-c", `eval "$${variables.program}"`],
      // Needed for ports below 1024 and for the hand-over directory; HAProxy then drops its other
      // rights.
      user: "0",
      stop_signal: "USR1",
      volumes: [handOverDirectory],
    },
    version: model.version,
    healthy: model.healthy,
  };
}

/** The load balancer from the cluster's service; undefined: the service is not a load balancer. */
export function fromService(
  view: ServiceView,
  state: LoadBalancerModel,
): LoadBalancerModel | undefined {
  const attributes = readKept(view.spec, state);
  if (attributes === undefined) return undefined;
  const { spec } = view;
  const constraints = spec.constraints.filter(
    ({ attribute, operator }) => attribute !== "node" || operator !== "UNIQUE",
  );
  const model: LoadBalancerModel = {
    ...state,
    ...attributes,
    ...modelOf(sameFields, { ...spec, constraints }, state),
    ...modelOf(dnsFields, spec, state),
    version: view.version,
    healthy: view.healthy,
  };
  const read = {
    ...model,
    stats_password: statsPasswordOf(model),
    ...configAttributes(haproxyConfig(model)),
  };
  return isOurs(view, read) ? read : { ...model, ...noConfig };
}

/**
 * Whether the service has only settings that follow from the attributes; nobody changed others by
 * hand.
 */
function isOurs(view: ServiceView, model: LoadBalancerModel): boolean {
  const wanted = asService(model);
  return isDeepStrictEqual(serviceInput(serviceModel(view, wanted)), serviceInput(wanted));
}

function secretsOf(model: LoadBalancerModel): ServiceModel["secrets"] {
  const secrets = (model.https?.certificates ?? []).map((own, index): [string, string] => {
    const read = readOwnCertificate(own);
    // The plan has refused a certificate that cannot be read.
    return [ownCertificateSecret(index), "pem" in read ? read.pem : ""];
  });
  const users = usersConfig(model, statsPasswordOf(model));
  if (users !== "") secrets.push([usersSecret, users]);
  return secrets.length > 0 ? Object.fromEntries(secrets) : null;
}

function certificateOf({ https }: LoadBalancerModel): ServiceModel["certificate"] {
  if (!https?.domains) return null;
  const { domains, email, directory, directory_ca } = https;
  return { domains, email, directory, directory_ca };
}

function servingOf({ serves_domains, https }: LoadBalancerModel): ServiceModel["serves_domains"] {
  if (!serves_domains) return null;
  const { email = null, directory = null, directory_ca = null } = https ?? {};
  return { https: https !== null, email, directory, directory_ca };
}

const noContainerOptions = modelOf(serviceInputFields.container.fields, {}, null);
