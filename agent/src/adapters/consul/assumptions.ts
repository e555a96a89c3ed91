/**
 * Tries what the store and DNS rely on, against the user's own Consul. Covey's tests cannot run every
 * version of it. The trial uses keys and a service of its own, and removes them.
 */
import { type ConsulAnswer, type ConsulCall, explainAnswer, parseAnswer } from "./http";
import { keyReader } from "./store/key-reader";
import { kvPath, type Operation, pairsIn, toWire } from "./store/transaction";

const deadlineMs = 8000;
/** Near the limit of `checkSize`, once it is encoded. */
const largeBytes = 370_000;

export interface TrialPlace {
  readonly call: ConsulCall;
  readonly address: string;
  readonly datacenter: Readonly<Record<string, string>>;
  /** Ends with a slash. Nothing else has keys below it. */
  readonly prefix: string;
  /** No other service has this name. */
  readonly service: string;
  /** Resolves to whether the name comes to have an address, or to have none. undefined: there is no DNS. */
  readonly comesTo: ((name: string, hasAddress: boolean) => Promise<boolean>) | undefined;
}

/** Resolves to the first assumption that fails, or to undefined. Throws if Consul gives no answer. */
export async function failedAssumption(place: TrialPlace): Promise<string | undefined> {
  const trial = new Trial(place);
  // A killed agent may have left its keys.
  await trial.cleanUp();
  try {
    for (const [assumption, holds] of Object.entries(assumptions))
      if (!(await holds(trial))) return assumption;
    return undefined;
  } finally {
    await trial.cleanUp();
  }
}

class Trial {
  constructor(readonly place: TrialPlace) {}

  key(name: string): string {
    return this.place.prefix + name;
  }

  /** A refusal is an answer, but an agent without a leader or without rights has given none. */
  async ask(request: Omit<Parameters<ConsulCall>[0], "deadlineMs">): Promise<ConsulAnswer> {
    const answer = await this.place.call({ ...request, deadlineMs });
    if (answer.status < 500 && answer.status !== 403) return answer;
    throw new Error(explainAnswer(answer, this.place.address));
  }

  run(...operations: Operation[]): Promise<ConsulAnswer> {
    const body = operations.map((one) => toWire({ ...one, key: this.key(one.key) }));
    return this.ask({ method: "PUT", path: "/v1/txn", query: this.place.datacenter, body });
  }

  async succeeds(...operations: Operation[]): Promise<boolean> {
    return (await this.run(...operations)).status === 200;
  }

  async indexOfKey(key: string): Promise<number> {
    return pairsIn(await this.run({ verb: "get", key }))[0]?.modifyIndex ?? 0;
  }

  indexOfPrefix(): Promise<number | undefined> {
    const { call, datacenter, prefix } = this.place;
    return keyReader(call, datacenter, deadlineMs).indexOf(prefix);
  }

  async setHealth(Status: string): Promise<void> {
    const path = `/v1/agent/check/update/service:${this.place.service}`;
    await this.ask({ method: "PUT", path, body: { Status } });
  }

  async cleanUp(): Promise<void> {
    const { call, prefix, service, datacenter } = this.place;
    const query = { ...datacenter, recurse: "true" };
    await call({ method: "DELETE", path: kvPath(prefix), query, deadlineMs });
    await call({ method: "PUT", path: `/v1/agent/service/deregister/${service}`, deadlineMs });
  }
}

const set = (key: string, value = "1"): Operation => ({ verb: "set", key, value });

/** In this order, because each builds on those before it. */
const assumptions: Readonly<Record<string, (trial: Trial) => Promise<boolean>>> = {
  "a transaction takes 64 operations": (trial) =>
    trial.succeeds(...Array.from({ length: 64 }, (_, number) => set(`${number}`))),

  "a transaction takes a large value": (trial) => trial.succeeds(set("0", "x".repeat(largeBytes))),

  async "a transaction with an outdated index changes nothing"(trial) {
    const index = await trial.indexOfKey("0");
    const fence = { verb: "check-index", key: "0", index } as const;
    if (!(await trial.succeeds(fence, set("0")))) return false;
    const late = await trial.run(fence, set("late"));
    return late.status === 409 && trial.succeeds({ verb: "check-not-exists", key: "late" });
  },

  async "only one writer can create a key"(trial) {
    const create = { verb: "cas", key: "new", index: 0 } as const;
    return (await trial.succeeds(create)) && !(await trial.succeeds(create));
  },

  async "a transaction reads all keys below a prefix"(trial) {
    // These are 1, and 10 to 19.
    return pairsIn(await trial.run({ verb: "get-tree", key: "1" })).length === 11;
  },

  async "the index of a prefix is that of its last write"(trial) {
    await trial.run(set("1", "2"));
    return (await trial.indexOfPrefix()) === (await trial.indexOfKey("1"));
  },

  async "a deletion raises the index of its prefix"(trial) {
    const before = (await trial.indexOfPrefix()) ?? Infinity;
    await trial.run({ verb: "delete", key: "2" });
    return ((await trial.indexOfPrefix()) ?? 0) > before;
  },

  async "a waiting read returns with the next write"(trial) {
    const { prefix, datacenter } = trial.place;
    const index = (await trial.indexOfPrefix()) ?? 0;
    const query = { ...datacenter, keys: "true", index: `${index}`, wait: "5s" };
    const waiting = trial.ask({ method: "GET", path: kvPath(prefix), query });
    const [answer] = await Promise.all([waiting, trial.run(set("next"))]);
    return answer.index > index && (parseAnswer(answer) as string[]).includes(trial.key("next"));
  },

  async "DNS answers with a healthy instance"(trial) {
    const { service: Name, comesTo } = trial.place;
    if (!comesTo) return true;
    const Check = { TTL: "1m", DeregisterCriticalServiceAfter: "1m" };
    await trial.ask({ method: "PUT", path: "/v1/agent/service/register", body: { Name, Check } });
    await trial.setHealth("passing");
    return comesTo(`${Name}.service.consul`, true);
  },

  async "DNS leaves out an instance that fails its check"(trial) {
    const { service, comesTo } = trial.place;
    if (!comesTo) return true;
    await trial.setHealth("critical");
    return comesTo(`${service}.service.consul`, false);
  },
};
