import { createHmac } from "node:crypto";
import {
  digestedText,
  noDigest,
  provisionInputFields,
  saysNothing,
  secretPurpose,
} from "@covey/agent/contract";
import type { ServiceInput, ServiceView } from "@covey/agent/contract";
import { accessOf } from "../cluster-client";
import { seedOf } from "../keys/access-key";
import { inputOf, modelOf } from "../defined/convert";
import type { ServiceModel } from "./schema";

const { pull, secretAccess, secretEnv, artifacts, files } = provisionInputFields;
const sameFields = { pull, secretAccess, secretEnv, artifacts, files };

type Input = NonNullable<ServiceInput["provision"]>;
type Provided = Pick<
  ServiceModel,
  "pull" | "registry_auth" | "secrets" | "secret_access" | "secret_env" | "artifacts" | "files"
>;

type Owner = Provided & Pick<ServiceModel, "name" | "cluster">;

/** The provision in the API's form. undefined: nothing is set. */
export function provisionInput(model: Provided): Input | undefined {
  const input = Object.entries(inputOf(provisionInputFields, model)).filter(
    ([name, value]) => !saysNothing(provisionInputFields[name as keyof Input], value),
  );
  return input.length === 0 ? undefined : Object.fromEntries(input);
}

/**
 * The provision of a service or job in the cluster, which shows only digests of secrets. If a digest is that
 * of the state's value, the state's value stays. Otherwise a note with the digest takes its place,
 * so that the plan shows a change.
 */
export function provisionModel(
  found: ServiceView["spec"]["provision"],
  state: Owner,
  owner = state.name,
): Provided {
  const { registryAuth, secrets = [] } = found ?? {};
  const value = (what: string, digest: string, prior: string | undefined): string =>
    prior !== undefined && digestOf(state.cluster, digestedText(owner, what, prior)) === digest
      ? prior
      : `(another value, with the digest ${digest})`;
  const values = secrets.map(({ name, digest }) => {
    const prior = state.secrets?.[name];
    return [name, value(secretPurpose.secret(name), digest, prior)] as const;
  });
  const fetched = found?.artifacts?.map((one) => ({ ...one, sha256: one.sha256 || noDigest }));
  return {
    ...modelOf(sameFields, { ...found, artifacts: fetched }, state),
    registry_auth: registryAuth
      ? {
          username: registryAuth.username,
          password: value(
            secretPurpose.registryPassword,
            registryAuth.passwordDigest,
            state.registry_auth?.password,
          ),
        }
      : null,
    secrets: values.length === 0 && state.secrets === null ? null : Object.fromEntries(values),
  };
}

export function digestOf(cluster: string, text: string): string {
  return createHmac("sha256", seedOf(accessOf(cluster)))
    .update(text)
    .digest("hex");
}
