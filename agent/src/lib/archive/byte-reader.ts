/** Far more than two paths of 4096 bytes need, even with each byte escaped. */
const lineMax = 128 * 1024;

/** Reads exact amounts from a stream. Each call rejects if the stream ends too early. */
export class ByteReader {
  private readonly chunks: AsyncIterator<Uint8Array>;
  private rest = Buffer.alloc(0);

  constructor(stream: AsyncIterable<Uint8Array>) {
    this.chunks = stream[Symbol.asyncIterator]();
  }

  async take(bytes: number): Promise<Buffer> {
    if (this.rest.length < bytes) await this.fill(bytes);
    const taken = this.rest.subarray(0, bytes);
    this.rest = this.rest.subarray(bytes);
    return taken;
  }

  async line(): Promise<string> {
    for (;;) {
      const end = this.rest.indexOf("\n");
      if (end !== -1) return (await this.take(end + 1)).toString();
      if (this.rest.length > lineMax) throw new Error("the archive is damaged: a line has no end");
      await this.fill(this.rest.length + 1);
    }
  }

  private async fill(bytes: number): Promise<void> {
    const parts: Uint8Array[] = [this.rest];
    for (let { length } = this.rest; length < bytes;) {
      const next = await this.chunks.next();
      if (next.done) throw new Error("the archive was cut off");
      parts.push(next.value);
      length += next.value.length;
    }
    this.rest = Buffer.concat(parts);
  }
}
