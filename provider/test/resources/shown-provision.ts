import { createHmac } from "node:crypto";
import { digestedText, secretPurpose } from "@covey/agent/contract";
import type { ServiceInput } from "@covey/agent/contract";
import { token } from "./driver";

export type Provision = NonNullable<ServiceInput["provision"]>;

/** A service's or job's provision as an agent shows it. `owner` is the name, or `job NAME`. */
export function shownProvision(
  owner: string,
  provision: Provision | undefined,
): Readonly<Record<string, unknown>> | undefined {
  if (!provision) return undefined;
  const { pull, registryAuth, secrets, secretAccess, files } = provision;
  const digest = (what: string, value: string): string =>
    createHmac("sha256", token)
      .update(digestedText(owner, what, value))
      .digest("hex");
  return {
    pull,
    files,
    secretAccess,
    registryAuth: registryAuth && {
      username: registryAuth.username,
      passwordDigest: digest(secretPurpose.registryPassword, registryAuth.password),
    },
    secrets:
      secrets &&
      Object.entries(secrets).map(([name, value]) => ({
        name,
        digest: digest(secretPurpose.secret(name), value),
      })),
  };
}
