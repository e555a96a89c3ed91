import { errorMessage } from "../../model/error-message";
import type { ScopeAnswer, ScopeQuestion } from "../../model/node/scope-table";
import { askMaster, type MasterQuestions } from "../../ports/ask-master";
import { sleep } from "../../ports/clock";
import type { WatchScopes } from "../../ports/links";
import type { Log } from "../../ports/log";

const askAgainMs = 250;

type World = MasterQuestions<ScopeQuestion, ScopeAnswer> & { readonly log: Log };

/** Follows the master's table of scopes. Without a master it tells nothing. */
export function scopeWatcher(world: World): WatchScopes {
  return (listener) => {
    const over = new AbortController();
    const follow = async (): Promise<void> => {
      let has: string | undefined;
      while (!over.signal.aborted) {
        const { news } = await answerOf(world, { has }, over.signal);
        if (news) listener(news.table);
        has = news?.digest ?? has;
      }
    };
    void follow();
    return () => over.abort();
  };
}

async function answerOf(
  world: World,
  question: ScopeQuestion,
  signal: AbortSignal,
): Promise<ScopeAnswer> {
  try {
    const answer = await askMaster(world, question);
    return signal.aborted ? {} : answer;
  } catch (error) {
    world.log.debug("the master does not tell the scopes", { why: errorMessage(error) });
    await sleep(world.clock, askAgainMs, signal);
    return {};
  }
}
