import { join } from "node:path/posix";

/**
 * The manual's index as llmstxt.org describes it, for the root of the npm package: a title, a
 * summary, and sections in which each line is one link.
 */
export function llmsTxt(index: string, summary: string): string {
  const sections = index
    .replaceAll(/\n {2,}/g, " ")
    .split(/^(?=## )/m)
    .slice(1);
  const head = `# Covey\n\n> ${summary}.\n\nThese pages are the manual of the installed version. Begin with the tutorial.\n`;
  return [head, ...sections.map(sectionOf)].join("\n");
}

function sectionOf(section: string): string {
  const [title = "", ...lines] = section.split("\n");
  return `${title}\n\n${lines.flatMap(linksOf).join("")}`;
}

/** A line of the index may have several links. Its note belongs to those before the colon. */
function linksOf(line: string): string[] {
  const link = /\[([^\]]+)\]\(([^)]+)\)/g;
  // A link's own title may have a colon.
  const colon = line.replaceAll(link, (one) => "_".repeat(one.length)).indexOf(": ");
  const note = line.slice(colon).replaceAll(link, "$1");
  return Array.from(line.matchAll(link), ({ 1: name = "", 2: path = "", index }) => {
    return `- [${name}](${join("docs", path)})${index < colon ? note : ""}\n`;
  });
}
