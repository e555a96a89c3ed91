/** Makes files that copiers get wrong, and describes a folder without any code of Covey. */
import { createCipheriv, createHash } from "node:crypto";
import * as fs from "node:fs";
import type { SeededRandom } from "../../../agent/test/fakes/seeded-random";

/** Makes the same change in every folder that it is applied to. */
export type Change = (root: string) => void;

export const mebibyte = 2 ** 20;

/** Names are bytes: each character here is one, so `\xe9` is no valid UTF-8. */
const names = [
  "plain",
  "a b",
  "line\nbreak",
  "-rf",
  "caf\xe9",
  "*?[x]",
  "\xc3\xbc",
  " ",
  "'$(id)\\",
];

const pathOf = (root: string, name: string) => Buffer.from(`${root}/${name}`, "latin1");

function noise(seed: string, bytes: number): Buffer {
  const key = createHash("md5").update(seed).digest();
  return createCipheriv("aes-128-ctr", key, key).update(Buffer.alloc(bytes));
}

export function replaced(name: string, seed: string, bytes: number): Change {
  return (root) => {
    fs.rmSync(pathOf(root, name), { force: true });
    fs.writeFileSync(pathOf(root, name), noise(seed, bytes));
  };
}

/** Keeps the size and the time of the file, so that only its bytes tell of the change. */
export function zeroedEnd(name: string, share: number): Change {
  return withFile(name, (file) => {
    const { size, atime, mtime } = fs.fstatSync(file);
    const bytes = Math.min(size, Math.max(4, Math.floor(size * share), 0), mebibyte);
    fs.writeSync(file, Buffer.alloc(bytes), 0, bytes, size - bytes);
    fs.futimesSync(file, atime, mtime);
  });
}

function withFile(name: string, change: (file: number) => void): Change {
  return (root) => {
    const file = fs.openSync(pathOf(root, name), fs.constants.O_RDWR | fs.constants.O_CREAT, 0o644);
    try {
      change(file);
    } finally {
      fs.closeSync(file);
    }
  };
}

/** `holeMiB`: the size of the hole in a sparse file. */
export function randomChange(random: SeededRandom, holeMiB: number): Change {
  const [name, other, seed] = [random.pick(names), random.pick(names), random.hex(8)];
  const bytes = random.pick([0, 1, 4096, 70_001, mebibyte]);
  const inFolder = `folder ${other}/${name}`;
  const changes: Change[] = [
    replaced(name, seed, bytes),
    zeroedEnd(name, random.pick([0, 0.5, 1])),
    (root) => fs.rmSync(pathOf(root, name), { force: true }),
    withFile("sparse", (file) => {
      fs.ftruncateSync(file, 0);
      fs.writeSync(file, noise(seed, 100), 0, 100, (holeMiB * mebibyte) / (bytes === 0 ? 2 : 1));
      fs.ftruncateSync(file, holeMiB * mebibyte + 100);
    }),
    withFile(name, (file) => {
      fs.fchownSync(file, 70, 71);
      fs.fchmodSync(file, bytes % 2 === 0 ? 0o2750 : 0o400);
    }),
    (root) => {
      replaced(name, seed, bytes)(root);
      fs.mkdirSync(pathOf(root, `folder ${other}`), { recursive: true, mode: 0o750 });
      fs.rmSync(pathOf(root, inFolder), { force: true });
      fs.linkSync(pathOf(root, name), pathOf(root, inFolder));
    },
    (root) => {
      fs.rmSync(pathOf(root, `link ${name}`), { force: true });
      fs.symlinkSync(`/nowhere/${seed}`, pathOf(root, `link ${name}`));
    },
  ];
  return random.pick(changes);
}

/** One line for each entry below `root`, with all that a copy must keep. */
export function describeFolder(
  root: string,
  below = "",
  seen = new Map<number, string>(),
): string[] {
  const entries = fs.readdirSync(pathOf(root, below), { encoding: "latin1" }).sort();
  return entries.flatMap((entry) => {
    const name = below + entry;
    const path = pathOf(root, name);
    const stat = fs.lstatSync(path);
    const line = `${JSON.stringify(name)} ${stat.mode.toString(8)} ${stat.uid}:${stat.gid}`;
    if (stat.isDirectory()) return [line, ...describeFolder(root, `${name}/`, seen)];
    if (stat.isSymbolicLink()) return `${line} -> ${fs.readlinkSync(path, "latin1")}`;
    const first = seen.get(stat.ino);
    if (first !== undefined) return `${line} is a hard link to ${JSON.stringify(first)}`;
    seen.set(stat.ino, name);
    return `${line} ${stat.size} ${digestOf(path)}`;
  });
}

const zeros = Buffer.alloc(mebibyte);
const block = Buffer.alloc(mebibyte);

/** Skips blocks of zeros, because hashing a large sparse file after each step takes long. */
function digestOf(path: Buffer): string {
  const hash = createHash("sha1");
  const file = fs.openSync(path, "r");
  try {
    for (let index = 0, read = 1; read > 0; index++) {
      read = fs.readSync(file, block, 0, mebibyte, index * mebibyte);
      if (!block.equals(zeros)) hash.update(`${index}:`).update(block.subarray(0, read));
      block.fill(0, 0, read);
    }
  } finally {
    fs.closeSync(file);
  }
  return hash.digest("hex");
}
