import type { FrameworkHost } from "../../ports/framework";
import type { Resolver } from "../../ports/resolver";
import { tolerate } from "../kit/unexpected";

const usualMs = 300_000;
/** While somebody waits for a change of the records. */
const soonMs = 30_000;
/** The codes of `getaddrinfo` for a name without an address, as opposed to a missing answer. */
const noAddress = ["ENOTFOUND", "ENODATA"];

/** The addresses of domains, as the master's machine resolves them. */
export class Lookups {
  private readonly found = new Map<string, { askedMs: number; addresses?: readonly string[] }>();

  constructor(
    private readonly host: Pick<FrameworkHost, "clock" | "log">,
    private readonly resolver: Resolver,
  ) {}

  /** undefined: there was no answer yet. */
  of(domain: string): readonly string[] | undefined {
    return this.found.get(domain)?.addresses;
  }

  /** Whether a domain leads to the address, or may do so because it has not been resolved. */
  mayHave(domains: readonly string[], address: string): boolean {
    return domains.some((domain) => this.of(domain)?.includes(address) ?? true);
  }

  /** Asks for one domain after the other, because each question takes one of four threads. */
  async refresh(domains: readonly string[], isUrgent: (domain: string) => boolean): Promise<void> {
    const { clock } = this.host;
    const wanted = new Set(domains);
    for (const domain of this.found.keys()) if (!wanted.has(domain)) this.found.delete(domain);
    for (const domain of wanted) {
      const { askedMs = -Infinity, addresses: before } = this.found.get(domain) ?? {};
      if (clock.nowMs() < askedMs + (!before?.length || isUrgent(domain) ? soonMs : usualMs))
        continue;
      const addresses =
        (await this.resolve(domain).catch(tolerate(this.host, "resolving a domain"))) ?? before;
      this.found.set(domain, { askedMs: clock.nowMs(), ...(addresses && { addresses }) });
    }
  }

  private async resolve(domain: string): Promise<string[]> {
    const orNone = (error: unknown): readonly string[] => {
      if (noAddress.includes((error as { code?: string }).code ?? "")) return [];
      throw error;
    };
    const ipv4 = await this.resolver.resolve(domain).catch(orNone);
    const ipv6 = (await this.resolver.resolveIpv6?.(domain).catch(orNone)) ?? [];
    return [...ipv4.toSorted(), ...ipv6.toSorted()];
  }
}
