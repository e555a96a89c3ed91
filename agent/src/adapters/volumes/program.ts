import { type ProgramOptions, runProgram, type Words } from "../system/run-program";

const usualMs = 600_000;
/** Copying or removing terabytes takes long. */
export const longMs = 48 * 3_600_000;
const packages: Readonly<Record<string, string>> = {
  "mkfs.ext4": "e2fsprogs",
  resize2fs: "e2fsprogs",
  btrfs: "btrfs-progs",
};

interface Options extends ProgramOptions {
  /** Exit codes besides 0 that are no failure. */
  readonly fine?: readonly number[];
}

/** Runs a program of the node and resolves to its output. Rejects with its first lines of errors. */
export async function run(words: Words, options: Options = {}): Promise<string> {
  const { deadlineMs = usualMs, fine = [] } = options;
  const { code, output, errors, isMissing } = await runProgram(words, { ...options, deadlineMs });
  if (code === 0 || fine.includes(code ?? 0)) return output.trim();
  const [program] = words;
  if (isMissing)
    throw new Error(
      `the node has no '${program}': install the package ${packages[program] ?? program} there`,
    );
  const said = errors.slice(0, 300).replaceAll(/\s+/g, " ").trim();
  throw new Error(`${program} failed: ${said || `it did not end within ${deadlineMs / 1000} s`}`);
}

export function succeeds(work: Promise<unknown>): Promise<boolean> {
  return work.then(
    () => true,
    () => false,
  );
}

/** Leaves alone whatever is still mounted below the path. */
export async function removeTree(path: string): Promise<void> {
  await run(["rm", "-rf", "--one-file-system", path], { deadlineMs: longMs });
}
