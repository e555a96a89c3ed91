import { servicesRole } from "../../../model/sharing/role";
import { ContainerError } from "../../../ports/containers";
import type { RootLog } from "../../../ports/log";
import type { AskedAgent, SchedulerCluster } from "../../../ports/control/scheduler-door";
import type { TaskOutput } from "../../../ports/task-output";
import { inSeconds } from "../answers";
import { CallRefused, clip, TaskRefused } from "../refusal";
import { kernelTaskId } from "../tasks/task-id";
import type { ReadFile } from "./messages";

interface FilesWorld {
  readonly log: RootLog;
  readonly output: TaskOutput;
}

/** The most bytes of one answer: 16 pages of memory, as in Mesos (src/files/files.cpp). */
const longestBytes = 65_536;
/** An engine returns a log only from its beginning, so each part costs the whole log. */
const mostReaders = 8;
const patienceMs = 10_000;

const agentLogs: ReadonlySet<string> = new Set(["/master/log", "/slave/log"]);
/**
 * The path that Mesos' agents use (src/slave/paths.cpp, `getExecutorVirtualPath`), with or without
 * their work_dir.
 */
const sandboxRule =
  /^.*\/frameworks\/([^/]+)\/executors\/([^/]+)\/runs\/latest(?:\/(stdout|stderr))?$/;

/**
 * The files that an agent has in Mesos' view: the end of its own log, and the output of its tasks.
 * All methods throw CallRefused or ControlError.
 */
export class Files {
  private readers = 0;

  constructor(private readonly world: FilesWorld) {}

  async list(path: string, asked: AskedAgent | SchedulerCluster): Promise<object> {
    const { id, stream } = sandboxOf(path);
    await this.open({ id, stream: "both" }, asked, () => Promise.resolve());
    if (stream) return {};
    return {
      file_infos: ["stderr", "stdout"].map((name) => ({ path: `${path}/${name}`, nlink: 1 })),
    };
  }

  async read(file: ReadFile, asked: AskedAgent | SchedulerCluster): Promise<object> {
    const { path, offset, length = longestBytes } = file;
    const part = { offset, length: Math.min(length, longestBytes) };
    if (agentLogs.has(path)) return this.readLog(part, asked);
    const { id, stream } = sandboxOf(path);
    if (!stream) throw new CallRefused(400, `${clip(path)} is a directory`);
    return this.open({ id, stream }, asked, (words) => partOf(words, part));
  }

  private readLog({ offset, length }: Part, asked: AskedAgent): object {
    asked.demandOperator("read the log of an agent");
    const { begin, size, data } = this.world.log.read(offset, length);
    if (offset >= begin) return { size, data: base64(data) };
    throw new CallRefused(
      400,
      `only the part from byte ${begin} on is kept here; the agent's supervisor has the complete log`,
    );
  }

  private async open<T>(
    { id, stream }: { readonly id: string; readonly stream: "stdout" | "stderr" | "both" },
    asked: AskedAgent | SchedulerCluster,
    use: (words: AsyncIterable<Uint8Array>) => Promise<T>,
  ): Promise<T> {
    if ("master" in asked) leadElsewhere(id, asked);
    asked.demandTask(id);
    if (this.readers >= mostReaders)
      throw new CallRefused(
        503,
        `${this.readers} files are being read from this agent`,
        inSeconds(1),
      );
    const over = new AbortController();
    const timer = setTimeout(() => over.abort(), patienceMs);
    this.readers++;
    try {
      const query = { follow: false, tail: undefined, sinceMs: undefined, stream };
      const words = await this.world.output.logs(id, query, over.signal);
      if (!words) throw noSuchFile();
      return await use(words);
    } catch (error) {
      if (!(error instanceof ContainerError)) throw error;
      throw new CallRefused(503, error.message, inSeconds(5));
    } finally {
      this.readers--;
      clearTimeout(timer);
      over.abort();
    }
  }
}

/** Redirects to the agent that has the task, unless it is this one. */
function leadElsewhere(id: string, { agent, master }: SchedulerCluster): void {
  const place = master.placeOf(id);
  if (place === agent.status().node) return;
  const api = place === undefined ? undefined : agent.apiOf(place);
  if (place === undefined || api === undefined) throw noSuchFile();
  const location = `${api.replace(/^https:/, "")}/api/v1?at=${encodeURIComponent(place)}`;
  throw new CallRefused(307, "", { location });
}

function noSuchFile(): CallRefused {
  return new CallRefused(404, "No such file or directory");
}

/** `id` is the task's id as agents know it. */
function sandboxOf(path: string): {
  readonly id: string;
  readonly stream: "stdout" | "stderr" | undefined;
} {
  const [, framework, task, stream] = sandboxRule.exec(path) ?? [];
  if (framework === undefined || task === undefined) throw noSuchFile();
  try {
    const id = framework === servicesRole ? task : kernelTaskId(framework, task);
    return { id, stream: stream as "stdout" | "stderr" | undefined };
  } catch (error) {
    throw error instanceof TaskRefused ? noSuchFile() : error;
  }
}

interface Part {
  readonly offset: number;
  readonly length: number;
}

/** Reads to the end, because the answer includes the total size. */
async function partOf(
  words: AsyncIterable<Uint8Array>,
  { offset, length }: Part,
): Promise<{ readonly size: number; readonly data: string }> {
  let size = 0;
  const taken: Uint8Array[] = [];
  for await (const word of words) {
    const from = Math.max(0, offset - size);
    const to = Math.max(from, offset + length - size);
    taken.push(word.subarray(from, to));
    size += word.length;
  }
  return { size, data: base64(Buffer.concat(taken)) };
}

function base64(data: Uint8Array): string {
  return Buffer.from(data).toString("base64");
}
