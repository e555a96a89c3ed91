import {
  type Fields,
  flag,
  list,
  object,
  type StoredOf,
  text,
  whole,
} from "../../model/definition/field";
import { readStored } from "../../model/definition/read";
import type { FrameworkHost } from "../../ports/framework";

const calendarTime = { min: 0, max: Number.MAX_SAFE_INTEGER } as const;
const domains = list({ of: text({}), max: 100 });

/** The cluster's account at one authority. */
const accountFields = { directory: text({}), key: text({}) } as const;

/** A certificate, from the first attempt to get it on. */
const certificateFields = {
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

export type StoredAccount = StoredOf<typeof accountFields>;
export type StoredCertificate = StoredOf<typeof certificateFields>;

const folders = { accounts: "account/", certificates: "certificate/" } as const;

/** The records of accounts and certificates, by an id without meaning. */
export class CertificateRecords {
  constructor(private readonly host: Pick<FrameworkHost, "records">) {}

  /** Throws ControlError `store-unavailable`. */
  async read(): Promise<{
    readonly accounts: readonly StoredAccount[];
    readonly certificates: ReadonlyMap<string, StoredCertificate>;
  }> {
    const { records } = this.host;
    const accounts = await records.read(folders.accounts);
    const certificates = await records.read(folders.certificates);
    return {
      accounts: [...readable(accountFields, accounts).values()],
      certificates: new Map(
        [...readable(certificateFields, certificates)].map(([name, found]) => [
          name.slice(folders.certificates.length),
          found,
        ]),
      ),
    };
  }

  putAccount(id: string, account: StoredAccount): Promise<void> {
    return this.write(folders.accounts + id, account);
  }

  /** undefined deletes the record. */
  putCertificate(id: string, certificate: StoredCertificate | undefined): Promise<void> {
    return this.write(folders.certificates + id, certificate);
  }

  private write(name: string, value: object | undefined): Promise<void> {
    return this.host.records.write(new Map([[name, value && JSON.stringify(value)]]));
  }
}

/** A damaged record counts as missing: the others must not wait for somebody to mend it. */
function readable<F extends Fields>(
  fields: F,
  records: ReadonlyMap<string, string>,
): Map<string, StoredOf<F>> {
  const found = new Map<string, StoredOf<F>>();
  for (const [name, text] of records)
    try {
      found.set(name, readStored(fields, JSON.parse(text)));
    } catch {
      continue;
    }
  return found;
}
