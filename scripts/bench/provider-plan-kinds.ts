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

/** A service of a cluster that is described correctly but does not exist. */
export const coveyService: PlannedKind = {
  name: "covey_service",
  type: "covey_service",
  provider: {
    bundle: providerBundle,
    files: [agentBundle, providerLibraries],
    address: providerSource,
  },
  preamble: clusterKey(),
  body: serviceBody,
};

/**
 * The same values as in a `covey_service`, but in Terraform alone, without a provider and its
 * schema.
 */
export const objectData: PlannedKind = {
  ...terraformData,
  name: "terraform_data with a service's values",
  preamble: clusterKey(),
  body: (index) => `  input = {\n${serviceBody(index)}\n  }`,
};

/** The access key of an existing cluster, to which each service refers. */
function clusterKey(): string {
  const key = encodeAccessKey({
    cluster: "bench",
    // Nothing listens there, so the plan learns at once that the cluster cannot be asked.
    endpoints: ["https://127.0.0.1:1"],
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
