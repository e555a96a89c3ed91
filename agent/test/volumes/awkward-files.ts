/** Files that copy programs get wrong, and the changes that a task makes to them. */
import { execFileSync } from "node:child_process";
import { createCipheriv } from "node:crypto";
import * as fs from "node:fs";
import type { SeededRandom } from "../fakes/seeded-random";

const names = [
  "plain",
  "with space",
  "line\nbreak",
  "caf\xe9",
  "caf\xc3\xa9",
  "-rf",
  "*",
  "a\\#012",
];
const sizes = [0, 1, 4, 1024, 4096, 70_000, 131_072, 1_048_576, 1_300_001];

export class AwkwardFiles {
  private readonly files: Buffer[] = [];
  private readonly folders: string[];

  constructor(
    root: string,
    private readonly random: SeededRandom,
  ) {
    this.folders = [root];
    for (let count = 0; count < 6; count++) this.addFile();
  }

  change(times: number): void {
    const changes = Object.values(this.changes);
    for (let count = 0; count < times; count++) {
      const file = this.random.pick(this.files);
      this.random.pick(changes)(file, fs.statSync(file).size);
    }
  }

  private readonly changes: Record<string, (file: Buffer, size: number) => void> = {
    add: () => this.addFile(),
    zeroHalf: (file, size) => overwrite(file, size >> 1, Buffer.alloc(size - (size >> 1))),
    zeroEnd: (file, size) => overwrite(file, Math.max(0, size - 4), Buffer.alloc(4)),
    zeroMiddle: (file, size) => overwrite(file, size >> 2, Buffer.alloc(size >> 2)),
    write: (file, size) => overwrite(file, this.random.integer(0, size), this.bytes(5000)),
    shorten: (file, size) => fs.truncateSync(file, size >> 1),
    endInHole: (file, size) => fs.truncateSync(file, size + 3_000_000),
    chmod: (file) => fs.chmodSync(file, this.random.pick([0o600, 0o4755, 0o2750, 0o666])),
    chown: (file) => process.getuid?.() === 0 && fs.chownSync(file, 7, this.random.integer(0, 9)),
    hardLink: (file) => {
      const name = this.newName();
      fs.linkSync(file, name);
      this.files.push(name);
    },
    splitLink: (file) => {
      const bytes = fs.readFileSync(file);
      fs.unlinkSync(file);
      fs.writeFileSync(file, bytes);
    },
    link: () =>
      fs.symlinkSync(Buffer.from(`/${this.random.pick(names)}`, "latin1"), this.newName()),
    fifo: () => execFileSync("mkfifo", [`${this.folders[0] ?? ""}/fifo-${this.random.hex(4)}`]),
    folder: () => {
      const name = this.newName();
      fs.mkdirSync(name, { mode: 0o750 });
      this.folders.push(name.toString("latin1"));
    },
    becomeFolder: (file) => {
      if (this.files.length === 1) return;
      this.files.splice(this.files.indexOf(file), 1);
      fs.unlinkSync(file);
      fs.mkdirSync(file);
    },
  };

  private addFile(): void {
    const name = this.newName();
    fs.writeFileSync(name, this.bytes(this.random.pick(sizes)));
    this.files.push(name);
  }

  private newName(): Buffer {
    const { random, folders } = this;
    return Buffer.from(`${random.pick(folders)}/${random.pick(names)}${random.hex(3)}`, "latin1");
  }

  private bytes(size: number): Buffer {
    const key = Buffer.from(this.random.hex(16), "hex");
    return createCipheriv("aes-128-ctr", key, key).update(Buffer.alloc(size));
  }
}

export function overwrite(file: fs.PathLike, offset: number, bytes: Buffer): void {
  const descriptor = fs.openSync(file, "r+");
  fs.writeSync(descriptor, bytes, 0, bytes.length, offset);
  fs.closeSync(descriptor);
}

/** Describes a tree by find and md5sum, which share no code with rsync or with Covey's comparison. */
export function described(folder: string): string[] {
  const script = `find . -printf '%p %y %m %U:%G %l\\0' -type f -printf '%p %n links\\0' -exec md5sum -z {} +`;
  const text = execFileSync("sh", ["-c", script], { cwd: folder, encoding: "latin1" });
  return text.split("\0").sort();
}
