import { createHash } from "node:crypto";
import type { Cluster } from "@covey/constructs";

/**
 * The part of a test that knows one system. A call that throws is repeated until the system is ready
 * for it. Only a failed `expect` in `check` is final, because it means wrong data.
 */
export interface Driver {
  readonly name: string;
  /** Brings the images, and starts what the system needs outside the lab. */
  prepare(): Promise<void>;
  /** Drivers declare in the order of their list, so each can use the systems before it. */
  declare(cluster: Cluster): void;
  /** Stores or computes the batch with this number, and resolves when the system has confirmed it. */
  write(batch: number): Promise<void>;
  /** Reads these batches as a client does, and compares them. */
  check(batches: readonly number[]): Promise<void>;
  /** Asks the system itself, and throws unless it has all its members, and all copies of these batches. */
  expectWhole(batches: readonly number[]): Promise<void>;
  /** Ends what `prepare` has started. */
  stop?(): void;
}

export const linesPerBatch = 100;

/** The lines have only letters, digits and `-`, so they need no quotes. */
export function linesOf(...batches: readonly number[]): string[] {
  return batches.flatMap((batch) =>
    Array.from({ length: linesPerBatch }, (_, index) => {
      const name = `${batch}-${index}`;
      return `${name}-${createHash("sha256").update(name).digest("hex").slice(0, 16)}`;
    }),
  );
}

/** A command of `sh` that prints the lines of a batch. */
export function printLines(batch: number): string {
  return `printf '%s\\n' ${linesOf(batch).join(" ")}`;
}

/** Expects the lines of these batches between blanks, in any order. */
export function expectLines(text: string, batches: readonly number[]): void {
  expect(text.trim().split(/\s+/).sort()).toEqual(linesOf(...batches).sort());
}

/** The system of an earlier driver. */
export function declared<T>(system: T | undefined): T {
  if (system === undefined) throw new Error("a driver must come after the drivers that it uses");
  return system;
}
