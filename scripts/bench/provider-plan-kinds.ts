import { createCertificate } from "../../provider/src/plugin/handshake/certificate";
import { encodeAccessKey } from "../../provider/src/resources/keys/access-key";
import { agentBundle, providerBundle, providerLibraries, providerSource } from "../paths";
import type { PlannedKind } from "./plan-run";

export const terraformData: PlannedKind = {
  name: "terraform_data",
  type: "terraform_data",
  provider: undefined,
  body: (index) => `  input = "value ${index}"`,
};

export function toyThing(bundle: string): PlannedKind {
  return {
    name: "toy_thing",
    type: "toy_thing",
    provider: { bundle, address: "example.invalid/acme/toy" },
    body: (index) => `  input = "value ${index}"`,
  };
}

/** Nothing listens there, so the plan learns at once that the cluster cannot be asked. */
const refused = ["https://127.0.0.1:1"];
/** Addresses reserved for documentation (RFC 5737), from which no answer ever comes. */
const silent = ["https://192.0.2.1:7440", "https://192.0.2.2:7440", "https://192.0.2.3:7440"];

/** A service of a cluster that is described correctly but does not exist. */
export const coveyService = serviceOf("covey_service", refused);
/** The same for a cluster that does not answer, so that the plan has to wait. */
export const silentService = serviceOf("covey_service of a silent cluster", silent);

/**
 * The same values as in a `covey_service`, but in Terraform alone, without a provider and its
 * schema.
 */
export const objectData: PlannedKind = {
  ...terraformData,
  name: "terraform_data with a service's values",
  preamble: clusterKey(refused),
  body: (index) => `  input = {\n${serviceBody(index)}\n  }`,
};

function serviceOf(name: string, endpoints: readonly string[]): PlannedKind {
  return {
    name,
    type: "covey_service",
    provider: {
      bundle: providerBundle,
      files: [agentBundle, providerLibraries],
      address: providerSource,
    },
    preamble: clusterKey(endpoints),
    body: serviceBody,
  };
}

/** The access key of an existing cluster, to which each service refers. */
function clusterKey(endpoints: readonly string[]): string {
  const key = encodeAccessKey({
    cluster: "bench",
    endpoints,
    ca: createCertificate(new Date()).pem,
    token: "6f9619ff-8b86-4d01-b42d-00cf4fc964ff",
  });
  return `locals {\n  access_key = "${key}"\n}\n`;
}

function serviceBody(index: number): string {
  return `  name       = "web-${index}"
  cluster    = local.access_key
  image      = "nginx:stable"
  instances  = 3
  cpus       = 0.5
  memory_mib = 128
  ports      = [{ name = "http", container_port = 80 }]
  env        = { MODE = "production", NUMBER = "${index}" }
  health     = { http = "/", port = "http" }`;
}
