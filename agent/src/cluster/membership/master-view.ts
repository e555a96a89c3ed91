import type { MasterRecord } from "../../model/mesh/member";

/** The newest master record from gossip. */
export class MasterView {
  private newest: MasterRecord | undefined;

  get record(): MasterRecord | undefined {
    return this.newest;
  }

  /** True if the record is new: it has a higher term, or says that the term lost its master. */
  accept(record: MasterRecord): boolean {
    const known = this.newest;
    const news =
      !known ||
      record.term > known.term ||
      (record.term === known.term && record.name === undefined && known.name !== undefined);
    if (news) this.newest = record;
    return news;
  }
}
