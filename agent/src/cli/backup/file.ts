/**
 * A backup as one file: a line that names the format, a salt, and frames. Each frame is its length
 * and a piece of one part, sealed by AES-256-GCM with the frame's number as nonce. An empty one ends the file.
 */
import { createCipheriv, createDecipheriv, randomBytes, scryptSync } from "node:crypto";
import { rmSync } from "node:fs";
import {
  appendFile,
  copyFile,
  type FileHandle,
  mkdir,
  mkdtemp,
  open,
  stat,
} from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { replaceFile } from "../../lib/files/index";
import { backupLimits, backupParts } from "../../model/backup/backup";
import type { Terminal } from "../terminal";
import { UsageError } from "../usage-error";

/** `name` is the part's path in a backup's folder. */
export type Piece = readonly [name: string, data: Uint8Array];

const magic = Buffer.from("covey-sealed-backup-1\n");
const [saltBytes, tagBytes, lengthBytes] = [16, 16, 4];
const longestFrame = backupLimits.pieceBytes + 1024;
const partName = /^(cluster\.backup|join-key|images\/[0-9a-f]{64})$/;

export function passwordOf({ env }: Pick<Terminal, "env">): string {
  const password = env["COVEY_BACKUP_PASSWORD"];
  if (password) return password;
  throw new UsageError(
    "a backup in a file is encrypted: set COVEY_BACKUP_PASSWORD to its password",
  );
}

/** An earlier file of that name stays until the new one has been read back. */
export async function writeSealed(
  path: string,
  password: string,
  pieces: AsyncIterable<Piece> | Iterable<Piece>,
): Promise<void> {
  const draft = `${path}.${randomBytes(4).toString("hex")}.part`;
  const check = () => readSealed(draft, password, () => Promise.resolve());
  await removing(draft, () =>
    replaceFile(path, sealed(password, pieces), { draft, flag: "wx", check }),
  );
}

/** Gives `use` the backup as a folder. `path` is such a folder, a sealed file, or a voter's file. */
export async function withBackupFolder<T>(
  path: string,
  { terminal }: { readonly terminal: Pick<Terminal, "env"> },
  use: (folder: string) => Promise<T>,
): Promise<T> {
  const found = await stat(path).catch(() => undefined);
  if (!found)
    throw new UsageError(
      `'${path}' is neither a file, nor a folder, nor an id that 'covey backups' lists`,
    );
  if (found.isDirectory()) {
    // 'restic restore' puts it below data.
    for (const folder of [path, join(path, "data")])
      if (await stat(join(folder, backupParts.store)).catch(() => false)) return use(folder);
    throw new UsageError(
      `the folder '${path}' is not a backup, because it has no file ${backupParts.store}`,
    );
  }
  const start = await withFile(path, (file) => take(file, magic.length));
  const isSealed = start.equals(magic);
  if (!isSealed && !start.includes("covey-back"))
    throw new UsageError(
      `'${path}' is not a backup of a cluster: give the file as 'covey backup' wrote it`,
    );
  const folder = await mkdtemp(join(tmpdir(), "covey-backup-"));
  return removing(folder, async () => {
    await mkdir(join(folder, backupParts.images));
    if (isSealed)
      await readSealed(path, passwordOf(terminal), ([name, data]) =>
        appendFile(join(folder, name), data, { mode: 0o600 }),
      );
    else await copyFile(path, join(folder, backupParts.store));
    return use(folder);
  });
}

/** Removes the path after the work, also if a signal ends the command, because it may hold secrets. */
export async function removing<T>(path: string, work: () => Promise<T>): Promise<T> {
  const signals = ["SIGINT", "SIGTERM", "SIGHUP"] as const;
  const remove = (): void => {
    for (const signal of signals) process.off(signal, interrupted);
    process.off("exit", remove);
    rmSync(path, { recursive: true, force: true });
  };
  const interrupted = (signal: NodeJS.Signals): void => {
    remove();
    process.kill(process.pid, signal);
  };
  for (const signal of signals) process.on(signal, interrupted);
  process.on("exit", remove);
  return work().finally(remove);
}

async function* sealed(
  password: string,
  pieces: AsyncIterable<Piece> | Iterable<Piece>,
): AsyncGenerator<Buffer> {
  const salt = randomBytes(saltBytes);
  const key = keyOf(password, salt);
  let number = 0;
  const frame = (plain: Buffer): Buffer => {
    const cipher = createCipheriv("aes-256-gcm", key, nonceOf(number++));
    const length = Buffer.alloc(lengthBytes);
    length.writeUInt32BE(plain.length);
    return Buffer.concat([length, cipher.update(plain), cipher.final(), cipher.getAuthTag()]);
  };
  yield Buffer.concat([magic, salt]);
  for await (const [name, data] of pieces)
    yield frame(Buffer.concat([Buffer.from(`${name}\n`), data]));
  yield frame(Buffer.alloc(0));
}

function readSealed(
  path: string,
  password: string,
  use: (piece: Piece) => Promise<void>,
): Promise<void> {
  const damaged = new Error(`'${path}' is damaged or cut short: take another copy`);
  return withFile(path, async (file) => {
    const next = async (length: number): Promise<Buffer> => {
      const data = await take(file, Math.min(length, longestFrame));
      if (data.length < length) throw damaged;
      return data;
    };
    const key = keyOf(password, (await next(magic.length + saltBytes)).subarray(magic.length));
    for (let number = 0; ; number++) {
      const decipher = createDecipheriv("aes-256-gcm", key, nonceOf(number));
      const plain = decipher.update(await next((await next(lengthBytes)).readUInt32BE()));
      decipher.setAuthTag(await next(tagBytes));
      try {
        decipher.final();
      } catch {
        throw number > 0
          ? damaged
          : new Error(`COVEY_BACKUP_PASSWORD does not open '${path}', or the file is damaged`);
      }
      if (plain.length === 0) return;
      const name = plain.toString("latin1", 0, plain.indexOf("\n"));
      if (!partName.test(name)) throw damaged;
      await use([name, plain.subarray(name.length + 1)]);
    }
  });
}

/** Keyboards differ in how they compose letters with accents. */
function keyOf(password: string, salt: Buffer): Buffer {
  return scryptSync(password.normalize("NFC"), salt, 32, { N: 2 ** 17, maxmem: 2 ** 28 });
}

function nonceOf(number: number): Buffer {
  const nonce = Buffer.alloc(12);
  nonce.writeUInt32BE(number, 8);
  return nonce;
}

export async function withFile<T>(path: string, use: (file: FileHandle) => Promise<T>): Promise<T> {
  const file = await open(path);
  return use(file).finally(() => file.close());
}

/** At most `length` bytes, by default the next ones. */
export async function take(file: FileHandle, length: number, position?: number): Promise<Buffer> {
  const { buffer, bytesRead } = await file.read(Buffer.alloc(length), 0, length, position ?? null);
  return buffer.subarray(0, bytesRead);
}

export function imagePart(digest: string): string {
  return `${backupParts.images}/${digest.replace("sha256:", "")}`;
}
