import type { StoredOf } from "../../model/definition/field";
import { readStored } from "../../model/definition/read";
import { accountFields, certificateFields } from "../../model/stored/certificate-records";
import type { Authority } from "../../ports/authority";
import { type RecordHost, type RecordKind, RecordReader } from "../kit/record-reader";

export type StoredAccount = StoredOf<typeof accountFields>;
export type StoredCertificate = StoredOf<typeof certificateFields>;

const accountRecords: RecordKind<StoredAccount> = {
  framework: "services",
  folder: "account/",
  read: (value) => readStored(accountFields, value),
  effect: "the cluster uses a new account at that authority",
};

const certificateRecords: RecordKind<StoredCertificate> = {
  framework: "services",
  folder: "certificate/",
  read: (value) => readStored(certificateFields, value),
  effect: "its services keep the certificate that they have until a new one is issued",
};

/**
 * The records of accounts and certificates, by an id without meaning. The successor of a record that
 * cannot be read gets another id, so no key is overwritten.
 */
export class CertificateRecords {
  private readonly accounts: RecordReader<StoredAccount>;
  private readonly certificates: RecordReader<StoredCertificate>;

  constructor(
    private readonly host: RecordHost,
    authority: Pick<Authority, "thumbprint">,
  ) {
    const read = (value: unknown): StoredAccount => {
      const account = accountRecords.read(value);
      try {
        authority.thumbprint(account.key);
      } catch {
        throw new Error("key is not a private key");
      }
      return account;
    };
    this.accounts = new RecordReader(host, { ...accountRecords, read });
    this.certificates = new RecordReader(host, certificateRecords);
  }

  /** Throws ControlError `store-unavailable`. */
  async read(): Promise<{
    readonly accounts: readonly StoredAccount[];
    readonly certificates: ReadonlyMap<string, StoredCertificate>;
    readonly lacksCertificate: boolean;
  }> {
    const accounts = await this.accounts.read();
    const { found, unread } = await this.certificates.read();
    return {
      accounts: [...accounts.found.values()],
      certificates: found,
      lacksCertificate: unread.size > 0,
    };
  }

  putAccount(id: string, account: StoredAccount): Promise<void> {
    return this.write(accountRecords.folder + id, account);
  }

  /** undefined deletes the record. */
  putCertificate(id: string, certificate: StoredCertificate | undefined): Promise<void> {
    return this.write(certificateRecords.folder + id, certificate);
  }

  private write(name: string, value: object | undefined): Promise<void> {
    return this.host.records.write(new Map([[name, value && JSON.stringify(value)]]));
  }
}
