import { type IResolvable, Token } from "./engine";
import type { ServiceFiles } from "./generated/service";
import { checked, lateNumbers } from "./late";
import { literal } from "./literal";
import { isOwnProgram, Unprinted } from "./own-programs";
import { isPartOfProgram, withoutComments } from "./program-text";
import { type ProjectFile, readProjectFiles } from "./project-files";

export interface FileOptions {
  /**
   * Permissions in the container, octal. The file belongs to the container's user.
   * @default "755" for a file of the project that its owner may execute, otherwise "644"
   */
  readonly mode?: string;
}

/** The attributes of one file, with its path below the one that the user names. */
type Part = Omit<ServiceFiles, "path"> & { readonly below: string };

/** The content of an entry in `files` of a service or job. */
export class File {
  private constructor(
    /** @internal */
    readonly parts: readonly Part[],
    /** @internal */
    readonly isOwn = false,
  ) {}

  /**
   * A text file of the project, or all files of a small folder. It is read at once. A relative path
   * begins in the folder where the program runs.
   * @throws Error if a file is missing, binary or too large
   */
  static from(path: string, options: FileOptions = {}): File {
    const call = `File.from("${path}")`;
    const parts = readProjectFiles(call, path).map((file) => partOf(call, file, options));
    return new File(parts, isOwnProgram(path));
  }

  /**
   * As `from`, but without the lines that are empty or hold only a comment, so that editing a comment
   * replaces no instance. It goes by lines, also within a string. It knows the comments of shell,
   * Python, Perl, awk, Erlang, Java and TypeScript, and skips Python's tests and caches.
   * @throws Error if a file is missing, binary or too large
   */
  static program(path: string, options: FileOptions = {}): File {
    const call = `File.program("${path}")`;
    return new File(
      readProjectFiles(call, path, isPartOfProgram).map((file) => {
        const text = withoutComments(path + file.below, file.text);
        return partOf(call, { ...file, text }, options);
      }),
      isOwnProgram(path),
    );
  }

  /** A text with a mode. Like a plain string in `files`, it needs no `literal`. */
  static text(text: string, { mode }: FileOptions = {}): File {
    return new File([{ below: "", ...exactly(text), ...modeOf("File.text", mode) }]);
  }
}

function partOf(call: string, file: ProjectFile, { mode }: FileOptions): Part {
  const { below, text, isExecutable } = file;
  return {
    below,
    // A file has no late values, even if its text looks like the engine's code for one.
    ...(hasLateValues(text) ? encoded(text) : exactly(text)),
    ...modeOf(call, mode ?? (isExecutable ? "755" : undefined)),
  };
}

/** Terraform's `files`, ordered by path, so that another order in the program replaces nothing. */
export function filesConfig(
  title: string,
  files: Readonly<Record<string, string | File>>,
): ServiceFiles[] | IResolvable {
  if (Token.isUnresolved(files))
    throw new Error(`${title}: files cannot be one late value; name each file by its path`);
  const all = Object.entries(files).flatMap(([path, file]) => {
    if (!path.startsWith("/") && !Token.isUnresolved(path))
      throw new Error(
        `${title}: files has the path '${path}', but a path in the container must begin with '/'`,
      );
    const { parts, isOwn } = typeof file === "string" ? File.text(file) : file;
    return parts.map(({ below, ...part }) => ({
      path: literal(below === "" ? path : path.replace(/\/$/, "") + below),
      ...part,
      isOwn,
    }));
  });
  for (const one of all) {
    const other = all.find((each) => each !== one && `${each.path}/`.startsWith(`${one.path}/`));
    if (other)
      throw new Error(
        `${title}: the files '${one.path}' and '${other.path}' clash; give one of them another path`,
      );
  }
  const sorted = all
    .sort((a, b) => (a.path < b.path ? -1 : 1))
    .map(({ isOwn, ...file }) => (isOwn ? new Unprinted(file) : file));
  // An unprinted element still takes a line of the plan.
  return sorted.every((one) => one instanceof Unprinted)
    ? new Unprinted(sorted.map(({ value }) => value))
    : (sorted as ServiceFiles[]);
}

/** The time in which Terraform parses a text grows with the square of its lines: 2 s for 8000. */
const readableLinesMost = 2000;

/** A text stays readable in the plan, unless Terraform would change it or be slow. */
function exactly(text: string): Pick<Part, "text" | "base64"> {
  const isChanged = isChangedByTerraform(text);
  const isLong = text.split("\n").length > readableLinesMost;
  if ((isChanged || isLong) && !hasLateValues(text)) return encoded(text);
  if (!isChanged) return { text: literal(text) };
  throw new Error(
    "files: a text with late values has a byte order mark, a CR without LF or characters that are not in Unicode's form NFC, which Terraform would change; remove them, or pass the values by env",
  );
}

/** Terraform drops a byte order mark, reads no template after a CR alone, and normalizes text. */
function isChangedByTerraform(text: string): boolean {
  return /^\uFEFF|\r(?!\n)/.test(text) || text !== text.normalize("NFC");
}

function encoded(text: string): Pick<Part, "text" | "base64"> {
  return { text: Buffer.from(text).toString("base64"), base64: true };
}

function hasLateValues(text: string): boolean {
  return Token.isUnresolved(text) || lateNumbers(text).length > 0;
}

function modeOf(where: string, mode: string | undefined): Pick<Part, "mode"> {
  if (mode === undefined) return {};
  const refusal = (): Error =>
    new Error(`${where}: mode is '${mode}', must be three octal digits, such as "755"`);
  return { mode: checked(mode, (known) => /^[0-7]{3}$/.test(known), refusal) };
}
