import { createCertificate } from "../../provider/src/plugin/handshake/certificate";
import { providerBundle } from "../paths";
import type { Figure } from "./figure";
import { timeBareNode, timeHandshake } from "./handshake";
import { withScratch } from "./scratch";

/** The provider's start. Each sample is taken next to one of bare Node.js. */
export function runProviderStartBench(samples: number): Promise<Figure[]> {
  return withScratch(async (interrupted) => {
    const { pem } = createCertificate(new Date());
    const bare: number[] = [];
    const ours: number[] = [];
    for (let sample = 0; sample < samples; sample++) {
      interrupted.throwIfAborted();
      bare.push(await timeBareNode());
      ours.push(await timeHandshake(providerBundle, pem));
    }
    const peer = { name: "node -e 0", samples: bare };
    return [
      { name: "start to handshake", unit: "ms", samples: ours, goal: 150, peer },
      { name: "times bare node", unit: "x", samples: ratios(ours, bare), goal: 2.2 },
    ];
  });
}

/** Compares sample by sample, because neighbouring samples were taken under the same load. */
export function ratios(ours: readonly number[], theirs: readonly number[]): number[] {
  return ours.map((value, index) => value / (theirs[index] ?? Number.NaN));
}
