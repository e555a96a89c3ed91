import { accessSync, constants } from "node:fs";
import { runProgram } from "../../system/run-program";

/** Version of the consul program, which decides the settings it knows. */
export interface ConsulVersion {
  readonly text: string;
  readonly major: number;
  readonly minor: number;
}

const versionDeadlineMs = 60_000;
/** Versions in this range know the settings that Covey writes; a third major version may not. */
const oldest = { major: 1, minor: 8 };
const newestMajor = 2;

/**
 * Asks the program for its version. Throws Error, naming the program and the way out, where it is
 * missing, cannot be run, or has a version that Covey cannot configure (supported are 1.8 up to the
 * last 2.x).
 */
export async function readConsulVersion(
  binary: string,
  deadlineMs = versionDeadlineMs,
): Promise<ConsulVersion> {
  try {
    accessSync(binary, constants.X_OK);
  } catch {
    throw new Error(
      `consul program ${binary} is missing or not executable: install Consul there, or set consul.binary to where it is`,
    );
  }
  const version = parseVersion(await runVersion(binary, deadlineMs));
  if (version === undefined)
    throw new Error(`${binary} is not Consul: set consul.binary to a consul program`);
  if (!isAtLeast(version, oldest.major, oldest.minor) || version.major > newestMajor)
    throw new Error(
      `${binary} is Consul ${version.text}: Covey can manage versions ${oldest.major}.${oldest.minor} to ${newestMajor}.x; install one of those`,
    );
  return version;
}

/** The first line is `Consul v1.8.7` or `Consul v1.16.2+ent`. */
export function parseVersion(output: string): ConsulVersion | undefined {
  const found = /^Consul v((\d+)\.(\d+)\.\S+)/m.exec(output);
  if (!found) return undefined;
  return { text: found[1] ?? "", major: Number(found[2]), minor: Number(found[3]) };
}

export function isAtLeast(version: ConsulVersion, major: number, minor: number): boolean {
  return version.major > major || (version.major === major && version.minor >= minor);
}

async function runVersion(binary: string, deadlineMs: number): Promise<string> {
  const { code, output, errors, isLate } = await runProgram([binary, "version"], { deadlineMs });
  if (code === 0) return output;
  if (isLate)
    throw new Error(
      `${binary} did not print its version within ${deadlineMs} ms: check whether the machine or its disk is overloaded`,
    );
  const said = `Command failed: ${binary} version\n${errors}`.trim();
  throw new Error(`${binary} cannot be run (${said}): install a Consul for this machine`);
}
