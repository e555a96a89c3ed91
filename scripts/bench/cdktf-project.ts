import { randomUUID } from "node:crypto";
import { mkdirSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { repository } from "../paths";

/** Creates a project in which `cdktf deploy` runs the program with this repository's packages. */
export function createProject(folder: string, program: string): void {
  mkdirSync(folder, { recursive: true });
  symlinkSync(join(repository, "node_modules"), join(folder, "node_modules"));
  const settings = {
    language: "typescript",
    app: `node --import tsx ${program}`,
    projectId: randomUUID(),
    sendCrashReports: "false",
  };
  writeFileSync(join(folder, "cdktf.json"), JSON.stringify(settings));
  writeFileSync(join(folder, "package.json"), "{}");
}
