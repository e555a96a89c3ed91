// A daemon is dead if two witnesses agree: Covey has taken its node out of DNS, and it does not greet.
import { Resolver } from "node:dns/promises";
import { connect } from "node:net";

const resolver = new Resolver({ timeout: 1000, tries: 1 });
const greetsWithinMs = 500;

export const ipOf = (endpoint: string): string => endpoint.split(":")[0] ?? "";

export async function addressesOf(names: readonly string[]): Promise<string[]> {
  const all = await Promise.all(names.map((name) => resolver.resolve4(name).catch(() => [])));
  return all.flat();
}

export class LostNodes {
  #present: readonly string[] = [];
  /** An OSD ends itself if it is marked down often, so each endpoint is given up once for each loss. */
  readonly #givenUp = new Set<string>();

  async look(): Promise<void> {
    const present = await addressesOf(["covey.service.consul"]);
    if (present.length > 0) this.#present = present;
    for (const endpoint of this.#givenUp)
      if (!this.has(ipOf(endpoint))) this.#givenUp.delete(endpoint);
  }

  has(address: string): boolean {
    return this.#present.length > 0 && !this.#present.includes(address);
  }

  async deadAmong(endpoints: readonly string[]): Promise<Set<string>> {
    // A manager that has just taken over has no address yet.
    const known = endpoints.filter((one) => /^[\d.]+:\d+$/.test(one));
    const suspects = known.filter((one) => this.has(ipOf(one)) && !this.#givenUp.has(one));
    const greetings = await Promise.all(suspects.map(greets));
    return new Set(suspects.filter((_, index) => !greetings[index]));
  }

  giveUp(endpoint: string): void {
    this.#givenUp.add(endpoint);
  }
}

/** Each of Ceph's daemons speaks first. The kernel of a frozen machine would still take the connection. */
function greets(endpoint: string): Promise<boolean> {
  const [host = "", port] = endpoint.split(":");
  return new Promise((resolve) => {
    const socket = connect({ host, port: Number(port), timeout: greetsWithinMs });
    const end = (hasGreeted: boolean) => (): void => {
      socket.destroy();
      resolve(hasGreeted);
    };
    socket.once("data", end(true)).once("timeout", end(false)).once("error", end(false));
  });
}
