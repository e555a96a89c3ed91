/**
 * The settings and what was told are items of the desired state, not records: each voter has a copy of
 * those, so a master that is elected while Consul is down knows both.
 */
import {
  decimal,
  flag,
  list,
  object,
  type StoredOf,
  text,
  whole,
} from "../../model/definition/field";
import { readStored } from "../../model/definition/read";
import type { DesiredChange, DesiredState } from "../../model/desired-state";
import { notifyFields } from "../../model/notify";
import type { FrameworkHost } from "../../ports/framework";
import { StoredCollection } from "../kit/stored-items";
import type { Alert } from "./ledger";
import { oneLine } from "./message";

const word = text({});
const any = { min: 0, max: Number.MAX_SAFE_INTEGER } as const;
const optional = { optional: true } as const;
/** `id` stays with a URL. */
const known = { id: word, name: word, digest: word };

const settingsFields = {
  receivers: list({
    ...any,
    of: object({ fields: { ...notifyFields.receivers.of.fields, ...known } }),
  }),
  heartbeat: object({ ...optional, fields: { ...notifyFields.heartbeat.fields, ...known } }),
};

const problemFields = {
  ...{ kind: word, name: word, cause: word, severity: word, message: word },
  member: whole({ ...any, ...optional }),
};

const alertFields = {
  problem: object({ fields: problemFields }),
  sinceMs: decimal(any),
  untilMs: decimal({ ...any, ...optional }),
  flapping: flag(optional),
  effectOf: text(optional),
  owed: list({ ...any, of: word }),
};

const toldFields = {
  alerts: list({ ...any, of: object({ fields: alertFields }) }),
  refusals: list({ ...any, of: object({ fields: { id: word, answer: word } }) }),
};

export type Settings = StoredOf<typeof settingsFields>;
export type Target = StoredOf<typeof known> & { readonly url: string };

export interface Told extends Pick<StoredOf<typeof toldFields>, "refusals"> {
  readonly alerts: readonly Alert[];
}

/** Keeps the most alerts with the longest names below the store's limit for a value. */
const messageKept = 120;

export class StoredAlerts {
  private readonly items = new StoredCollection<object>("alerts", (value, name) =>
    name === "notify" ? readStored(settingsFields, value) : readStored(toldFields, value),
  );

  reportUnread(host: FrameworkHost): void {
    this.items.reportUnread(host, "alerts may be missing or repeated");
  }

  /** The name of an item determines its type. */
  in(state: DesiredState): { settings: Settings | undefined; told: Told | undefined } {
    const { items } = this.items.in(state);
    return {
      settings: items.get("notify") as Settings | undefined,
      told: items.get("told") as Told | undefined,
    };
  }

  putSettings(settings: Settings): DesiredChange {
    return this.items.put("notify", settings);
  }

  putTold({ alerts, refusals }: Told): DesiredChange {
    const short = alerts.map(({ problem, ...alert }) => ({
      ...alert,
      problem: { ...problem, message: oneLine(problem.message, messageKept) },
    }));
    return this.items.put("told", readStored(toldFields, { alerts: short, refusals }));
  }

  removeAll(): DesiredChange[] {
    return [this.items.remove("notify"), this.items.remove("told")];
  }
}
