import type { Command } from "commander";
import type { Terminal } from "../terminal";
import type { World } from "../world";

/** Programs for clusters, made from what other schedulers export. */
export function registerImport(command: Command, { terminal, fail }: Omit<World, "screen">): void {
  command
    .command("chronos <file>")
    .description(
      "print TypeScript that adds the jobs of Chronos to a cluster; FILE is an answer to GET /v1/scheduler/jobs, or - for the standard input",
    )
    .action(async (file: string) => {
      try {
        await importChronos(file, terminal);
      } catch (error) {
        fail(error, terminal);
      }
    });
}

async function importChronos(file: string, { out, error }: Terminal): Promise<void> {
  // Loaded here, because no other command needs it.
  const { chronosProgram } = await import("./chronos-program.js");
  const { program, leftOut } = chronosProgram(file, Date.now());
  out(program);
  for (const [name, why] of leftOut) error(`covey: ${name} is left out: ${why}\n`);
}
