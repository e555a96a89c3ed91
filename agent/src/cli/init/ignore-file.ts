import { isUtf16 } from "./dockerfile";
import type { Step, Surroundings } from "./surroundings";

const heading = "# Covey's project. Terraform's state holds the cluster's keys.";

/** Appends the patterns that a `.gitignore` or a `.dockerignore` lacks. */
export function planIgnored(
  { read }: Pick<Surroundings, "read">,
  file: string,
  wanted: readonly string[],
  outOf: "git" | "the image",
): Step {
  const text = wanted.length === 0 ? undefined : read(file);
  const lines = linesOf(text ?? "", outOf);
  // Only the lines after the last exception count, because an exception may bring any file back.
  const lastException = lines.map((line) => line.startsWith("!")).lastIndexOf(true);
  const present = lines.slice(lastException + 1).map(plain);
  // Some frameworks keep their defaults in .env, and an exception for it says so.
  const isKept = lines.some((line) => line.startsWith("!") && plain(line.slice(1)) === ".env");
  const known = isKept ? [...present, ".env"] : present;
  const missing = wanted.filter((pattern) => !known.includes(plain(pattern)));
  if (missing.length === 0) return { files: {}, lines: [] };
  const list = missing.join(", ");
  // Writing it back would damage the bytes that could not be read.
  if (text !== undefined && (isUtf16(text) || text.includes("\uFFFD")))
    return {
      files: {},
      lines: [`${file} is unchanged, because it is not UTF-8: save it as UTF-8, and add ${list}`],
    };
  const verb = text === undefined ? `wrote ${file} with` : `added to ${file}:`;
  return {
    files: { [file]: appended(text ?? "", [heading, ...missing]) },
    lines: [`${verb} ${list}; they must stay out of ${outOf}`],
  };
}

/** For git, spaces at the beginning belong to the pattern, and so does a tab at the end. */
function linesOf(text: string, outOf: string): string[] {
  return text
    .replace(/^\uFEFF/, "")
    .split("\n")
    .map((line) => (outOf === "git" ? line.replace(/ *\r?$/, "") : line.trim()))
    .filter((line) => !line.startsWith("#"));
}

function plain(pattern: string): string {
  return pattern.replaceAll(/^(?:\*\*|\.)?\/|\/$/g, "");
}

function appended(text: string, lines: readonly string[]): string {
  const newline = text.includes("\r\n") ? "\r\n" : "\n";
  const gap = text === "" ? "" : newline.repeat(text.endsWith("\n") ? 1 : 2);
  return `${text}${gap}${lines.join(newline)}${newline}`;
}
