import type { Clock, Timer } from "../ports/clock";
import type { Log } from "../ports/log";
import type { Resolver } from "../ports/resolver";

/** How often the names of absent voters are resolved. There are seven voters at most. */
const resolveEveryMs = 5000;

/**
 * The addresses of the declared voters. A DNS name is resolved at the start, and again while the
 * voter is not in the mesh, as its machine may come back with another address. Without an answer
 * the last address stays.
 */
export class DeclaredHosts {
  private readonly found = new Map<string, string>();
  private readonly resolving = new Set<string>();
  private timer: Timer | undefined;

  constructor(
    private readonly world: {
      readonly clock: Clock;
      readonly log: Log;
      readonly resolver: Resolver;
    },
    /** Node name to IPv4 address or DNS name. */
    private readonly declared: Readonly<Record<string, string>>,
  ) {
    for (const [node, host] of Object.entries(declared))
      if (isAddress(host)) this.found.set(node, host);
  }

  /** `isSeen`: whether the node is in the mesh. */
  start(isSeen: (node: string) => boolean): void {
    const named = Object.keys(this.declared).filter((node) => this.isNamed(node));
    if (named.length === 0) return;
    for (const node of named) if (!isSeen(node)) void this.resolve(node);
    this.timer = this.world.clock.after(resolveEveryMs, () => this.start(isSeen));
  }

  stop(): void {
    this.timer?.cancel();
  }

  /** Undefined: the node is not declared. '': its name is not resolved yet. */
  addressOf(node: string): string | undefined {
    return node in this.declared ? (this.found.get(node) ?? "") : undefined;
  }

  /** Whether the node is declared by a DNS name. */
  isNamed(node: string): boolean {
    return !isAddress(this.declared[node] ?? "");
  }

  /** Resolves one name, at most once at a time. */
  private async resolve(node: string): Promise<void> {
    const host = this.declared[node] ?? "";
    if (this.resolving.has(node)) return;
    this.resolving.add(node);
    try {
      const addresses = await this.world.resolver.resolve(host);
      const before = this.found.get(node);
      const [address] = addresses;
      if (address === undefined || (before !== undefined && addresses.includes(before))) return;
      this.found.set(node, address);
      this.world.log.info("resolved the name of a voter", { node, host, address, before });
    } catch (error) {
      this.world.log.debug("cannot resolve the name of a voter", {
        node,
        host,
        error: String(error),
      });
    } finally {
      this.resolving.delete(node);
    }
  }
}

/** A DNS name never ends in a number, as top-level domains have letters. */
function isAddress(host: string): boolean {
  return /\.\d+$/.test(host);
}
