/**
 * Keeps V8's compiled code in the user's cache, for programs that start often.
 * `module.enableCompileCache` keeps no function that V8 compiles at its first call.
 */
import { createHash, randomBytes } from "node:crypto";
import { mkdirSync, readdirSync, readFileSync, rmSync, statSync } from "node:fs";
import { dirname, join } from "node:path";
import { cachedDataVersionTag } from "node:v8";
import { Script, type ScriptOptions } from "node:vm";
import { replaceFileSync } from "./replace";

/** Enough for provider, command line and their libraries in four versions of Covey and Node.js. */
const othersKept = 47;
/**
 * V8 compiles a function at its first call, and each start calls others. So this many runs add to
 * a file: those of a first deploy and of the next ones. The file's first byte counts them.
 */
const runsKept = 12;
/** A file ends with the digest of its content. V8 checks none, and damaged code crashes each start. */
const digestBytes = 32;

const flagsAtStart = cachedDataVersionTag();
/** They share one listener for the exit, because Node.js warns of more than ten. */
const growing: { readonly compiled: string; readonly runs: number; readonly script: Script }[] = [];

/** Works like `vm.runInThisContext`. */
export function runCompiled(source: string, options: ScriptOptions): unknown {
  const compiled = compiledFile(source);
  const kept = compiled === undefined ? undefined : readOwn(compiled);
  const script = new Script(source, { ...options, cachedData: kept?.subarray(1) });
  const runs = script.cachedDataRejected === true ? 0 : (kept?.[0] ?? 0);
  if (compiled !== undefined && runs < runsKept) {
    if (growing.length === 0) process.once("exit", keepAll);
    growing.push({ compiled, runs, script });
  }
  return script.runInThisContext();
}

function keepAll(): void {
  // A large plan sets V8's flags, and V8 rejects code that was compiled under other flags.
  if (cachedDataVersionTag() !== flagsAtStart) return;
  for (const { compiled, runs, script } of growing)
    keep(compiled, Buffer.concat([Buffer.of(runs + 1), script.createCachedData()]));
}

/**
 * Path in the user's cache. The provider's own folder must not change, because Terraform verifies
 * its files by their digest.
 */
function compiledFile(source: string): string | undefined {
  const { XDG_CACHE_HOME: cache, HOME: home, SUDO_UID: caller } = process.env;
  const folder = cache ? cache : home && join(home, ".cache");
  // sudo on macOS keeps HOME, and a folder of root would lock its user out of the cache.
  if (!folder || caller) return undefined;
  // V8 identifies a program only by its length.
  const digest = digestOf(source).toString("hex").slice(0, 32);
  return join(folder, "covey", "compiled", `${digest}-${process.version}-${process.arch}`);
}

function digestOf(data: string | Buffer): Buffer {
  return createHash("sha256").update(data).digest();
}

/** undefined: the file does not exist, is damaged, or somebody else could have written it. */
function readOwn(path: string): Buffer | undefined {
  try {
    const { uid, mode } = statSync(path);
    if (uid !== process.getuid?.() || (mode & 0o022) !== 0) return undefined;
    const whole = readFileSync(path);
    const data = whole.subarray(0, -digestBytes);
    return digestOf(data).equals(whole.subarray(-digestBytes)) ? data : undefined;
  } catch {
    return undefined;
  }
}

/** Writes the cache. A failure, such as a full disk or a read-only home, only costs time. */
function keep(path: string, data: Buffer): void {
  const folder = dirname(path);
  const beside = `${path}.${randomBytes(6).toString("hex")}`;
  try {
    mkdirSync(folder, { recursive: true, mode: 0o700 });
    const others = readdirSync(folder).map((name) => join(folder, name));
    const ageOf = new Map(others.map((one) => [one, statSync(one).mtimeMs]));
    others.sort((a, b) => (ageOf.get(b) ?? 0) - (ageOf.get(a) ?? 0));
    for (const one of others.slice(othersKept)) rmSync(one, { force: true });
    replaceFileSync(path, Buffer.concat([data, digestOf(data)]), { draft: beside });
  } catch {
    // Nobody reads an incomplete file, because its name differs. It is removed with the old ones.
  }
}
