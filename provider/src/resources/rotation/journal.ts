import { mkdir, readFile, rm } from "node:fs/promises";
import { homedir } from "node:os";
import { dirname, join } from "node:path";
import { replaceFile } from "@covey/agent/files";
import { assertKeyPair, reasonOf } from "../../connection";
import { PluginError } from "../../plugin";
import { decodeSecrets, type Secrets } from "../keys/join-key";
import { Facts, type JsonObject } from "../keys/key-text";

/**
 * Keeps new secrets on this machine until the state has them. Terraform saves its state only from
 * time to time, so a killed deploy would otherwise lose secrets that the agents already use.
 */
export class Journal {
  readonly path: string;

  /** @param replaced fingerprint of the authority that the new secrets replace */
  constructor(cluster: string, replaced: string) {
    const chosen = process.env["XDG_STATE_HOME"];
    const folder = chosen?.startsWith("/") ? chosen : join(homedir(), ".local/state");
    const id = replaced.replaceAll(":", "").slice(0, 16).toLowerCase();
    this.path = join(folder, "covey", `new-secrets-${cluster}-${id}.json`);
  }

  /** Also reads a voter's copy, whose second line is a checksum. undefined: there is no file. */
  async read(): Promise<Secrets | undefined> {
    const text = await readFile(this.path, "utf8").catch(() => undefined);
    if (text === undefined) return undefined;
    try {
      const json = text.replace(/^sha256:.*/m, "").trim();
      const secrets = decodeSecrets(new Facts("file", JSON.parse(json) as JsonObject));
      assertKeyPair(secrets.authority);
      return secrets;
    } catch {
      // The parser's message would quote the secrets.
      throw new PluginError(
        "The new secrets cannot be read",
        `${this.path} is damaged, or comes from a node that is no voter. Replace it with DATA_DIR/state/new-secrets.json of a voter, or delete it if the voters have no such file.`,
      );
    }
  }

  async write(secrets: Secrets): Promise<void> {
    try {
      await mkdir(dirname(this.path), { recursive: true, mode: 0o700 });
      await replaceFile(this.path, JSON.stringify(secrets));
    } catch (error) {
      throw new PluginError(
        "The new secrets cannot be saved",
        `${this.path}: ${reasonOf(error)}. Nothing has changed. Set XDG_STATE_HOME to a writable folder, and deploy again.`,
      );
    }
  }

  /** A file that cannot be removed must not stop a plan. */
  async remove(): Promise<void> {
    await rm(this.path, { force: true }).catch(() => undefined);
  }
}
