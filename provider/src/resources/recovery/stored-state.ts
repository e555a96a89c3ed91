import { execFile } from "node:child_process";
import { readdir } from "node:fs/promises";
import { join } from "node:path";
import type { SshHost } from "@covey/agent/contract";
import { type StatePlace, textOf } from "@covey/agent/files";
import { hostsInState } from "../../client";
import { isObject } from "../keys/key-text";
import type { WantedCluster } from "../way-to-agents";

const pullMs = 30_000;
const stateBytesMax = 256 * 1024 * 1024;

interface State {
  readonly resources?: readonly {
    readonly module?: string;
    readonly type: string;
    readonly name: string;
    readonly instances: readonly { readonly attributes?: { readonly id?: unknown } }[];
  }[];
}

export type StoredResources = Pick<StoredState, "addressOf" | "hasResources" | "isInAnyStack">;

/** Reads from Terraform's state what Terraform does not tell a provider. */
export class StoredState {
  readonly #found = new Map<string, readonly SshHost[]>();
  #pulled: Promise<object | undefined> | undefined;

  /** @param program Terraform's, if the user has named it */
  constructor(
    private readonly place: Pick<StatePlace, "folder" | "file">,
    private readonly program: string | undefined,
  ) {}

  /** A cluster's SSH hosts. An apply that changes only a service shows the provider no node. */
  async hostsOf({ cluster, ca }: WantedCluster, mayPull: boolean): Promise<readonly SshHost[]> {
    const known = this.#found.get(ca);
    if (known) return known;
    const state = await this.#own(mayPull);
    const own = hostsInState(state ?? {}, cluster);
    const hosts = own.length > 0 ? own : hostsInState(await this.#neighbour(ca), cluster);
    if (state) this.#found.set(ca, hosts);
    return hosts;
  }

  /** The address of the resource with this `id`. undefined: the state cannot be read. */
  async addressOf(type: string, id: unknown): Promise<string | undefined> {
    const { resources = [] } = ((await this.#own(true)) ?? {}) as State;
    const found = resources.find(
      (one) => one.type === type && one.instances.some(({ attributes }) => attributes?.id === id),
    );
    return found && [found.module ?? [], type, found.name].flat().join(".");
  }

  /** Whether the state has any of Covey's resources, as far as it can be read. */
  async hasResources(): Promise<boolean> {
    const { resources = [] } = ((await this.#own(true)) ?? {}) as State;
    return resources.some(
      ({ type, instances }) => type.startsWith("covey_") && instances.length > 0,
    );
  }

  /** Whether a local state of the project has the cluster with this authority. */
  async isInAnyStack(ca: string): Promise<boolean> {
    return "resources" in (await this.#neighbour(ca));
  }

  async #own(mayPull: boolean): Promise<object | undefined> {
    const { file } = this.place;
    const text = file === undefined ? undefined : (textOf(file) ?? "");
    // Only Terraform can read a remote state, or one that OpenTofu has encrypted.
    if (text !== undefined && !text.includes('"encrypted_data"')) return parsed(text);
    if (mayPull) this.#pulled ??= pull(this.program ? [this.program] : ["terraform", "tofu"]);
    return this.#pulled;
  }

  /** The state of another stack of the app. Only the authority tells clusters of one name apart. */
  async #neighbour(ca: string): Promise<object> {
    const { folder } = this.place;
    const text = (await readdir(folder).catch(() => []))
      .filter((name) => /^terraform\..+\.tfstate$/.test(name))
      .map((name) => textOf(join(folder, name)) ?? "")
      .find((one) => one.includes('"covey_node"') && one.includes(JSON.stringify(ca)));
    return parsed(text ?? "") ?? {};
  }
}

/** `state pull` takes no lock, so it works during an apply. */
async function pull(programs: readonly string[]): Promise<object | undefined> {
  const limits = { timeout: pullMs, maxBuffer: stateBytesMax };
  for (const program of programs) {
    const state = await new Promise<object | undefined>((resolve) => {
      execFile(program, ["state", "pull"], limits, (_error, text) => resolve(parsed(text)));
    });
    if (state) return state;
  }
  return undefined;
}

/** undefined: there is no state yet, or Terraform is just writing it. */
function parsed(text: string): object | undefined {
  try {
    const state: unknown = JSON.parse(text);
    return isObject(state) ? state : undefined;
  } catch {
    return undefined;
  }
}
