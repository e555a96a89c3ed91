/** The source of an import on this machine. It calls `docker`, which knows the user's context. */
import { execFile, spawn } from "node:child_process";
import { createHash } from "node:crypto";
import { once } from "node:events";
import { realpath } from "node:fs/promises";
import { text } from "node:stream/consumers";
import { folderSource } from "../../lib/archive/folder";
import type { Source } from "../../lib/archive/format";
import { guarded, type MountingContainer, noDockerVolume } from "../../lib/archive/import-source";
import { tarItems } from "../../lib/archive/tar";
import type { ImportSource } from "../../model/volume/import";

const emptyTar = Buffer.alloc(1024);
const dockerMs = 60_000;

/** `volume` is the import's target. `signal` ends all reading. */
export async function withLocalSource<T>(
  wanted: ImportSource,
  { volume, signal }: { readonly volume: string; readonly signal: AbortSignal },
  use: (source: Source) => Promise<T>,
): Promise<T> {
  if ("path" in wanted) return use(await checkedFolder(wanted.path, signal));
  const { dockerVolume: name } = wanted;
  if (!(await docker(["volume", "ls", "--quiet"])).includes(name)) throw noDockerVolume(name);
  // Docker Desktop shows a volume only to containers. This one has an empty image, and never starts.
  const reader = `covey-import-${createHash("sha256").update(`${name} ${volume}`).digest("hex").slice(0, 12)}`;
  const remove = async (): Promise<void> => {
    for (const kind of ["container", "image"])
      await docker([kind, "rm", reader]).catch(() => undefined);
  };
  const over = new AbortController();
  // The remains of a command that was killed.
  await remove();
  try {
    await docker(["import", "-", reader], emptyTar);
    const mount = `type=volume,source=${name},target=/volume,readonly,volume-nocopy`;
    await docker([
      "create",
      "--name",
      reader,
      "--network",
      "none",
      "--mount",
      mount,
      reader,
      "none",
    ]);
    const items = () => itemsOf(reader, over.signal);
    return await use(
      guarded(
        { title: `Docker volume '${name}'`, ignoresOwners: false, items },
        [name],
        runningContainers,
      ),
    );
  } finally {
    over.abort();
    await remove();
  }
}

/** Walks through the folder once, so that an unreadable file is found before gigabytes are sent. */
async function checkedFolder(path: string, signal: AbortSignal): Promise<Source> {
  const folder = await folderSource(path);
  // A folder needs no Docker.
  const containers = () => runningContainers().catch(() => []);
  const source = guarded(folder, [folder.title, await realpath(path)], containers);
  const items = source.items("without blocks")[Symbol.asyncIterator]();
  while (!(await items.next()).done) signal.throwIfAborted();
  return source;
}

async function* itemsOf(container: string, signal: AbortSignal): ReturnType<typeof tarItems> {
  const child = spawn("docker", ["cp", `${container}:/volume`, "-"], {
    signal,
    killSignal: "SIGKILL",
  });
  const said = text(child.stderr).catch(() => "");
  const ended = once(child, "exit").catch(() => undefined);
  try {
    yield* tarItems(child.stdout);
  } catch (cause) {
    child.kill("SIGKILL");
    const why = (await said).trim();
    throw why === "" ? cause : new Error(`docker cp failed: ${why}`, { cause });
  } finally {
    child.kill("SIGKILL");
    await ended;
  }
}

async function runningContainers(): Promise<MountingContainer[]> {
  const ids = await docker(["ps", "--quiet"]);
  const format = '{"Name":{{json .Name}},"Mounts":{{json .Mounts}}}';
  try {
    const lines =
      ids.length > 0 ? await docker(["container", "inspect", "--format", format, ...ids]) : [];
    return lines.map((line) => JSON.parse(line) as MountingContainer);
  } catch (error) {
    // One was removed between the two calls.
    if (/no such container/i.test(String(error))) return runningContainers();
    throw error;
  }
}

/** Resolves to the lines of its output. */
function docker(words: readonly string[], input?: Buffer): Promise<string[]> {
  return new Promise((resolve, reject) => {
    const child = execFile(
      "docker",
      words,
      { timeout: dockerMs, maxBuffer: Infinity },
      (error, out, said) => {
        if (!error) resolve(out.split("\n").filter(Boolean));
        else if (error.code === "ENOENT")
          reject(new Error("this machine has no 'docker': name the volume's node by --node"));
        else
          reject(
            new Error(`docker ${words[0] ?? ""} failed: ${said.trim() || "it has not answered"}`),
          );
      },
    );
    child.stdin?.on("error", () => undefined).end(input);
  });
}
