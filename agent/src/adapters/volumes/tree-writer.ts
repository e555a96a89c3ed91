import { randomUUID } from "node:crypto";
import {
  chmod,
  lchown,
  link,
  lutimes,
  mkdir,
  open,
  realpath,
  symlink,
  unlink,
} from "node:fs/promises";
import { dirname, join } from "node:path";
import { shown } from "../../lib/archive/entry";
import { allOf, bytesOf, latin1Of } from "../../lib/archive/folder";
import { blockBytes, filesAtOnce, type TimedEntry } from "../../lib/archive/format";
import { run } from "./program";

type Block = Readonly<{ offset: number; data: Buffer }>;
type Data = AsyncIterable<Block> | readonly Block[];

/**
 * Writes the entries of an archive into an empty folder. It replaces no name, and writes only into
 * folders that it has made itself. So no path and no link of the archive leads out.
 */
export class TreeWriter {
  /** The folders above the last entry. Each gets its mode and time when it is complete. */
  private readonly above: TimedEntry[] = [];
  /** Small files that are not written yet. */
  private readonly small: (readonly [TimedEntry, Data])[] = [];
  private top: TimedEntry | undefined;

  /** @param reserve rejects if so many more bytes must not be written */
  constructor(
    private readonly root: string,
    private readonly reserve: (bytes: number) => Promise<void>,
  ) {}

  async add(entry: TimedEntry, data: AsyncIterable<Block>): Promise<void> {
    const { path, kind, firstName } = entry;
    if (path === ".") {
      this.top = entry;
      return;
    }
    const place = this.at(path);
    await this.returnTo(dirname(path));
    if (firstName !== undefined || this.small.length === filesAtOnce) await this.writeSmall();
    if (firstName !== undefined) await link(await this.inside(firstName), place);
    else if (kind === "folder") {
      await mkdir(place, 0o700);
      this.above.push(entry);
    } else if (Number(entry.size) <= blockBytes) this.small.push([entry, await allOf(data)]);
    else await this.put(entry, data);
  }

  async end(): Promise<void> {
    await this.writeSmall();
    await this.returnTo(".");
    if (this.top) await setAttributes(Buffer.from(this.root), this.top);
  }

  private async returnTo(folder: string): Promise<void> {
    while ((this.above.at(-1)?.path ?? ".") !== folder) {
      const complete = this.above.pop();
      if (!complete) throw damaged(folder);
      await this.writeSmall();
      await setAttributes(this.at(complete.path), complete);
    }
  }

  private async writeSmall(): Promise<void> {
    const writes = this.small.splice(0).map((file) => this.put(...file));
    // Nothing may go on writing after a failure, because the folder is removed then.
    await Promise.allSettled(writes);
    await Promise.all(writes);
  }

  private async put(entry: TimedEntry, data: Data): Promise<void> {
    await this.create(entry, data);
    await setAttributes(this.at(entry.path), entry);
  }

  private async create({ path, kind, target = "", size }: TimedEntry, data: Data): Promise<void> {
    const place = this.at(path);
    if (kind === "file") return this.write(place, Number(size), data);
    if (kind === "symbolic link") return symlink(bytesOf(target), place);
    if (kind !== "FIFO")
      throw new Error(`${shown(path)} is a device, which a volume cannot take: remove it`);
    // Node.js passes only UTF-8 to a program, and the name may be any bytes.
    const draft = join(this.root, randomUUID());
    await run(["mkfifo", draft]);
    await link(draft, place);
    return unlink(draft);
  }

  private async write(place: Buffer, size: number, blocks: Data): Promise<void> {
    const file = await open(place, "wx", 0o600);
    try {
      for await (const { offset, data } of blocks) {
        await this.reserve(data.length);
        for (let done = 0; done < data.length;)
          done += (await file.write(data, done, data.length - done, offset + done)).bytesWritten;
      }
      await file.truncate(size);
    } finally {
      await file.close();
    }
  }

  /** The place of an earlier entry. Rejects if the way there leads through a link. */
  private async inside(path: string): Promise<Buffer> {
    const place = this.at(path);
    const folder = await realpath(place.subarray(0, place.lastIndexOf("/")), "latin1");
    if (folder === join(await realpath(this.root, "latin1"), dirname(path))) return place;
    throw damaged(path);
  }

  private at(path: string): Buffer {
    const [first, ...names] = path.split("/");
    // A wider character would lose its high byte, and could become a slash.
    const isBytes = bytesOf(path).toString("latin1") === path;
    if (first !== "." || !isBytes || names.some((name) => ["", ".", ".."].includes(name)))
      throw damaged(path);
    return bytesOf(`${latin1Of(this.root)}/${names.join("/")}`);
  }
}

/** The owner comes first, because a change of it clears the set-user-ID bit. */
async function setAttributes(
  place: Buffer,
  { path, kind, owner, mode = "", time }: TimedEntry,
): Promise<void> {
  const [uid = 0, gid = 0] = owner.split(":").map(Number);
  await lchown(place, uid, gid).catch((cause: unknown) => {
    if (uid !== process.getuid?.())
      throw new Error(`${shown(path)} cannot get the owner ${owner}: run the agent as root`, {
        cause,
      });
  });
  if (kind !== "symbolic link") await chmod(place, parseInt(mode, 8));
  // As text, because Node.js takes a negative number for the present. It also rounds down to microseconds.
  const exact = String(time + 5e-7);
  await lutimes(place, exact, exact);
}

function damaged(path: string): Error {
  return new Error(`the archive is damaged: ${shown(path)} is not among its folders`);
}
