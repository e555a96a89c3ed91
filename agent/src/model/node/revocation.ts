/** A node that a deploy has removed may still have its files, if its machine was off or is restored. */
import type { DesiredChange, DesiredState } from "../desired-state";
import type { Revocation } from "./node-info";

/** An agent that hears these words from its cluster leaves. */
export const removedWords =
  "a deploy has removed this node from its cluster, so its certificate is revoked";

/** Each is a key in the store and in every voter's copy. */
const revocationsKept = 1000;

/** @param beginsMs the beginning of the certificate that names the node */
export function isRevoked(
  { revoked }: Pick<DesiredState, "revoked">,
  name: string,
  beginsMs: number,
): boolean {
  return beginsMs < (revoked?.[name]?.atMs ?? -Infinity);
}

/** The changes that store a revocation, and drop the oldest one if there are too many. */
export function revoking({ revoked = {} }: DesiredState, wanted: Revocation): DesiredChange[] {
  const { name } = wanted;
  const atMs = Math.max(wanted.atMs, revoked[name]?.atMs ?? 0);
  const others = Object.values(revoked).filter((one) => one.name !== name);
  const [oldest] =
    others.length < revocationsKept ? [] : others.toSorted((a, b) => a.atMs - b.atMs);
  return [
    { kind: "put-revoked", name, atMs },
    ...(oldest ? [{ kind: "put-revoked", name: oldest.name, atMs: undefined } as const] : []),
  ];
}
