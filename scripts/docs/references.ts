import { dirname, join, normalize } from "node:path/posix";

export interface Repository {
  /** All files, from the repository's root. */
  readonly paths: readonly string[];
  /** Markdown pages, by path. */
  readonly pages: ReadonlyMap<string, string>;
}

/** A part of a path in capitals stands for any name, as in `agent/src/frameworks/NAME`. */
const placeholder = /(?:^|\/)[A-Z]{2,}(?:$|[/.-])/;
const topFolders = /^(?:agent|provider|constructs|scripts|test|examples|docs)\//;

/**
 * Each link to a missing file or heading, and each missing source file that a page names in
 * backticks.
 */
export function brokenReferences(repository: Repository): string[] {
  const headings = new Map([...repository.pages].map(([path, text]) => [path, anchorsOf(text)]));
  const files = new Set(repository.paths.flatMap(withFolders));
  return [...repository.pages].flatMap(([page, text]) => {
    const prose = withoutCode(text);
    const links = linksIn(prose).filter((link) => !leadsSomewhere(page, link, files, headings));
    // A decision names the files of its time.
    const named = page.startsWith("docs/decisions/") ? [] : sourcesIn(prose);
    const missing = named.filter((path) => !isThere(path, repository.paths, files));
    return [
      ...links.map((link) => `${page}: the link '${link}' leads nowhere`),
      ...missing.map((path) => `${page}: there is no '${path}'`),
    ];
  });
}

/** The pages of Mesos and Marathon that comments cite. */
const foreignPage =
  /^docs\/(?:constraints|maintenance|monitoring|quota|reconciliation|recordio|reservation)\.md$/;

/** Each missing page of the manual that a source file names, as in a message or a comment. */
export function missingPages(
  sources: ReadonlyMap<string, string>,
  paths: readonly string[],
): string[] {
  return [...sources].flatMap(([source, text]) =>
    [...new Set(text.match(/(?<!\w\/?)docs\/[\w/-]+\.md\b/g))]
      .filter((page) => !paths.includes(page) && !foreignPage.test(page) && !placeholder.test(page))
      .map((page) => `${source}: there is no '${page}'`),
  );
}

export function withoutCode(text: string): string {
  return text.replace(/^( *)```[^]*?^\1```$/gm, "");
}

function withFolders(path: string): string[] {
  const folder = dirname(path);
  return folder === "." ? [path] : [path, ...withFolders(folder)];
}

export function linksIn(text: string): string[] {
  const prose = text.replace(/`[^`]*`/g, "");
  const inline = [...prose.matchAll(/\]\(([^)\s]+)\)/g)];
  const definitions = [...prose.matchAll(/^\[[^\]]+\]: (\S+)$/gm)];
  return [...inline, ...definitions]
    .map(([, target = ""]) => target)
    .filter((target) => !/^[a-z]+:/.test(target));
}

function leadsSomewhere(
  page: string,
  link: string,
  files: ReadonlySet<string>,
  headings: ReadonlyMap<string, ReadonlySet<string>>,
): boolean {
  const [path = "", anchor] = link.split("#");
  const target = path === "" ? page : normalize(join(dirname(page), path)).replace(/\/$/, "");
  if (!files.has(target)) return false;
  return anchor === undefined || (headings.get(target)?.has(anchor) ?? false);
}

/** Source files in backticks: whole paths, and the ends of paths such as `worker/options.ts`. */
function sourcesIn(text: string): string[] {
  return [...text.matchAll(/`([^`\s]+)`/g)]
    .map(([, code = ""]) => code)
    .filter((code) => /^\w[\w@./-]+$/.test(code) && !placeholder.test(code))
    .filter((code) => topFolders.test(code) || /[\w-]\.(?:ts|cjs|mjs)$/.test(code));
}

function isThere(named: string, paths: readonly string[], files: ReadonlySet<string>): boolean {
  const path = named.replace(/\/$/, "");
  return files.has(path) || paths.some((one) => one.endsWith(`/${path}`));
}

/** The anchors of a page as GitHub makes them of its headings, and those that it sets itself. */
function anchorsOf(text: string): ReadonlySet<string> {
  const seen = new Map<string, number>();
  const made = [...withoutCode(text).matchAll(/^#+ (.+)$/gm)].map(([, heading = ""]) => {
    const name = heading
      .replace(/\[([^\]]*)\]\([^)]*\)/g, "$1")
      .toLowerCase()
      .replace(/[^\p{L}\p{N}\s_-]/gu, "")
      .replace(/\s/g, "-");
    const before = seen.get(name) ?? 0;
    seen.set(name, before + 1);
    return before === 0 ? name : `${name}-${String(before)}`;
  });
  const set = [...text.matchAll(/<a id="([^"]+)">/g)].map(([, id = ""]) => id);
  return new Set([...made, ...set]);
}
