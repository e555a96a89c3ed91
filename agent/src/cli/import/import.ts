import type { Command } from "commander";
import type { Terminal } from "../terminal";
import type { World } from "../world";
import type { Imported } from "./program";

/** Programs for clusters, made from what other schedulers export. */
export function registerImport(command: Command, { terminal, fail }: Omit<World, "screen">): void {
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
}

function printImport({ program, summary }: Imported, { out, error }: Terminal): void {
  out(program);
  for (const line of summary) error(`covey: ${line}\n`);
}
