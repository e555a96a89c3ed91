import type { Authority } from "../../ports/authority";
import type { FrameworkHost } from "../../ports/framework";
import type { CertificateRecords, StoredAccount } from "./records";

export interface Account {
  readonly key: string;
  readonly thumbprint: string;
}

/** The cluster's accounts, one at each authority. They are made when they are first needed. */
export class Accounts {
  /** By directory. */
  private readonly found = new Map<string, Account>();
  private readonly underWay = new Map<string, Promise<Account>>();

  constructor(
    private readonly host: Pick<FrameworkHost, "random">,
    private readonly authority: Authority,
    private readonly records: CertificateRecords,
  ) {}

  take(stored: readonly StoredAccount[]): void {
    for (const { directory, key } of stored)
      if (!this.found.has(directory)) this.found.set(directory, this.withThumbprint(key));
  }

  /** undefined: there is none yet. */
  known(directory: string): Account | undefined {
    return this.found.get(directory);
  }

  /** Throws ControlError `store-unavailable`. */
  at(directory: string): Promise<Account> {
    const known = this.found.get(directory) ?? this.underWay.get(directory);
    if (known) return Promise.resolve(known);
    const made = this.make(directory).finally(() => this.underWay.delete(directory));
    this.underWay.set(directory, made);
    return made;
  }

  private async make(directory: string): Promise<Account> {
    const key = await this.authority.newKey();
    await this.records.putAccount(this.host.random.hex(8), { directory, key });
    const account = this.withThumbprint(key);
    this.found.set(directory, account);
    return account;
  }

  private withThumbprint(key: string): Account {
    return { key, thumbprint: this.authority.thumbprint(key) };
  }
}
