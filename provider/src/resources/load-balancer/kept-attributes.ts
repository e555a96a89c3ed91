/** HAProxy's configuration cannot be read back, so the service's environment keeps the attributes. */
import {
  attributeName,
  balancerEnv,
  balancerFields,
  balancerOf,
  errorAlertField,
  httpsPortFields,
  type ServiceView,
} from "@covey/agent/contract";
import { modelOf } from "../defined/convert";
import { routeSettings } from "./backends";
import type { Balancing } from "./balancing";
import { acmeFields } from "./https-schema";
import { frontendsOf } from "./ports";
import { reportsSocketOf } from "./request-log";
import type { LoadBalancerModel } from "./schema";

const names = Object.entries(balancerFields).map(([name, field]) => attributeName(name, field));

/** The variables by which agents know the load balancer. */
export function keptVariables(balancing: Balancing, statusToken: string): Record<string, string> {
  const { https } = balancing;
  const frontends = frontendsOf(balancing);
  const serving = frontends.find(({ servesDomains }) => servesDomains);
  const settings = {
    ...Object.fromEntries(Object.entries(balancing).filter(([name]) => names.includes(name))),
    ...(https && { https: { port: https.port, http_port: https.http_port } }),
    loopback_ports: frontends.filter(({ listener }) => listener.loopback).map(({ port }) => port),
  };
  return balancerEnv(settings, {
    statusToken,
    routeOptions: serving && routeSettings(serving.listener, balancing).options,
    reportsSocket: reportsSocketOf(balancing),
  });
}

/**
 * The attributes of the cluster's service. Secrets come from `state`, because the cluster shows only
 * their digests. undefined: the service is not a load balancer.
 */
export function readKept(
  spec: ServiceView["spec"],
  state: LoadBalancerModel,
): Partial<LoadBalancerModel> | undefined {
  const { settings } = balancerOf(spec) ?? {};
  if (!settings) return undefined;
  const errorAlert = spec.errorAlert ?? settings.errorAlert;
  return {
    ...modelOf({ errorAlert: errorAlertField }, { errorAlert }, state),
    ...modelOf(balancerFields, settings, state),
    https: settings.https
      ? {
          ...modelOf(httpsPortFields, settings.https, null),
          ...modelOf(acmeFields, spec.certificate ?? spec.servesDomains ?? {}, state.https),
          certificates: state.https?.certificates ?? null,
        }
      : null,
  };
}
