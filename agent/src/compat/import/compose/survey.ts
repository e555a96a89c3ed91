/** The facts beyond the compose files that an import needs: project files and local images. */
import { isUtf8 } from "node:buffer";
import { readdirSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { provisionLimits } from "../../../model/task/limits";
import type { ExposedPort } from "../../../cli/init/dockerfile";
import type { Terminal } from "../../../cli/terminal";

export interface Found {
  readonly kind: "file" | "folder";
  /** The text of each file. undefined: a file is binary, or they exceed the limits of `files`. */
  readonly texts: readonly string[] | undefined;
}

export interface Survey {
  /** undefined: nothing is at this path. */
  readonly look: (path: string) => Found | undefined;
  /** The names in a folder. */
  readonly list: (folder: string) => readonly string[];
  /** undefined: this machine's Docker lacks the image. */
  readonly portsOfImage: (image: string) => readonly ExposedPort[] | undefined;
}

export function machineSurvey(terminal: Pick<Terminal, "outputOf" | "folder">): Survey {
  let hasDocker = true;
  return {
    look,
    list: (folder) => attempt(() => readdirSync(folder).sort()) ?? [],
    portsOfImage(image) {
      if (!hasDocker) return undefined;
      const words = ["image", "inspect", "--format", "{{json .Config}}", "--", image];
      try {
        return portsIn(terminal.outputOf("docker", words, terminal.folder));
      } catch (error) {
        // An engine that hangs would otherwise cost its time-out for each image.
        hasDocker = /no such image|invalid reference/i.test(String(error));
        return undefined;
      }
    },
  };
}

function portsIn(config: string): ExposedPort[] {
  const { ExposedPorts: exposed } = JSON.parse(config) as { ExposedPorts?: object | null };
  return Object.keys(exposed ?? {}).map((one) => ({
    port: Number.parseInt(one),
    protocol: one.endsWith("/udp") ? "udp" : "tcp",
  }));
}

function look(path: string): Found | undefined {
  const stats = attempt(() => statSync(path));
  if (!stats) return undefined;
  return { kind: stats.isDirectory() ? "folder" : "file", texts: attempt(() => textsAt(path)) };
}

/** The walk ends at the limits, so a folder such as node_modules costs little. */
function textsAt(start: string): string[] | undefined {
  const texts: string[] = [];
  const paths = [start];
  let room = provisionLimits.secretsAndFilesBytes;
  for (const path of paths) {
    const stats = statSync(path);
    if (stats.isDirectory()) {
      for (const name of readdirSync(path)) paths.push(join(path, name));
      if (paths.length > 8 * provisionLimits.files) return undefined;
      continue;
    }
    room -= stats.size;
    if (!stats.isFile() || room < 0 || texts.length === provisionLimits.files) return undefined;
    const content = readFileSync(path);
    if (!isUtf8(content) || content.includes(0)) return undefined;
    texts.push(content.toString());
  }
  return texts;
}

/** A database's folder often belongs to another user, and then cannot be read. */
function attempt<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch {
    return undefined;
  }
}
