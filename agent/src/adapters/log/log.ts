import { pino } from "pino";
import type { Log, LogFields, RootLog } from "../../ports/log";
import { LineWriter } from "./line-writer";
import { LogTail } from "./log-tail";
import { withoutSecrets } from "./redaction";

export type LogLevel = "debug" | "info" | "warn" | "error";

export interface LogOptions {
  readonly level: LogLevel;
  /** Appears in every line as `name`. */
  readonly name: string;
  /** A file descriptor, or an object that takes the lines. Default: 1, stdout. */
  readonly destination?: number | { write(line: string): void };
}

/**
 * Writes one JSON line for each event: `level`, `time` (ISO 8601), `name`, the fields, `msg`. Fields
 * whose name suggests a secret are never written.
 */
export function createLog(options: LogOptions): RootLog {
  // Not a plain 1: the first use of `process.stdout` makes a pipe or socket non-blocking.
  const { destination = process.stdout.fd } = options;
  const tail = new LogTail();
  const tellGap = (lines: number): void =>
    logger.error({ lines }, "lines are missing here: the log's disk was full, or its reader hung");
  const out = typeof destination === "number" ? new LineWriter(destination, tellGap) : destination;
  const logger = pino(
    {
      level: options.level,
      base: { name: options.name },
      timestamp: pino.stdTimeFunctions.isoTime,
      formatters: { level: (label) => ({ level: label }) },
    },
    {
      write: (line: string) => {
        out.write(line);
        tail.add(line);
      },
    },
  );
  return {
    ...wrap(logger, {}),
    writeAll: (on) => {
      logger.level = on ? "debug" : options.level;
    },
    read: (offset, length) => tail.read(offset, length),
  };
}

function wrap(logger: pino.Logger, always: LogFields): Log {
  const write =
    (level: LogLevel) =>
    (message: string, fields: LogFields = {}): void => {
      if (logger.isLevelEnabled(level))
        logger[level](withoutSecrets({ ...always, ...fields }), message);
    };
  return {
    debug: write("debug"),
    info: write("info"),
    warn: write("warn"),
    error: write("error"),
    with: (fields) => wrap(logger, { ...always, ...fields }),
  };
}
