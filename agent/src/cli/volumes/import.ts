/** `covey volumes import`. Unlike a restore, it ends with the command. */
import { setTimeout as sleep } from "node:timers/promises";
import type { Source } from "../../lib/archive/format";
import type { ApiClient, VolumeView } from "../../contract/index";
import { errorMessage } from "../../model/error-message";
import type { ImportSource } from "../../model/volume/import";
import { cell } from "../table";
import { UsageError } from "../usage-error";
import type { Tell } from "./follow";
import { ImportUpload } from "./import-upload";
import { withLocalSource } from "./local-source";
import { showWhy } from "./show";

const signals = ["SIGINT", "SIGTERM", "SIGHUP"] as const;
const answerWithinMs = 15_000;

type Options = Partial<Record<"from" | "dockerVolume" | "node" | "to", string>>;

interface Imported {
  readonly volume: VolumeView;
  /** The id of the old copy with the former data. undefined: it had none. */
  readonly oldCopy: string | undefined;
}

export async function importData(
  client: ApiClient,
  name: string,
  options: Options,
  tell: Tell,
): Promise<Imported> {
  const [wanted, { node, to }] = [sourceOf(options), options];
  const before = oldCopiesOf(await client.volume(name));
  await interruptible((signal) => {
    const copy = async (local?: Source): Promise<void> => {
      signal.throwIfAborted();
      const source = node === undefined ? undefined : { ...wanted, node };
      const { id, node: home } = await client.beginImport(name, { to, source });
      tell(
        `the files are copied to node ${cell(home)} and compared; ${name} keeps its data meanwhile`,
      );
      const { state, problem } = await new ImportUpload({ client, name, id, tell }, signal)
        .run(local)
        .catch((error: unknown) => cancel(client, name, id, signal.reason ?? error));
      if (state !== "done") throw new Error(`volume '${name}' is unchanged: ${problem ?? ""}`);
    };
    return node === undefined ? withLocalSource(wanted, { volume: name, signal }, copy) : copy();
  });
  tell("the copy equals its source, and replaces the volume's data");
  const volume = await handedOver(client, name);
  return { volume, oldCopy: oldCopiesOf(volume).findLast((id) => !before.includes(id)) };
}

export function showImported({ volume, oldCopy }: Imported): string {
  if (oldCopy === undefined) return showWhy(volume);
  const copy = `${volume.spec.name} --copy ${oldCopy}`;
  return `${showWhy(volume)}To go back: covey volumes restore ${copy}\nTo delete the former data: covey volumes rm ${copy}\n`;
}

function sourceOf({ from, dockerVolume, node }: Options): ImportSource {
  if (dockerVolume && from === undefined) return { dockerVolume };
  if (!from || dockerVolume !== undefined)
    throw new UsageError("say what to import, by one of --from PATH and --docker-volume NAME");
  if (node === undefined || from.startsWith("/")) return { path: from };
  throw new UsageError(`'${from}' must be an absolute path, because it is on node ${node}`);
}

/** The import may have ended well just before. */
async function cancel(client: ApiClient, name: string, id: string, cause: unknown) {
  const problem = errorMessage(cause);
  const { state } = await client
    .cancelImport(name, id, { signal: AbortSignal.timeout(answerWithinMs) })
    .catch(() => {
      throw new Error(
        `${problem}. The cluster gives up an unfinished import by itself: see 'covey volumes why ${name}'`,
        { cause },
      );
    });
  return { state, problem };
}

/** `npx` passes a Ctrl-C on, so a second signal must not cut the cleaning up short. */
async function interruptible(work: (signal: AbortSignal) => Promise<void>): Promise<void> {
  const interrupt = new AbortController();
  const abort = (): void => interrupt.abort(new Error("the import was interrupted"));
  for (const one of signals) process.on(one, abort);
  try {
    await work(interrupt.signal);
  } finally {
    for (const one of signals) process.off(one, abort);
  }
}

/** Waits until no task has the former data. */
async function handedOver(client: ApiClient, name: string): Promise<VolumeView> {
  for (;;) {
    const volume = await client.volume(name, { signal: AbortSignal.timeout(answerWithinMs) });
    if (volume.members[0]?.state !== "releasing") return volume;
    await sleep(250);
  }
}

function oldCopiesOf({ members }: VolumeView): string[] {
  return members.flatMap(({ oldCopies }) => oldCopies.map(({ id }) => id));
}
