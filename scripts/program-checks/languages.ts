/** Checks programs that are not TypeScript, each with the tools of its language. */
import { readFileSync } from "node:fs";
import { extname, join } from "node:path";
import { errorMessage } from "../../agent/src/model/error-message";
import { attempt } from "../command";
import { repository } from "../paths";
import { classPathFor } from "./java-libraries";
import { fromCondaForge, fromDebian, shellCheck } from "./tools";

interface Command {
  readonly program: string;
  readonly args: readonly string[];
  /** Matches the output of a clean file. Without it, any output is a finding. */
  readonly clean?: RegExp;
}

type Commands = (files: readonly string[]) => Promise<readonly Command[]>;

const commandsByExtension: Readonly<Record<string, Commands>> = {
  ".sh": async (files) => {
    const program = await shellCheck();
    return [{ program, args: ["-x", "--source-path=SCRIPTDIR", "--format=gcc", ...files] }];
  },
  ".zsh": async (files) => {
    const program = await fromDebian("zsh", "zsh");
    return files.map((file) => ({ program, args: ["-n", file] }));
  },
  ".fish": async (files) => {
    const program = await fromDebian("fish", "fish");
    return files.map((file) => ({ program, args: ["-n", file] }));
  },
  ".py": async (files) => {
    const program = await fromCondaForge("ruff", "0.16.9");
    const options = ["--no-cache", "--quiet", "--config", join(repository, "ruff.toml")];
    return [
      { program, args: ["check", ...options, "--output-format=concise", ...files] },
      { program, args: ["format", ...options, "--diff", ...files] },
    ];
  },
  ".erl": async (files) => {
    const program = await fromDebian("escript", "erlang-base");
    const compiler = await fromDebian("erlc", "erlang-base");
    // escript refuses a module without `main`.
    return files.map((file) =>
      /^-module\(/m.test(readFileSync(file, "utf8"))
        ? { program: compiler, args: ["+strong_validation", file] }
        : { program, args: ["-s", file] },
    );
  },
  ".pl": async (files) => {
    const program = await fromDebian("perl", "perl");
    return files.map((file) => ({ program, args: ["-wc", file], clean: /^.* syntax OK\n$/ }));
  },
  ".awk": async (files) => {
    const program = await fromDebian("mawk", "mawk");
    // mawk lists the compiled program and does not run it. It has errors, but no warnings.
    return files.map((file) => ({ program, args: ["-W", "dump", "-f", file], clean: /^/ }));
  },
  ".lua": async (files) => {
    const program = await fromDebian("luac5.4", "lua5.4");
    return files.map((file) => ({ program, args: ["-p", file] }));
  },
  ".c": async (files) => {
    const program = await fromDebian("gcc", "gcc");
    const strict = ["-std=c23", "-Wall", "-Wextra", "-Wpedantic", "-fsyntax-only"];
    return [{ program, args: [...strict, ...files] }];
  },
  ".java": async (files) => {
    const program = await fromDebian("javac", "default-jdk-headless");
    const libraries = await classPathFor(files);
    // This option stops javac after its last analysis, so that it writes no class files.
    const noClasses = "-XDshould-stop.ifNoError=FLOW";
    return [{ program, args: ["-Xlint", "-Werror", noClasses, "-cp", libraries, ...files] }];
  },
};

/** A file without an extension is a shell script if its first line says so. */
function extensionOf(file: string): string {
  if (extname(file) !== "") return extname(file);
  return /^#!.*\b(ba|da)?sh\b/.test(readFileSync(file, "utf8")) ? ".sh" : "";
}

async function findingsOf({ program, args, clean = /^$/ }: Command): Promise<readonly string[]> {
  // Perl warns if the machine lacks the user's locale.
  const env = { ...process.env, LC_ALL: "C.UTF-8" };
  const { code, stdout, stderr } = await attempt(program, args, { env, deadlineMs: 300_000 });
  const output = stdout + stderr;
  if (code === 0 && clean.test(output)) return [];
  return [output.trim() || `${program} ${args.join(" ")} ended with ${code}`];
}

/**
 * Returns the errors and warnings for the programs among `files`, and an error for each tool that
 * is missing. It ignores other files.
 */
export async function checkPrograms(files: readonly string[]): Promise<readonly string[]> {
  const findings: string[] = [];
  const extensions = files.map(extensionOf);
  for (const [extension, commandsFor] of Object.entries(commandsByExtension)) {
    const programs = files.filter((_, index) => extensions[index] === extension);
    if (programs.length === 0) continue;
    try {
      for (const command of await commandsFor(programs))
        findings.push(...(await findingsOf(command)));
    } catch (error) {
      findings.push(`the ${extension} files are not checked: ${errorMessage(error)}`);
    }
  }
  return findings;
}
