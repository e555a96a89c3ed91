import { readFileSync } from "node:fs";
import { unprinted } from "../../kit";

/** The command that runs a file of the folder `program` in a member's container. */
export function python(file: string, ...words: string[]): string[] {
  return ["python3", "-B", `/program/${file}`, ...words];
}

/** The text of a program for a container that does not have the file, such as a member of an earlier deploy. */
export function inlined(file: string): string {
  return unprinted(readFileSync(file, "utf8").replaceAll(/\r|^\s*#.*\n/gm, ""));
}
