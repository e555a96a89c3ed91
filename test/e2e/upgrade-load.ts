import { Questions } from "../../agent/test/consul/questions";
import { type Asked, Traffic } from "./traffic";

const enough = 20;

interface Load {
  /** The listeners to send requests to, by a name for messages. */
  readonly listeners: Readonly<Record<string, Asked>>;
  /** Addresses of the name servers to ask, if any. */
  readonly nodes: readonly string[];
  readonly name: string;
}

interface Losses {
  /** Requests that failed, and questions with a wrong answer or none. */
  readonly lost: readonly string[];
  /** Questions that were answered only at the second time. */
  readonly repeated: readonly string[];
}

/** Sends requests and DNS questions from before `work` begins until after it has ended. */
export async function underLoad(load: Load, work: () => Promise<void>): Promise<Losses> {
  const traffics = Object.entries(load.listeners).map(([name, asked]) => ({
    name,
    traffic: new Traffic(asked),
  }));
  const questions = new Questions(load.nodes, load.name);
  const flow = () =>
    Promise.all([
      questions.flow(load.nodes.length > 0 ? enough : 0),
      ...traffics.map(({ traffic }) => traffic.flows(enough)),
    ]);
  try {
    await flow();
    await work();
    await flow();
  } finally {
    await Promise.all([questions.stop(), ...traffics.map(({ traffic }) => traffic.stop())]);
  }
  const lost = traffics.flatMap(({ name, traffic: { failures, cutOff } }) => [
    ...failures.map((failure) => `${name}: ${failure}`),
    ...(cutOff > 0 ? [`${name}: ${cutOff} answers were cut off`] : []),
  ]);
  const counts = traffics.map(({ name, traffic }) => `${traffic.answered} by ${name}`).join(", ");
  process.stderr.write(
    `upgrade: answered ${counts}, ${questions.answered} by DNS (${questions.repeated.length} repeated)\n`,
  );
  return { lost: [...lost, ...questions.failures], repeated: questions.repeated };
}
