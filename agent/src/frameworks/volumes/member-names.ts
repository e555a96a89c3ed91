import { errorMessage } from "../../model/error-message";
import { memberName } from "../../model/volume/volume";
import type { Timer } from "../../ports/clock";
import type { Registry } from "./registry";

const retryMs = 2000;
/** A Consul that was recovered has lost its catalog, and a node may return with another address. */
const againMs = 30_000;

/**
 * Keeps a name in DNS for each member of the volumes with `names`. Some programs refuse to start
 * while one of their peers' names does not resolve, so these names outlive tasks and nodes.
 */
export class MemberNames {
  /** Why the names are not in DNS. undefined: the last write has succeeded. */
  problem: string | undefined;
  private timer: Timer | undefined;
  private isWriting = false;
  /** The wish that was last written. undefined: none was in this term. */
  private entered: string | undefined;

  constructor(private readonly registry: Registry) {}

  /** Called when a volume or a node has changed. */
  look(): void {
    if (!this.isWriting && this.entered !== textOf(this.wanted())) void this.write();
  }

  /** By name: its address. undefined: it keeps the one that it has. */
  private wanted(): ReadonlyMap<string, string | undefined> {
    const { volumes, host } = this.registry;
    const named = [...volumes.values()].filter(({ names, removed }) => names && !removed);
    return new Map(
      named.flatMap(({ name, states }) =>
        states.map(({ copy }, number) => [
          memberName(name, number),
          copy && host.addressOf(copy.node),
        ]),
      ),
    );
  }

  private async write(): Promise<void> {
    this.timer?.cancel();
    this.isWriting = true;
    const wanted = this.wanted();
    this.problem = await this.enter(wanted).then(
      () => undefined,
      (error: unknown) =>
        `its name is not in DNS (${errorMessage(error)}): an external Consul's token needs the rules in docs/guides/service-discovery.md`,
    );
    const pauseMs = this.problem ? retryMs : wanted.size > 0 ? againMs : undefined;
    this.isWriting = false;
    this.entered = textOf(wanted);
    const { host } = this.registry;
    if (pauseMs !== undefined) this.timer = host.after(pauseMs, () => void this.write());
    // The volumes may have changed meanwhile.
    host.after(0, () => this.look());
  }

  private async enter(wanted: ReadonlyMap<string, string | undefined>): Promise<void> {
    const { catalog } = this.registry.world;
    const found = await catalog.listFixed();
    for (const [name, address] of wanted)
      if (address !== undefined && found.get(name) !== address)
        await catalog.setFixed(name, address);
    // A name may belong to a volume whose record this version cannot read.
    if (this.registry.hasUnread) return;
    for (const name of found.keys()) if (!wanted.has(name)) await catalog.setFixed(name, undefined);
  }
}

function textOf(names: ReadonlyMap<string, string | undefined>): string {
  return JSON.stringify([...names]);
}
