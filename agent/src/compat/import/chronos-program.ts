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
    return programOf(importJobs(exported, nowMs), nowMs);
  } catch (cause) {
    throw new UsageError(`${file}: ${errorMessage(cause)}`, { cause });
  }
}
