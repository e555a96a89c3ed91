import { relative } from "node:path";
import { UsageError } from "../../../../cli/usage-error";
import { Budget, weightOf } from "./budget";
import { readEnvFile } from "./dotenv";
import type { Files } from "./files";
import type { Setting, Variables } from "./interpolate";
import type { Place } from "./model";
import { refusal } from "./refusal";

/** Even an empty file counts, so that files which include each other many times come to an end. */
const VALUES_OF_A_FILE = 50;

export interface Source {
  readonly file: string;
  readonly text: string;
}

/** The files of one project, with the names that messages give them. */
export class Sources {
  readonly budget = new Budget();
  private readonly texts = new Map<string, string | undefined>();

  constructor(
    readonly files: Files,
    private readonly cwd: string,
  ) {}

  nameOf(path: string): string {
    return path === "-" ? "standard input" : relative(this.cwd, path) || ".";
  }

  find(path: string): Source | undefined {
    if (!this.texts.has(path)) this.texts.set(path, this.files.read(path));
    const text = this.texts.get(path);
    if (text === undefined) return undefined;
    const file = this.nameOf(path);
    this.budget.spend(VALUES_OF_A_FILE + weightOf(text), { file, line: 1 });
    return { file, text: text.replace(/^\uFEFF/, "").replace(/\r\n?/g, "\n") };
  }

  /** `namedAt` is absent for a file that the command line names. */
  get(path: string, namedAt?: Place): Source {
    const source = this.find(path);
    if (source) return source;
    const why = `there is no file ${this.nameOf(path)}: correct the path`;
    throw namedAt ? refusal(namedAt, why) : new UsageError(why);
  }

  /** The variables of `outer`, and below them those of the env files, of which the last wins. */
  withEnvFiles(outer: Variables, envFiles: readonly (Source | undefined)[]): Variables {
    const settings = new Map<string, Setting>();
    for (const source of envFiles) if (source) readEnvFile(source, settings, outer);
    return { budget: this.budget, lookUp: (name) => outer.lookUp(name) ?? settings.get(name) };
  }
}
