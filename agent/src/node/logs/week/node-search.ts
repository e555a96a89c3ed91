import { fitsAny, isInScopes } from "../../../model/access/scopes";
import { Semaphore } from "../../../model/semaphore";
import type { Clock } from "../../../ports/clock";
import type { NodeAnswer, NodeQuestion } from "../../../ports/log-search";
import { outputTimeOf, wallMsOf } from "../../../ports/output-copies";
import { FileScan } from "./file-scan";
import { missing, unread } from "./gaps";
import type { LogCollector } from "../log-collector";
import { compare, folderOf, ownerOf, type Period } from "./log-files";
import type { LogStore } from "./log-store";

interface SearchWorld {
  readonly self: string;
  readonly clock: Clock;
  readonly store: LogStore;
  readonly collector: Pick<LogCollector, "catchUp">;
}

/** A call that has waited this long for the newest lines or for its turn answers without progress. */
const waitMs = 1000;
/** After this time, a search goes on without the newest lines of a task, and says so. */
const patienceMs = 10_000;
const most = { tasks: 200, gaps: 20 } as const;

/** Searches this node's files in short calls. Nothing of a search stays between its calls. */
export class NodeSearch {
  /** Node.js has four threads for all files and all compression. */
  private readonly turns = new Semaphore(2);

  constructor(private readonly world: SearchWorld) {}

  async answer(question: NodeQuestion): Promise<NodeAnswer> {
    const { self, clock, collector } = this.world;
    const { after, ageMs, until } = question;
    const notYet = { lines: [], gaps: [], tasks: [], upTo: after };
    const isChosen = chooser(question);
    const isPatient = ageMs < patienceMs;
    const behind = await collector.catchUp(
      (task) => isChosen({ folder: folderOf(task), task }),
      Math.max(ageMs, until === undefined ? 0 : clock.wallMs() - wallMsOf(until)),
      isPatient ? waitMs : 0,
    );
    if (isPatient && behind.some(({ hasFailed }) => !hasFailed)) return notYet;
    const queuedMs = clock.nowMs();
    return this.turns.run(async () => {
      if (clock.nowMs() - queuedMs > waitMs) return notYet;
      const answer = await this.scan(question, isChosen);
      const gaps = [...answer.gaps, ...behind.map(({ task }) => unread(self, task))];
      return { ...answer, gaps: gaps.slice(0, most.gaps) };
    });
  }

  private async scan(question: NodeQuestion, isChosen: Chooser): Promise<NodeAnswer> {
    const { self, store } = this.world;
    const since = question.since === undefined ? "0" : outputTimeOf(wallMsOf(question.since));
    const until = question.until === undefined ? "9" : outputTimeOf(wallMsOf(question.until));
    const isWanted = (one: Period): boolean =>
      one.last >= since && one.first < until && isChosen(one);
    const before = await store.list();
    const files = before.files.filter(isWanted).sort((a, b) => compare(b.last, a.last));
    const scan = new FileScan(this.world, { ...question, since, until }, before.files);
    await scan.run(files);
    // Files may have been removed meanwhile.
    const now = await store.list();
    // The oldest files go first, so a task that has its first one has lost none.
    const isUncut = now.files.some(({ task, number }) => task === question.task && number === 1);
    const losses = now.losses.filter(({ task }) => task !== "" || !isUncut);
    return {
      lines: scan.found.lines,
      upTo: scan.found.upTo,
      gaps: [
        ...[...scan.damaged].map((file) => missing(self, file, "damaged")),
        ...losses.filter(isWanted).map((loss) => missing(self, loss, loss.cause)),
      ],
      tasks: [...new Set(files.map(({ task }) => task))].slice(0, most.tasks),
    };
  }
}

type Chooser = (one: Pick<Period, "folder" | "task">) => boolean;

function chooser(question: NodeQuestion): Chooser {
  const { roles, scopes, names = "*", except = "", task: wanted } = question;
  const patterns = names.split(",");
  const excepted = new Set(except.split(","));
  const isOwnerChosen = (folder: string): boolean => {
    const { role, name } = ownerOf(folder);
    if (roles?.includes(role) === false || excepted.has(name)) return false;
    if (wanted?.startsWith(`${name}.`) === false) return false;
    return (!scopes || isInScopes(scopes, role, name)) && fitsAny(patterns, name);
  };
  const owners = new Map<string, boolean>();
  return ({ folder, task }) => {
    if (!owners.has(folder)) owners.set(folder, isOwnerChosen(folder));
    if (owners.get(folder) !== true) return false;
    if (task === "") return true;
    return !excepted.has(task) && (wanted === undefined || `${task}.`.startsWith(`${wanted}.`));
  };
}
