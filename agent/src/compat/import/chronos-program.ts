import { errorMessage } from "../../model/error-message";
import { UsageError } from "../../cli/usage-error";
import { importJobs } from "./chronos-jobs";
import { programOf } from "./job-program";
import type { Imported } from "./program";
import { readJsonFile } from "./read-file";

/**
 * TypeScript with the jobs in a file, which is an answer to `GET /v1/scheduler/jobs`. Throws
 * UsageError.
 */
export function chronosProgram(file: string, nowMs: number): Imported {
  const exported = readJsonFile(file);
  try {
    const found = importJobs(exported, nowMs);
    const imported = programOf(found, nowMs);
    if (found.jobs.length > 0) return imported;
    const why = imported.summary.map((line) => line.replace(/^TODO /, "")).join("; ");
    throw new Error(
      `it has no job to import: ${why || "export the jobs with GET /v1/scheduler/jobs"}`,
    );
  } catch (cause) {
    throw new UsageError(`${file}: ${errorMessage(cause)}`, { cause });
  }
}
