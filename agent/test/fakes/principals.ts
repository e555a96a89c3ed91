import { createHash } from "node:crypto";
import { PrincipalCache } from "../../src/api/access/principal-cache";
import type { Principal } from "../../src/model/principal";
import { silentLog } from "./silent-log";

/** The principals that an agent knows. Tests set them without a store. */
export function knownPrincipals(...principals: readonly Principal[]): PrincipalCache {
  const disk = {
    boot: "",
    read: () => undefined,
    write: () => undefined,
    writeBehind: () => Promise.resolve(),
  };
  const book = new PrincipalCache({ disk, log: silentLog });
  book.take(principals);
  return book;
}

/** A principal with the token `token-of-NAME`. */
export function samplePrincipal(
  name: string,
  rights: Principal["rights"],
  more: Partial<Principal> = {},
): Principal {
  return { name, rights, tokens: [sha256(`token-of-${name}`)], certificates: [], ...more };
}

export function sha256(secret: string | Buffer): string {
  return createHash("sha256").update(secret).digest("hex");
}
