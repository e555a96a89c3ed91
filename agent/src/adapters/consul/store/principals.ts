import type { Principal } from "../../../model/principal";
import { places } from "../../../model/stored/places";
import type { ConsulAnswer } from "../http";
import { createConsulCall } from "../http";
import { decodeState, layoutOf } from "./layout";
import type { ConsulStoreOptions } from "./store";
import { pairsIn } from "./transaction";
import { watchPrefix } from "./watch";

/**
 * Calls back with all principals whenever one changes, until the signal aborts. Agents that are not
 * voters learn of the store in this way. `unread` names the principals that this version cannot
 * read.
 */
export function watchPrincipals(
  options: ConsulStoreOptions,
  listener: (principals: readonly Principal[], unread: readonly string[]) => void,
  signal: AbortSignal,
): void {
  const { log, address, datacenter } = options;
  const layout = layoutOf(options.cluster);
  const onAnswer = (answer: ConsulAnswer): void => {
    const { state, unreadable } = decodeState(layout, pairsIn(answer));
    for (const { key, why } of unreadable)
      log.error(
        "a stored principal cannot be read; its last readable version stays valid, if there is one",
        {
          path: key,
          why,
        },
      );
    const { principals = {}, unread = {} } = state;
    const all = Object.values(principals);
    const isUnread = ({ name }: Principal): boolean => places.principal(name) in unread;
    listener(
      all.filter((one) => !isUnread(one)),
      all.filter(isUnread).map(({ name }) => name),
    );
  };
  const target = {
    call: createConsulCall(options),
    address,
    path: `/v1/kv/${layout.principal("")}`,
    query: () => ({ ...(datacenter === undefined ? {} : { dc: datacenter }), recurse: "true" }),
  };
  void watchPrefix(target, { onAnswer, log, signal });
}
