import { createHash } from "node:crypto";

export interface Deployed {
  readonly deploymentId: string;
  readonly version: string;
}

/** The id follows from the version, so that every master knows it. */
export function deploymentOf(version: string): Deployed {
  return { deploymentId: uuidOf(version), version };
}

export function uuidOf(text: string): string {
  const hex = createHash("sha256").update(text).digest("hex");
  return hex.replace(/^(.{8})(.{4}).(.{3}).(.{3})(.{12}).*/, "$1-$2-4$3-8$4-$5");
}
