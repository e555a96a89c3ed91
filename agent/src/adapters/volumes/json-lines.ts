/** Values on a stream, one JSON text a line. A last line tells a whole answer from one that was cut. */
import { once } from "node:events";
import type { Readable, Writable } from "node:stream";

const lastLine = "end";

/** Leaves the stream open after a failure, so that it can still carry the error. */
export async function writeLines(
  stream: Writable,
  values: AsyncIterable<object> | Iterable<object>,
  signal: AbortSignal,
): Promise<void> {
  for await (const value of values)
    if (!stream.write(Buffer.from(`${JSON.stringify(value)}\n`)))
      await once(stream, "drain", { signal });
  // Not as the argument of `end`, which a gRPC stream takes for metadata.
  stream.write(Buffer.from(`${lastLine}\n`));
  stream.end();
}

export async function* readLines<T>(stream: Readable): AsyncGenerator<T> {
  const decoder = new TextDecoder();
  let rest = "";
  for await (const chunk of stream as AsyncIterable<Buffer>) {
    const lines = (rest + decoder.decode(chunk, { stream: true })).split("\n");
    rest = lines.pop() ?? "";
    for (const line of lines) {
      if (line === lastLine) return;
      yield JSON.parse(line) as T;
    }
  }
  throw new Error("the source's answer was cut off");
}
