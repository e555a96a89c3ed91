/** Says why a key that has no match does or does not matter. */
import type { OtherKey } from "./load/model";
import type { Notes } from "./notes";

const harmless: readonly (readonly [RegExp, string])[] = [
  [/(?:^|\.)x-/, "an extension has no effect"],
  [/^(?:stdin_open|tty|attach)$/, "a container has no terminal; covey exec opens one"],
  [/^develop/, "a deploy takes the place of watching files"],
  [
    /^build\.(?:cache|no_cache|pull|tags|labels|network|shm_size)/,
    "Covey builds with Docker's defaults",
  ],
  [
    /^deploy\.(?:restart_policy|update_config|rollback_config|endpoint_mode)/,
    "Covey has its own rules for restarts and updates",
  ],
  [/^deploy\.placement\.preferences/, "instances spread over the nodes; see Constraint.groupBy"],
  [/^(?:cpu_|cpuset|mem_swap|memswap|oom_|blkio)/, "Covey limits only processors and memory"],
  [/^security_opt/, "containers run with Docker's default profiles"],
  [/^dns(?:_opt)?(?:$|\[)/, "containers ask the node's resolvers"],
  [/^(?:ports|volumes)\[\d+\]\.|^depends_on\.|^annotations/, "it has no effect"],
];

/** Values with which a key that is mostly harmless changes the app, as `KEY=JSON`. */
const harmful =
  /^security_opt.*(?:seccomp|apparmor)|^dns(?:\[\d+\])?=.*"(?:10|127|172|192)\.|^volumes\[.*=.*shared|\.internal=true/;

const reasons: readonly (readonly [RegExp, string])[] = [
  [/^networks\..*address$/, "a container has no fixed address; use the name of its link"],
  [/^runtime$/, "it must be a runtime's name, such as runsc"],
  [/^security_opt/, "containers run with Docker's default profiles; try capAdd"],
  [/^dns/, "containers ask the node's resolvers: add this one there"],
  [/^volumes\[/, "mounts do not propagate between containers and the node"],
  [
    /^networks\..*\.internal$/,
    "its containers can reach the Internet: if they must not, give them nodes of their own by a constraint, and limit those nodes' outgoing traffic in your provider's firewall",
  ],
  [/^gpus|^deploy\.resources\.reservations\.devices/, "ask for GPUs by the prop gpus"],
];

/** @param weight of a key about which nothing is known */
export function noteOtherKeys(
  notes: Notes,
  keys: readonly OtherKey[],
  weight: "add" | "todo",
): void {
  // The values stay out of the notes, because they may be secrets.
  for (const { key, value, unset, why: ofLoader } of keys) {
    const [, fine] = harmless.find(([pattern]) => pattern.test(key)) ?? [];
    const [, why = "Covey has no such setting"] = reasons.find(([one]) => one.test(key)) ?? [];
    if (unset?.length)
      notes.todo(key, `it needs ${unset.join(" and ")}: set that and import again`);
    else if (harmful.test(`${key}=${JSON.stringify(value)}`)) notes.todo(key, why);
    else if (ofLoader !== undefined) notes[fine === undefined ? weight : "add"](key, ofLoader);
    else if (fine === undefined) notes[weight](key, why);
    else notes.add(key.replace(/\[\d+\]/, ""), fine);
  }
}
