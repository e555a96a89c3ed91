import { join } from "node:path";
import { inlined } from "../python";

/** Only a refresh needs this program, and the members' files have a limit, so the command carries its text. */
export function scrubCommand(): string[] {
  const program = inlined(join(__dirname, "program/scrub.py"));
  return ["env", "PYTHONPATH=/program", "python3", "-B", "-c", program];
}
