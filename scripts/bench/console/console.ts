import { tmpdir } from "node:os";
import { join } from "node:path";
import { buffer } from "node:stream/consumers";
import { setTimeout as sleep } from "node:timers/promises";
import type { Browser } from "playwright-core";
import { consolePaths } from "../../../agent/src/contract/console";
import { AgentClient } from "../../../agent/test/benches/console-client";
import { bundleProgram } from "../../bundle";
import { newPage, openBrowser, signedInPage } from "../../console/browser";
import { buildConsole } from "../../console/build";
import type { Figure } from "../figure";
import { withScratch } from "../scratch";
import { withClusterProcess, type ClusterProcess } from "./cluster-process";

/** The lists that a console without events would poll. */
const lists = ["nodes", "tasks", "services", "jobs", "volumes", "roles", "activity"];
const pollEveryMs = 2000;
const sampleMs = 20_000;
/** Until the collector's threads have finished. */
const restMs = 2000;
const crashesPerSecond = 5;

/**
 * The real page in Chromium, before real APIs and schedulers on simulated machines. The cost is
 * measured for a console that is opened at the master, which then also relays and compresses.
 */
export function runConsoleBench(rounds: number): Promise<Figure[]> {
  return withScratch(async (interrupted) => {
    const bundle = join(tmpdir(), "cluster");
    await bundleProgram(join(__dirname, "cluster-measure.ts"), bundle);
    const files = await buildConsole();
    const browser = await openBrowser();
    try {
      return await withClusterProcess(
        bundle,
        { size: "large", files },
        interrupted,
        async (cluster) => [
          ...(await measureStart(browser, cluster, rounds)),
          await measureCost(browser, cluster, { rounds, perSecond: 0 }),
          await measureCost(browser, cluster, { rounds, perSecond: crashesPerSecond }),
        ],
      );
    } finally {
      await browser.close();
    }
  });
}

async function measureStart(
  browser: Browser,
  cluster: ClusterProcess,
  rounds: number,
): Promise<Figure[]> {
  const visits = await repeat(rounds, () => firstPicture(browser, cluster));
  const polled = await repeat(rounds, () => pollLists(cluster));
  return [
    { name: "the page's files", unit: "kB", samples: visits.map((one) => one.filesKb), goal: 150 },
    { name: "first picture, 5,000 tasks", unit: "ms", samples: visits.map(({ tookMs }) => tookMs) },
    {
      name: "data for the first picture, 5,000 tasks",
      unit: "kB",
      samples: visits.map(({ dataKb }) => dataKb),
      peer: { name: "the API's lists", samples: polled },
    },
  ];
}

interface Visit {
  readonly tookMs: number;
  readonly filesKb: number;
  readonly dataKb: number;
}

/** A browser with an empty cache follows the link of `covey console`. */
async function firstPicture(browser: Browser, { url, ca, token }: ClusterProcess): Promise<Visit> {
  const { body } = await AgentClient.withToken(url, ca, token).ask("/v1/console/tickets", {
    method: "POST",
  });
  const page = await newPage(browser);
  const network = await page.context().newCDPSession(page);
  const requests = new Map<string, { readonly isData: boolean; bytes: number }>();
  network.on("Network.requestWillBeSent", ({ requestId, request }) => {
    requests.set(requestId, { isData: request.url.includes(consolePaths.api), bytes: 0 });
  });
  // A stream never finishes, so its bytes are counted as they come.
  network.on("Network.dataReceived", ({ requestId, encodedDataLength }) => {
    const request = requests.get(requestId);
    if (request) request.bytes += encodedDataLength;
  });
  network.on("Network.loadingFinished", ({ requestId, encodedDataLength }) => {
    const request = requests.get(requestId);
    if (request) request.bytes = encodedDataLength;
  });
  await network.send("Network.enable");
  const fromMs = performance.now();
  await page.goto(`${url}${consolePaths.page}#ticket=${(body as { ticket: string }).ticket}`);
  await page.locator("[data-ready]").waitFor();
  const tookMs = performance.now() - fromMs;
  await page.context().close();
  const kb = (isData: boolean): number =>
    [...requests.values()].reduce((sum, one) => sum + (one.isData === isData ? one.bytes : 0), 0) /
    1000;
  return { tookMs, filesKb: kb(false), dataKb: kb(true) };
}

async function measureCost(
  browser: Browser,
  cluster: ClusterProcess,
  { rounds, perSecond }: { readonly rounds: number; readonly perSecond: number },
): Promise<Figure> {
  const wait = (ms: number): Promise<void> => sleep(ms, undefined, { signal: cluster.interrupted });
  await cluster.crash(perSecond);
  const samples = await repeat(rounds, async () => {
    const alone = await percentDuring(cluster, () => wait(sampleMs));
    const page = await signedInPage(browser, { url: cluster.masterUrl, token: cluster.token });
    const watched = await percentDuring(cluster, () => wait(sampleMs));
    await page.context().close();
    const polled = await percentDuring(cluster, () =>
      repeat(sampleMs / pollEveryMs, () => Promise.all([pollLists(cluster), wait(pollEveryMs)])),
    );
    return { watched: watched - alone, polled: polled - alone };
  });
  return {
    name: `master with a console, 5,000 tasks, ${perSecond === 0 ? "quiet" : `${perSecond} crashes a second`}`,
    unit: "% of a core",
    samples: samples.map(({ watched }) => watched),
    goal: 1,
    peer: {
      name: `polling every ${pollEveryMs / 1000} s`,
      samples: samples.map(({ polled }) => polled),
    },
  };
}

async function percentDuring(
  cluster: ClusterProcess,
  work: () => Promise<unknown>,
): Promise<number> {
  // Otherwise a sample would pay for the garbage of the one before, or for that of a snapshot.
  await cluster.collectGarbage();
  await sleep(restMs, undefined, { signal: cluster.interrupted });
  const fromMs = performance.now();
  const beforeMs = await cluster.costMs();
  await work();
  return (((await cluster.costMs()) - beforeMs) / (performance.now() - fromMs)) * 100;
}

/** Returns the kB that it took. Connections stay open, as a browser's do. */
async function pollLists({ masterUrl, ca, token }: ClusterProcess): Promise<number> {
  const client = AgentClient.withToken(masterUrl, ca, token);
  let bytes = 0;
  for (const list of lists) {
    const answer = await client.send(`/v1/${list}`, { keepsConnection: true });
    if (answer.statusCode !== 200)
      throw new Error(`/v1/${list} answered ${answer.statusCode ?? 0}`);
    bytes += (await buffer(answer)).length;
  }
  return bytes / 1000;
}

async function repeat<T>(times: number, work: () => Promise<T>): Promise<T[]> {
  const results: T[] = [];
  while (results.length < times) results.push(await work());
  return results;
}
