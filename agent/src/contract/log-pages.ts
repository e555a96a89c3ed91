import type { LogPage } from "./log-search";

/** The pages of one search. `ask` gets the cursor. */
export async function* pagesOf(
  ask: (cursor: string | undefined) => Promise<LogPage>,
): AsyncGenerator<LogPage, undefined> {
  let cursor: string | undefined;
  do {
    const page = await ask(cursor);
    yield page;
    cursor = page.next;
  } while (cursor !== undefined);
}
