import { mkdirSync, renameSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { binDir, coveyCommand, environmentFile } from "../paths";
import { projectPath, projectVariables } from "../project-environment";

/** Paths of the programs on this machine. */
interface Programs {
  readonly consul: string;
  /** Terraform or OpenTofu. */
  readonly terraform: string;
  readonly cdktf: string;
}

/** Writes `.covey/env`, which puts cdktf, covey, terraform and consul on a shell's PATH. */
export function writeEnvironment({ terraform, ...linked }: Programs): void {
  mkdirSync(binDir, { recursive: true });
  for (const [name, target] of Object.entries({ covey: coveyCommand, ...linked }))
    put(name, (file) => {
      symlinkSync(target, file);
    });
  // A script instead of a link: `tofu` may be a version manager that depends on the name by which
  // it is called.
  put("terraform", (file) => {
    writeFileSync(file, `#!/bin/sh\nexec ${quote(terraform)} "$@"\n`, { mode: 0o755 });
  });
  const variables = Object.entries(projectVariables()).map(
    ([name, value]) => `export ${name}=${quote(value)}`,
  );
  const path = `export PATH=${quote(projectPath)}:"$PATH":/usr/sbin:/sbin`;
  writeFileSync(
    environmentFile,
    `# To be sourced: . .covey/env\n${[...variables, path].join("\n")}\n`,
  );
}

/** Replaces the file in one step, because a demo or a test may be using it. */
function put(name: string, make: (file: string) => void): void {
  const file = join(binDir, name);
  rmSync(`${file}.new`, { force: true });
  make(`${file}.new`);
  renameSync(`${file}.new`, file);
}

function quote(text: string): string {
  return `'${text.replaceAll("'", "'\\''")}'`;
}
