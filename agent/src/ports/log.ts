import type { Clock } from "./clock";

export type LogFields = Readonly<Record<string, unknown>>;

/** One line for each event, with facts in fields. Never contains secrets. */
export interface Log {
  debug(message: string, fields?: LogFields): void;
  info(message: string, fields?: LogFields): void;
  warn(message: string, fields?: LogFields): void;
  error(message: string, fields?: LogFields): void;
  /** The same log with additional fields on every line. */
  with(fields: LogFields): Log;
}

const errorLimit = { lines: 20, everyMs: 600_000 };

/** The same log, which writes an error only once in ten minutes, and at most 20 different ones. */
export function withoutRepeatedErrors(log: Log, clock: Pick<Clock, "nowMs">): Log {
  const written = new Set<string>();
  let sinceMs = -Infinity;
  return {
    debug: (message, fields) => log.debug(message, fields),
    info: (message, fields) => log.info(message, fields),
    warn: (message, fields) => log.warn(message, fields),
    error(message, fields) {
      if (clock.nowMs() - sinceMs >= errorLimit.everyMs) {
        sinceMs = clock.nowMs();
        written.clear();
      }
      const line = JSON.stringify([message, fields]);
      if (written.has(line) || written.size >= errorLimit.lines) return;
      written.add(line);
      log.error(message, fields);
    },
    with: (fields) => withoutRepeatedErrors(log.with(fields), clock),
  };
}

export interface LogPart {
  /** The offset of the oldest byte that is kept. */
  readonly begin: number;
  /** The number of bytes written so far. */
  readonly size: number;
  readonly data: Uint8Array;
}

/** The process's root log. */
export interface RootLog extends Log {
  /** Also writes what the configuration leaves out, until it is switched off. */
  writeAll(on: boolean): void;
  /** At most `length` bytes of the log from `offset` on, as far as they are kept. */
  read(offset: number, length: number): LogPart;
}
