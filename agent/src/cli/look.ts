import { dirname } from "node:path";
import { findState, type StatePlace } from "../lib/files/index";
import type { Terminal } from "./terminal";

/**
 * Reads files and folders. Missing ones are no fault; those that this user may not read are listed
 * in `failures`, for people.
 */
export class Look {
  readonly failures: string[] = [];

  constructor(private readonly terminal: Pick<Terminal, "env" | "readFile" | "listFolder">) {}

  /** Names of the entries in a folder; empty if there is no folder. */
  names(folder: string): readonly string[] {
    return this.attempt(folder, () => this.terminal.listFolder(folder)) ?? [];
  }

  text(file: string): string | undefined {
    return this.attempt(file, () => this.terminal.readFile(file));
  }

  /** @param root the folder in which Terraform runs */
  state(root: string): StatePlace {
    return findState(root, { env: this.terminal.env, read: (file) => this.text(file) });
  }

  private attempt<T>(path: string, read: () => T): T | undefined {
    try {
      return read();
    } catch (error) {
      const { code } = error as { readonly code?: string };
      const failure = `${path}, which this user may not read`;
      if ((code === "EACCES" || code === "EPERM") && !this.failures.includes(failure))
        this.failures.push(failure);
      return undefined;
    }
  }
}

/**
 * undefined if the text is not a JSON object, for example because the file is encrypted or being
 * written.
 */
export function parseObject(text: string | undefined): object | undefined {
  try {
    const value: unknown = JSON.parse(text ?? "");
    return typeof value === "object" && value !== null ? value : undefined;
  } catch {
    return undefined;
  }
}

/** A folder and all its parents. */
export function upwards(folder: string): string[] {
  const parent = dirname(folder);
  return parent === folder ? [folder] : [folder, ...upwards(parent)];
}
