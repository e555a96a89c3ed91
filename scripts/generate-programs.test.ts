import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { programsBelow, roots } from "./generate-programs";

it.each(roots)("%s has its present scripts; `npm run generate` makes it so", (root) => {
  const programs = programsBelow(root);
  expect(programs.size).toBeGreaterThan(0);
  for (const [json, texts] of programs)
    expect(JSON.parse(readFileSync(json, "utf8"))).toEqual(texts);
});

/** Generates a script that uses three other files. Every line of each is followed by `comment`. */
function generated(comment: string): string {
  const files = {
    "main.sh": ["#!/bin/sh", ". ./greet.sh", 'greet | awk "$(cat ./upper.awk)"'],
    "greet.sh": ["greet() {", '  perl -e "$(cat ./greet.pl)" "#1"', "}"],
    "greet.pl": [`print "it's $ARGV[0]", ' $&';`],
    "upper.awk": ["{ print toupper($0) }"],
  };
  const folder = mkdtempSync(join(tmpdir(), "covey-programs-"));
  try {
    for (const [name, lines] of Object.entries(files))
      writeFileSync(join(folder, name), lines.map((line) => `${line}\n${comment}`).join(""));
    return programsBelow(folder).get(join(folder, "generated.json"))?.["main"] ?? "";
  } finally {
    rmSync(folder, { recursive: true });
  }
}

it("a script runs without the files that it uses, and keeps its #! line", () => {
  const script = generated("");
  expect(script).toMatch(/^#!\/bin\/sh\n/);
  expect(execFileSync("sh", ["-c", script], { encoding: "utf8" })).toBe("IT'S #1 $&\n");
});

it("comments change no text, so they restart no load balancer and no node", () => {
  expect(generated("\n  # It's a comment.\n")).toBe(generated(""));
});
