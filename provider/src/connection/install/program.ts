import { stat } from "node:fs/promises";
import type { CommandResult, Connection, Platform } from "../connection";
import { InstallError } from "../install-error";

/** A program that is copied to a machine, so that the machine needs none of its own. */
export interface Program {
  /** On the machine the provider runs on. */
  readonly path: string;
  /** SHA-256 in hex. */
  readonly hash: string;
  /** The platform it was built for; undefined: unknown, because the user named the program. */
  readonly platform: Platform | undefined;
}

/** A kind of program, in the words of messages. */
export interface ProgramKind {
  readonly name: string;
  /** The one used by default. */
  readonly own: string;
  /** The setting that names another one. */
  readonly field: "runtime" | "consul_binary";
  /** The argument that prints the version, and the expected output. */
  readonly asked: string;
  readonly says: RegExp;
  /** The accepted versions, for errors. */
  readonly needed: string;
}

export const nodeProgram: ProgramKind = {
  name: "Node.js program",
  own: "the provider's own Node.js",
  field: "runtime",
  asked: "--version",
  says: /^v(2[6-9]|[3-9]\d)\./,
  needed: "Node.js 26 or newer",
};

/**
 * 1.8 to the last 2.x, the versions that the agent can configure
 * (agent/src/adapters/consul/process/version.ts).
 */
export const consulProgram: ProgramKind = {
  name: "Consul program",
  own: "the Consul of the machine Terraform runs on",
  field: "consul_binary",
  asked: "version",
  says: /^Consul v(1\.([89]|\d\d+)|2\.\d+)\./m,
  needed: "Consul from 1.8 to the last 2.x",
};

/** A program and its destination on a machine. */
export interface Placement {
  /** Path on that machine. */
  readonly path: string;
  readonly kind: ProgramKind;
  readonly program: Program;
}

/** The first start reads 99 MB from a disk that may be slow. */
const tryDeadlineMs = 60_000;

/**
 * Copies the program and starts it once.
 * @throws InstallError that says why it cannot run there, and what to do
 */
export async function placeProgram(
  connection: Connection,
  { path, kind, program }: Placement,
  info: (message: string) => void,
): Promise<void> {
  const { os, arch } = await connection.platform();
  const { platform } = program;
  if (platform && (platform.os !== os || platform.arch !== arch))
    throw refused(
      kind,
      `${connection.description} is ${os}/${arch}, but ${kind.own} (${program.path}) is for ${platform.os}/${platform.arch}. Set ${kind.field} to a ${kind.name} for ${os}/${arch} on the machine Terraform runs on`,
    );
  const size = await sizeOf(kind, program.path);
  info(`${connection.description}: copying the ${kind.name}, ${megabytes(size)} MB`);
  const begun = performance.now();
  await connection.placeProgram(program.path, path);
  const seconds = (performance.now() - begun) / 1000;
  info(`${connection.description}: copied the ${kind.name} in ${seconds.toFixed(1)} s`);
  let tried = await tryProgram(connection, path, kind);
  if (missingLibrary(tried) !== undefined && connection.linkProgram !== undefined) {
    await connection.linkProgram(program.path, path);
    tried = await tryProgram(connection, path, kind);
  }
  if (isFit(kind, tried)) return;
  await connection.removeProgram(path);
  const why = tried.code === 0 ? another(kind, tried) : explain(kind, tried);
  throw refused(kind, `${program.path} does not run on ${connection.description}: ${why}`);
}

/** Whether the program on the machine is of this kind and runs. */
export async function runsThere(
  connection: Connection,
  path: string,
  kind: ProgramKind,
): Promise<boolean> {
  return (
    (await connection.isExecutable(path)) && isFit(kind, await tryProgram(connection, path, kind))
  );
}

function tryProgram(
  connection: Connection,
  path: string,
  { asked }: ProgramKind,
): Promise<CommandResult> {
  return connection.run(path, [asked], tryDeadlineMs);
}

function isFit({ says }: ProgramKind, { code, stdout }: CommandResult): boolean {
  return code === 0 && says.test(stdout);
}

/** The program runs, but is a different one. */
function another({ field, needed }: ProgramKind, { stdout }: CommandResult): string {
  return `it prints '${stdout.trim().slice(0, 100)}', but ${needed} is needed; set ${field} to that`;
}

/** Debian's packages with the libraries that the official Node.js needs. */
const packages: Readonly<Record<string, string>> = {
  "libstdc++.so.6": "libstdc++6",
  "libatomic.so.1": "libatomic1",
};

/**
 * Explains messages of the dynamic linker and the shell (ld.so(8); sh: 126 cannot be run, 127 not
 * found).
 */
function explain(kind: ProgramKind, tried: CommandResult): string {
  const setAnother = `set ${kind.field} to a ${kind.name}`;
  const { code } = tried;
  const said = saidBy(tried);
  const library = missingLibrary(tried);
  if (library !== undefined) return explainLibrary(library, setAnother);
  if (/GLIBC(XX)?_[\d.]+' not found/.test(said))
    return `the machine's C library is too old for it (${said.split("\n")[0] ?? ""}); ${setAnother} built for an older system`;
  if (/exec format error|cannot execute binary/i.test(said))
    return `it is for another kind of processor; ${setAnother} for this machine`;
  if (code === 127 || /not found|no such file/i.test(said))
    return `its dynamic linker is missing, so the machine uses another C library (musl?); ${setAnother} built for that`;
  if (/permission denied/i.test(said))
    return "the data directory does not allow programs to run (is it mounted with noexec?); set data_dir to one that does";
  return `'${kind.asked}' ended with code ${code}: ${said === "" ? "(no output)" : said.slice(0, 500)}`;
}

function explainLibrary(library: string, setAnother: string): string {
  if (library.startsWith("libnode.so"))
    return `most of this Node.js is in a separate file, ${library}, as conda-forge and some distributions build it; ${setAnother} in one file, such as the one from nodejs.org`;
  const packaged = packages[library];
  const way =
    packaged === undefined
      ? "install the package that contains it"
      : `install it there (Debian: apt-get install ${packaged})`;
  return `it needs ${library}, which is missing; ${way}, or ${setAnother} that does not need it`;
}

function missingLibrary(tried: CommandResult): string | undefined {
  return /error while loading shared libraries: ([^:\s]+)/.exec(saidBy(tried))?.[1];
}

function saidBy({ stdout, stderr }: CommandResult): string {
  return `${stderr}${stdout}`.trim();
}

async function sizeOf(kind: ProgramKind, path: string): Promise<number> {
  try {
    return (await stat(path)).size;
  } catch (cause) {
    throw new InstallError(
      stepOf(kind),
      `${kind.field}: ${path} does not exist on this machine`,
      kind.field,
      {
        cause,
      },
    );
  }
}

function megabytes(bytes: number): string {
  return (bytes / 1_000_000).toFixed(bytes < 10_000_000 ? 1 : 0);
}

function refused(kind: ProgramKind, message: string): InstallError {
  return new InstallError(stepOf(kind), message, kind.field);
}

function stepOf({ name }: ProgramKind): string {
  return `copy the ${name}`;
}
