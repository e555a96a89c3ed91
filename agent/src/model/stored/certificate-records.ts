/** The stored form of accounts and certificates, which a restore reads too. */
import { flag, list, object, text, whole } from "../definition/field";

const calendarTime = { min: 0, max: Number.MAX_SAFE_INTEGER } as const;
const domains = list({ of: text({}), max: 100 });

/** The cluster's account at one authority. */
export const accountFields = { directory: text({}), key: text({}) } as const;

/** A certificate, from the first attempt to get it on. */
export const certificateFields = {
  directory: text({}),
  domains,
  issued: object({
    optional: true,
    fields: {
      chain: text({}),
      key: text({}),
      fingerprint: text({}),
      notAfterMs: whole(calendarTime),
      /** When its successor is ordered. */
      renewMs: whole(calendarTime),
    },
  }),
  /** An order under way, which the next master continues. `url`: the authority has it. */
  ordered: object({ optional: true, fields: { key: text({}), url: text({ optional: true }) } }),
  /** The authority's last answer, if it issued nothing. */
  refused: object({
    optional: true,
    fields: {
      /** In a row. */
      times: whole({ min: 0, max: 1_000_000 }),
      why: text({}),
      /** The authority is not asked before. */
      untilMs: whole(calendarTime),
      /** The authority has named that time, so nobody may shorten the pause. */
      isOrder: flag({ optional: true, unless: false }),
    },
  }),
  /** When the authority was last asked although the cluster's own check had failed. */
  doubtedMs: whole({ ...calendarTime, optional: true }),
} as const;
