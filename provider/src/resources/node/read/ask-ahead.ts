import type { Context } from "../engine-of";
import { encodeAccessKey } from "../../keys/access-key";
import { accessKeyOf, apiOf, decodeJoinKey } from "../../keys/join-key";
import { askAhead } from "../../plan/lists";
import { service } from "../../service/operations";
import { volume } from "../../volume/volume";
import type { NodeModel } from "../schema/schema";

/**
 * Terraform refreshes services and volumes only after all nodes, so their lists are fetched while
 * the nodes are read. That begins with the last voter, because a tunnel to a voter whose host is not
 * known yet would have to pull the state.
 */
export function askForDependents(context: Context, { cluster, address }: NodeModel): void {
  // An imported node may have no key.
  if (!cluster || address === null) return;
  const access = accessKeyOf(decodeJoinKey(cluster));
  const key = encodeAccessKey(access);
  const { readApis } = context.providerData.plan.in(key);
  const api = apiOf(address);
  readApis.add(api);
  if (access.endpoints.includes(api) && access.endpoints.every((one) => readApis.has(one)))
    askAhead(context, key, [service, volume]);
}
