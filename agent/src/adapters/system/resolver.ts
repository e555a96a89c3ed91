import { lookup } from "node:dns/promises";
import type { Resolver } from "../../ports/resolver";

const deadlineMs = 5000;

export const systemResolver: Resolver = {
  resolve: (name) => addressesOf(name, 4),
  resolveIpv6: (name) => addressesOf(name, 6),
};

/**
 * `getaddrinfo` runs in a thread and cannot be cancelled; after the deadline its answer is ignored.
 */
async function addressesOf(name: string, family: 4 | 6): Promise<readonly string[]> {
  let timer: NodeJS.Timeout | undefined;
  const late = new Promise<never>((_resolve, reject) => {
    timer = setTimeout(() => reject(new Error(`no answer for ${name}`)), deadlineMs);
  });
  try {
    const found = await Promise.race([lookup(name, { family, all: true }), late]);
    return found.map(({ address }) => address);
  } finally {
    clearTimeout(timer);
  }
}
