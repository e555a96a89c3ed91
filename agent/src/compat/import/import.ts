import type { Command } from "commander";
import type { ImportCompose } from "../../cli/init/compose-project";
import type { Terminal } from "../../cli/terminal";
import type { World } from "../../cli/world";
import type { ComposeOptions } from "./compose/import-compose";
import type { Imported } from "./program";

/** Programs for clusters, made from what other schedulers export. */
export function registerImport(command: Command, { terminal, fail }: Omit<World, "screen">): void {
  registerCompose(command, { terminal, fail });
  command
    .command("chronos <file>")
    .description(
      "print TypeScript that adds the jobs of Chronos to a cluster; FILE is an answer to GET /v1/scheduler/jobs, or - for the standard input",
    )
    .action(async (file: string) => {
      try {
        // Loaded here, because no other command needs it.
        const { chronosProgram } = await import("./chronos-program.js");
        printImport(chronosProgram(file, Date.now()), terminal);
      } catch (error) {
        fail(error, terminal);
      }
    });
  command
    .command("marathon <source>")
    .description(
      "print TypeScript that adds the apps of Marathon to a cluster; SOURCE is a file with apps or groups, - for the standard input, or the URL of a running Marathon",
    )
    .action(async (source: string) => {
      try {
        const { readSource } = await import("./marathon/source.js");
        const { marathonProgram } = await import("./marathon/marathon-program.js");
        printImport(marathonProgram(await readSource(source, process.env)), terminal);
      } catch (error) {
        fail(error, terminal);
      }
    });
}

function printImport({ program, summary }: Imported, { out, error }: Terminal): void {
  out(program);
  for (const line of summary) error(`covey: ${line}\n`);
}

function registerCompose(command: Command, { terminal, fail }: Omit<World, "screen">): void {
  const collect = (value: string, before: string[] = []): string[] => [...before, value];
  command
    .command("compose [file...]")
    .description(
      "print TypeScript that adds the services of a compose project to a cluster; later files override earlier ones; default: compose.yaml and its override",
    )
    .option("--env-file <file>", "take variables from this file, not from .env", collect)
    .option("--profile <name>", "also import the services of this profile", collect)
    .option(
      "--project-name <name>",
      "the project's name, which begins the names of all that it declares",
    )
    .option(
      "--network",
      "the cluster has a network, so links need no ports; default: as the program in this folder says",
    )
    .option("--no-network", "the cluster has no network, so find the ports that links need")
    .option("--save-secrets", "write the passwords to secrets.auto.tfvars.json")
    .action(async (files: string[], options: ComposeOptions) => {
      try {
        const { importCompose, offerSecrets } = await import("./compose/import-compose.js");
        const imported = importCompose(files, options, terminal);
        const saves = options.saveSecrets === true;
        printImport(offerSecrets(imported, saves, terminal.folder), terminal);
      } catch (error) {
        fail(error, terminal);
      }
    });
}

/** For `covey init --compose`. */
export function composeImporter(terminal: Terminal): ImportCompose {
  return async (folder, network) => {
    const { importCompose, offerSecrets } = await import("./compose/import-compose.js");
    const imported = importCompose([folder], { network }, terminal);
    return {
      ...imported,
      saveSecrets: () => offerSecrets(imported, true, terminal.folder).summary,
    };
  };
}
