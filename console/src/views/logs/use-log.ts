import { useEffect, useState } from "preact/hooks";
import type { LogEvents, LogSources } from "../../contract";
import { send } from "../../live/api";
import { follow } from "../../live/follow";
import { linesOf } from "../../live/stream-text";
import { messageOf } from "../../text/words";
import { type KeptLine, LogBook, resumedPath } from "./log-book";

/** A talkative service must not make the page draw for each of its lines. */
const drawEveryMs = 150;

export interface Log {
  readonly lines: readonly KeptLine[];
  readonly state: "connecting" | "live" | "broken" | "complete";
  readonly problem?: string | undefined;
  readonly sources?: LogSources | undefined;
}

type Update = (change: Partial<Log>) => void;
type Reader = (path: string, update: Update, stop: AbortController) => Promise<void>;

const connecting: Log = { lines: [], state: "connecting" };

/** `cause`: the log is read anew when this changes. */
export function useLog(path: string, read: Reader, cause?: unknown): Log {
  const [log, setLog] = useState(connecting);
  useEffect(() => {
    const stop = new AbortController();
    let latest = connecting;
    let isShown = true;
    let timer: number | undefined;
    const update: Update = (change) => {
      latest = { ...latest, ...change };
      timer ??= window.setTimeout(() => {
        timer = undefined;
        if (isShown) setLog(latest);
      }, drawEveryMs);
    };
    void read(path, update, stop);
    return () => {
      isShown = false;
      stop.abort();
    };
  }, [path, cause]);
  return log;
}

/** Reads the events of a service's or a task's `lines`. */
export const readLines: Reader = (path, update, stop) => {
  const book = new LogBook();
  return follow<LogEvents>(
    () => resumedPath(path, book),
    {
      on: {
        lines: (lines) => {
          book.add(lines);
          update({ lines: book.lines });
        },
        sources: (sources) => update({ sources }),
        end: () => {
          update({ state: "complete" });
          stop.abort();
        },
      },
      onOpen: () => {
        book.expectRepeats();
        update({ state: "live", problem: undefined });
      },
      onBreak: (problem, willRetry) =>
        update({ state: willRetry ? "connecting" : "broken", problem }),
    },
    stop.signal,
  );
};

/** Reads plain text, which is all that remains of a run whose container is gone. */
export const readText: Reader = async (path, update, { signal }) => {
  const book = new LogBook();
  try {
    const { body } = await send(path, { signal });
    update({ state: "live" });
    for await (const texts of body ? linesOf(body) : []) {
      book.addText(texts);
      update({ lines: book.lines });
    }
    update({ state: "complete" });
  } catch (error) {
    update({ state: "broken", problem: messageOf(error) });
  }
};
