// A daemon is dead if two witnesses agree: Covey has taken its node out of DNS, and it does not greet.
// It is also dead if its node's kernel refuses the connection, as after a restart of Docker.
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

  /** `watched`: those that are also asked on a living node. Ceph itself notices an OSD that refuses. */
  async deadAmong(endpoints: readonly string[], watched: readonly string[]): Promise<Set<string>> {
    // A manager that has just taken over has no address yet.
    const known = endpoints.filter((one) => /^[\d.]+:\d+$/.test(one));
    const isSuspect = (one: string): boolean => this.has(ipOf(one)) && !this.#givenUp.has(one);
    const isDead = async (one: string): Promise<boolean> =>
      isSuspect(one)
        ? (await knock(one)) !== "greets"
        : watched.includes(one) && (await knock(one)) === "refuses";
    const verdicts = await Promise.all(known.map(isDead));
    return new Set(known.filter((_, index) => verdicts[index]));
  }

  giveUp(endpoint: string): void {
    this.#givenUp.add(endpoint);
  }
}

type Answer = "greets" | "refuses" | "silent";

/** Each of Ceph's daemons speaks first. The kernel of a frozen machine would still take the connection. */
function knock(endpoint: string): Promise<Answer> {
  const [host = "", port] = endpoint.split(":");
  return new Promise((resolve) => {
    const socket = connect({ host, port: Number(port), timeout: greetsWithinMs });
    const end = (answer: Answer): void => {
      socket.destroy();
      resolve(answer);
    };
    socket
      .once("data", () => end("greets"))
      .once("timeout", () => end("silent"))
      .once("end", () => end("silent"))
      .once("error", ({ code }: NodeJS.ErrnoException) =>
        end(code === "ECONNREFUSED" ? "refuses" : "silent"),
      );
  });
}
