/**
 * Writes a record of RecordIO (Mesos' docs/recordio.md): the length of `bytes` in decimal, a line
 * feed, and the bytes.
 */
export function frame(bytes: Buffer): Buffer {
  return Buffer.concat([Buffer.from(`${bytes.length}\n`, "latin1"), bytes]);
}

/** A longer record is not an event: its length was misread, or the server is not Mesos. */
const longestRecordBytes = 64 * 1024 * 1024;

/**
 * Splits a stream of RecordIO (Mesos' docs/recordio.md) into complete records, however it arrives
 * in chunks.
 */
export class RecordReader {
  private rest: Buffer = Buffer.alloc(0);

  /** Throws RangeError if the data is not RecordIO. */
  take(chunk: Buffer): Buffer[] {
    this.rest = this.rest.length === 0 ? chunk : Buffer.concat([this.rest, chunk]);
    const records: Buffer[] = [];
    for (;;) {
      const lineFeed = this.rest.indexOf("\n");
      const length = lengthOf(this.rest.subarray(0, lineFeed < 0 ? undefined : lineFeed));
      const end = lineFeed + 1 + length;
      if (lineFeed < 0 || this.rest.length < end) return records;
      records.push(this.rest.subarray(lineFeed + 1, end));
      this.rest = this.rest.subarray(end);
    }
  }
}

function lengthOf(digits: Buffer): number {
  const length = /^\d{0,9}$/.test(digits.toString("latin1")) ? Number(digits.toString()) : NaN;
  if (length <= longestRecordBytes) return length;
  throw new RangeError("the stream is not RecordIO: a record must begin with its length");
}
