/** Repeats the failures of the last runs of jest, because a service for CI may show only the end of a log. */
import { globSync, readFileSync } from "node:fs";
import { join, relative } from "node:path";
import { coveyDir, repository } from "../paths";

interface Report {
  readonly testResults: readonly { name: string; status: string; message: string }[];
}

const linesForEach = 20;

for (const file of globSync(join(coveyDir, "test-*.json"))) {
  const { testResults } = JSON.parse(readFileSync(file, "utf8")) as Report;
  for (const { name, message } of testResults.filter(({ status }) => status === "failed"))
    console.log(
      [`FAILED ${relative(repository, name)}`, ...message.split("\n", linesForEach)].join("\n"),
    );
}
