import type { LogsQuery } from "../task";
import type { WhyView } from "../views";
import type { ApiClient } from "./api-client";
import type { CallOptions } from "./route-calls";

export interface LastWords {
  readonly taskId: string;
  /** Lines of text without colours and other control characters. */
  readonly said: string;
  /** One sentence, where the output has a known cause and a way out. */
  readonly hint: string | undefined;
}

const linesMax = 10;
/** The cause often stands above a stack trace. */
const errorLinesMax = 20;
/** A log's `tail` counts the lines of both streams, also if only one is asked for. */
const searchedLines = 10_000;
const charactersMax = 4000;

/**
 * The last lines of the most recently ended instance, because an exit code alone seldom explains a
 * failure. undefined if there was no output, or it is gone.
 */
export async function lastWords(
  failures: WhyView["failures"],
  client: Pick<ApiClient, "logs">,
  call?: CallOptions,
): Promise<LastWords | undefined> {
  const [last] = [...failures].sort((a, b) => b.atMs - a.atMs);
  if (!last) return undefined;
  try {
    const said = await endOfOutput((query) => client.logs(last.taskId, query, call), linesMax);
    return said === "" ? undefined : { taskId: last.taskId, said, hint: hintFor(said) };
  } catch {
    return undefined;
  }
}

/**
 * The last lines, and the end of standard error if they lack a part of it. A program that buffers its
 * standard output writes all its progress at the exit, after the error.
 */
export async function endOfOutput(
  logs: (query: LogsQuery) => Promise<AsyncIterable<Uint8Array>>,
  tail: number,
): Promise<string> {
  const linesOf = async (query: LogsQuery) => plain(await read(await logs(query))).split("\n");
  const last = await linesOf({ tail });
  const all = await linesOf({ tail: searchedLines, stream: "stderr" }).catch((): string[] => []);
  const errors = all.slice(-errorLinesMax);
  if (errors.every((line) => line === "" || last.includes(line))) return last.join("\n");
  const others = last.filter((line) => !errors.includes(line));
  return [...others, ...(others.length > 0 ? ["--- standard error:"] : []), ...errors].join("\n");
}

/** Messages of s6 (`can only run as pid 1`), runit (`must be run as process no 1`) and others. */
const wantsToBeFirst = /\b(run|be|as|not) (as )?(pid|process( no\.?)?) ?1\b/i;

function hintFor(said: string): string | undefined {
  return wantsToBeFirst.test(said)
    ? "Docker's own init is process 1 of its container: set container.init of the service to false."
    : undefined;
}

async function read(chunks: AsyncIterable<Uint8Array>): Promise<string> {
  const decoder = new TextDecoder();
  let text = "";
  for await (const chunk of chunks)
    text = `${text}${decoder.decode(chunk, { stream: true })}`.slice(-charactersMax);
  return text;
}

/**
 * Removes sequences that move the cursor or change colours, which would affect the surrounding
 * output.
 */
function plain(text: string): string {
  return text
    .replaceAll(/\p{Cc}\[[\d;?]*[A-Za-z]/gu, "")
    .replaceAll(/[^\P{Cc}\t\n]/gu, "")
    .trimEnd();
}
