/** A standing problem is one line of text. A page has room to lay it out. */
import { links } from "../../route/links";

/** Messages put a command in quotes. One of its words may have quotes of its own. */
const command = /['`](covey(?: (?:'[^' ]+'|[^'` ]+))+)['`]/;

/** Gives each sentence and each item of a list a line, whose parts with an odd index are commands. */
export function linesOfProblem(message: string): string[][] {
  return message.split(/\n+|(?<=[.;]) +|(?<=,) (?=and 'covey )/).map((line) => line.split(command));
}

type PageOfWorkload = (name: string, tab?: "logs") => string | undefined;

/** The page that shows what a command prints. undefined: the console has none. */
export function pageOfCommand(text: string, pageOfWorkload: PageOfWorkload): string | undefined {
  if (text === "covey what-if") return links.whatIf;
  const [, verb, name = "", run] =
    /^covey (why|logs|volumes why) ([a-z\d][a-z\d-]*)(?:\/([\w-]+))?$/.exec(text) ?? [];
  if (verb === undefined) return searchOfCommand(text);
  if (verb === "volumes why") return links.volume(name);
  if (run !== undefined) return links.run(name, run);
  return pageOfWorkload(name, verb === "logs" ? "logs" : undefined);
}

function searchOfCommand(text: string): string | undefined {
  const [, name, options = ""] =
    /^covey logs(?: ([a-z\d][a-z\d-]*))?((?: --(?:grep|since|until|context) [^\s"]+)+)$/.exec(
      text,
    ) ?? [];
  if (options === "") return undefined;
  const pairs = options
    .split(" --")
    .slice(1)
    .map((option) => option.replaceAll("'", "").split(" ") as [string, string]);
  return links.logs({ name: name ?? "", ...Object.fromEntries(pairs) });
}
