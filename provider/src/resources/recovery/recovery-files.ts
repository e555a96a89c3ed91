import { existsSync, readdirSync, rmSync } from "node:fs";
import { join } from "node:path";
import { moveIntoPlaceSync, replaceFileSync, type StatePlace, textOf } from "@covey/agent/files";
import {
  joinKeyIn,
  mayBelongTo,
  noteIn,
  recoveryFileName,
  recoveryText,
} from "@covey/agent/contract";
import { reasonOf } from "../../connection";
import type { OperationContext } from "../../plugin";
import { originOf } from "../keys/access-key";
import { accessKeyOf, decodeJoinKey, type JoinKey } from "../keys/join-key";
import { hideFromGit, refuseTracked } from "./git";
import { protectState } from "./state-files";

type Context = Pick<OperationContext, "diagnostics">;

/**
 * Keeps a file with each cluster's join key beside the state. Only a key that a node has accepted
 * gets a file: a deploy without its state makes new keys, which must not displace the true ones.
 */
export class RecoveryFiles {
  constructor(private readonly place: StatePlace) {}

  /** @throws PluginError if git tracks the state or a recovery file */
  protectState({ diagnostics }: Context): void {
    const { folder, file } = this.place;
    refuseTracked(this.place);
    try {
      protectState(this.place);
      const recovery = (existsSync(folder) ? readdirSync(folder) : []).filter((name) =>
        name.endsWith(".tfstate.recovery"),
      );
      for (const one of [file ?? [], recovery.map((name) => join(folder, name))].flat())
        hideFromGit(one);
    } catch (error) {
      diagnostics.warn(
        "Terraform's state may be readable by others",
        `It holds the cluster's keys, and could not get mode 0600 or be hidden from git: ${reasonOf(error)}.`,
      );
    }
  }

  /** A machine has room for a node with this key. The file comes first, because a deploy may be killed. */
  keepBeforeInstall(context: Context, joinKey: string): void {
    this.#keep(context, joinKey, (isUnfinished) => isUnfinished ?? true);
  }

  /** The cluster runs with this key. */
  keep(context: Context, joinKey: string): void {
    this.#keep(context, joinKey, () => false);
  }

  /** @param staysUnfinished gets what the cluster's file says so far, if it has one */
  #keep(
    context: Context,
    joinKey: string,
    staysUnfinished: (isUnfinished: boolean | undefined) => boolean,
  ): void {
    const file = this.#fileOf(joinKey);
    const before = textOf(file) ?? "";
    const kept = joinKeyIn(before);
    const isUpdate = isSameOrigin(kept, joinKey);
    const isUnfinished = staysUnfinished(isUpdate ? noteIn(before).isUnfinished : undefined);
    const note = { state: this.place, isUnfinished };
    const text = recoveryText(decodeJoinKey(joinKey).cluster, joinKey, note);
    if (text === before) return;
    try {
      if (!isUpdate && existsSync(file)) moveIntoPlaceSync(file, `${file}.${Date.now()}.old`);
      write(file, text);
      if (kept === joinKey) return;
      context.diagnostics.warn(
        isUpdate ? "The recovery file has changed" : "Keep a copy of the recovery file",
        `${file} holds the cluster's keys. ${isUpdate ? "Replace your copy of it" : "Copy it to a safe place away from this machine, such as a password manager"}. If Terraform's state is lost, 'covey recover-state FILE' brings it back.`,
      );
    } catch (error) {
      if (kept === joinKey) return;
      context.diagnostics.warn(
        "The recovery file could not be written",
        `${reasonOf(error)}. Without it or a backup, a lost state cannot be recovered. 'covey backup FILE' also saves the keys.`,
      );
    }
  }

  /** A refresh has found a node. With a remote state, a plan leaves no new secret on this disk. */
  keepIfMissing(context: Context, joinKey: string): void {
    if (this.place.file !== undefined && !existsSync(this.#fileOf(joinKey)))
      this.keep(context, joinKey);
  }

  /** Updates the cluster's file, if it has one. An old copy of the state must not set it back. */
  follow(context: Context, joinKey: string): void {
    const kept = keyIn(this.#fileOf(joinKey));
    if (isSameOrigin(kept, joinKey) && versionOf(kept) <= versionOf(joinKey))
      this.#keep(context, joinKey, Boolean);
  }

  /** The cluster's file and its key, unless the file belongs to another stack or workspace. */
  find(cluster: string): { readonly file: string; readonly key: JoinKey } | undefined {
    const file = join(this.place.folder, recoveryFileName(cluster));
    const text = textOf(file) ?? "";
    try {
      const key = decodeJoinKey(joinKeyIn(text) ?? "");
      return mayBelongTo(this.place, text) ? { file, key } : undefined;
    } catch {
      // The file is missing or damaged.
      return undefined;
    }
  }

  remove(joinKey: string): void {
    const file = this.#fileOf(joinKey);
    if (isSameOrigin(keyIn(file), joinKey)) rmSync(file);
  }

  #fileOf(joinKey: string): string {
    return join(this.place.folder, recoveryFileName(decodeJoinKey(joinKey).cluster));
  }
}

function keyIn(file: string): string | undefined {
  return joinKeyIn(textOf(file) ?? "");
}

function versionOf(joinKey: string): number {
  return decodeJoinKey(joinKey).secretsVersion ?? 1;
}

function isSameOrigin(kept: string | undefined, joinKey: string): kept is string {
  const origin = (text: string): string => originOf(accessKeyOf(decodeJoinKey(text)));
  try {
    return kept !== undefined && origin(kept) === origin(joinKey);
  } catch {
    // The file is damaged.
    return false;
  }
}

function write(file: string, text: string): void {
  hideFromGit(file);
  const draft = `${file}.new`;
  rmSync(draft, { force: true });
  replaceFileSync(file, text, { draft, flag: "wx" });
}
