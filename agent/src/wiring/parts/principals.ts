import { watchPrincipals } from "../../adapters/consul/store/principals";
import { PrincipalCache } from "../../api/access/principal-cache";
import type { NodePart, PartContext } from "../part";

/** Keeps a copy of the principals, so that the API admits them without a master. */
export function principalsPart({ disk, log, store }: PartContext): NodePart {
  const principals = new PrincipalCache({ disk, log });
  const over = new AbortController();
  return {
    api: { principals },
    start: () => watchPrincipals(store, (...all) => principals.take(...all), over.signal),
    stop: () => over.abort(),
  };
}
