import { type Clock, withinMs } from "./clock";

const masterAgainMs = 500;

/** Puts a question that the master holds until it has news. */
export interface MasterQuestions<Question, Answer> {
  readonly clock: Clock;
  /** The master's node. Throws if none is known. */
  readonly master: () => string;
  readonly ask: (master: string, question: Question) => Promise<Answer>;
}

/** A master whose machine has died does not end the question, so a change of master must. */
export async function askMaster<Question, Answer>(
  { clock, master, ask }: MasterQuestions<Question, Answer>,
  question: Question,
): Promise<Answer> {
  const asked = master();
  const state = { isOpen: true };
  const ended = ask(asked, question).finally(() => (state.isOpen = false));
  for (;;) {
    await withinMs(clock, masterAgainMs, ended);
    if (!state.isOpen) return ended;
    if (master() !== asked) throw new Error("the cluster has another master");
  }
}
