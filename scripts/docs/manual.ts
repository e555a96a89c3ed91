/** The rules that keep the manual readable, indexed and searchable. */
import { dirname, join } from "node:path/posix";
import { linksIn, withoutCode, type Repository } from "./references";

type Pages = Repository["pages"];

export interface ManualRules {
  /** A hand-written page with more words has more than one subject, and should be split. */
  readonly maxWordsPerPage: number;
  /** A longer line of a hand-written table holds a paragraph, which reads better as text. */
  readonly maxTableLineLength: number;
  /** People search for these lower-case terms. Each must be in a heading. */
  readonly terms: readonly string[];
  /** Private phrases, each with what to write instead. */
  readonly banned: Readonly<Record<string, string>>;
  /** The pages that may name older versions of Covey. */
  readonly mayNameOldVersions: readonly string[];
}

const upgradePage = "docs/operations/upgrade.md";
const decisions = "docs/decisions/";

export const manualRules: ManualRules = {
  maxWordsPerPage: 5000,
  maxTableLineLength: 200,
  terms: [
    "autoscaling",
    "rolling update",
    "service discovery",
    "fencing",
    "retention",
    "disaster recovery",
    "preemption",
  ],
  banned: { "taken back": "rolled back, preempted or rescinded", "is away": "is unavailable" },
  mayNameOldVersions: [
    upgradePage,
    // A test names the version that it upgrades.
    "docs/internals/test-coverage.md",
    // These are generated from descriptions that an editor shows without the upgrade page.
    "docs/reference/constructs/systems.md",
    "docs/resources/framework.md",
  ],
};

/** Each broken rule. `version` is Covey's present one; the changelog names the others. */
export function manualProblems(pages: Pages, version: string, rules: ManualRules): string[] {
  const docs = [...pages].filter(([path]) => path.startsWith("docs/") || path === "README.md");
  // A decision keeps the words of its time.
  const manual = new Map(docs.filter(([path]) => !isDecision(path)));
  const oldVersion = oldVersionPattern(pages.get("CHANGELOG.md") ?? "", version);
  return [
    ...notIndexed(new Map(docs)),
    ...missingTerms(manual, rules),
    ...[...pages].flatMap(([page, text]) => longTableLines(page, text, rules)),
    ...[...manual].flatMap(([page, text]) => [
      ...(isGenerated(text) ? [] : tooManyWords(page, text, rules)),
      ...bannedPhrases(page, text, rules),
      ...(rules.mayNameOldVersions.includes(page) ? [] : oldVersions(page, text, oldVersion)),
    ]),
  ];
}

function isDecision(path: string): boolean {
  return path.startsWith(decisions) && path !== `${decisions}README.md`;
}

/** A generator says so in the first line of its page, or in the page's front matter. */
function isGenerated(text: string): boolean {
  return /^(?:<!--|---\n#) Generated/.test(text);
}

function tooManyWords(page: string, text: string, { maxWordsPerPage }: ManualRules): string[] {
  const words = text.split(/\s+/).filter((word) => /[^|:-]/.test(word)).length;
  return words > maxWordsPerPage
    ? [`${page}: ${words} words exceed the limit of ${maxWordsPerPage}: split the page by subject`]
    : [];
}

/** `scripts/generate-conformance.ts` writes these parts of an otherwise hand-written page. */
const conformanceTables = /<!-- conformance: [^]*?<!-- \/conformance -->/g;

function longTableLines(page: string, text: string, rules: ManualRules): string[] {
  if (isGenerated(text) || isDecision(page)) return [];
  const limit = rules.maxTableLineLength;
  return withoutCode(text.replace(conformanceTables, ""))
    .split("\n")
    .filter((line) => line.trimStart().startsWith("|") && line.length > limit)
    .map(
      (line) =>
        `${page}: the table line '${line.slice(0, 40)}…' has ${line.length} characters, and the limit is ${limit}: move its details into text or a list`,
    );
}

function notIndexed(pages: Pages): string[] {
  return [...pages.keys()].flatMap((page) => {
    const index = isDecision(page) ? `${decisions}README.md` : "docs/README.md";
    if (page === index || page === "README.md") return [];
    const listed = linksIn(pages.get(index) ?? "").map((link) => join(dirname(index), link));
    return listed.includes(page) ? [] : [`${page}: add it to ${index}`];
  });
}

function missingTerms(pages: Pages, { terms }: ManualRules): string[] {
  const headings = [...pages]
    .filter(([path]) => !path.endsWith("README.md"))
    .flatMap(([, text]) => withoutCode(text).match(/^#+ .+$/gm) ?? [])
    .join("\n")
    .toLowerCase();
  return terms
    .filter((term) => !headings.includes(term))
    .map((term) => `docs: no heading says '${term}', which people search for`);
}

function bannedPhrases(page: string, text: string, { banned }: ManualRules): string[] {
  return Object.entries(banned)
    .filter(([phrase]) => new RegExp(`\\b${phrase.replaceAll(" ", "\\s+")}\\b`, "i").test(text))
    .map(([phrase, better]) => `${page}: replace '${phrase}' with: ${better}`);
}

/** An earlier release, or the present one as a boundary, as in "before 1.2.0". */
function oldVersionPattern(changelog: string, version: string): RegExp {
  const released = changelog.match(/(?<=^## )\d+\.\d+\.\d+/gm) ?? [];
  const forms = [
    ...released.filter((one) => one !== version),
    `(?:before|than|since) ${version}`,
    `${version} or (?:later|newer)`,
  ];
  const anyForm = forms.join("|").replaceAll(".", "\\.");
  // The guards leave out addresses such as 10.0.1.0, and tags of images.
  return new RegExp(`(?<![\\d.:])(?:${anyForm})(?!\\.?\\d)`, "gi");
}

function oldVersions(page: string, text: string, pattern: RegExp): string[] {
  const named = new Set(withoutCode(text).replace(/\s+/g, " ").match(pattern));
  return [...named].map((words) => `${page}: move the remark with '${words}' to ${upgradePage}`);
}
