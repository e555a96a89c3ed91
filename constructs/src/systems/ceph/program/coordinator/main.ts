// Runs the decisions in two loops, so that a slow change never delays the news of a death.
import { renameSync, writeFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { decide, markDown } from "./decide.ts";
import { Doors, type Layout } from "./doors.ts";
import type { Cluster, Order } from "./facts.ts";
import { LostNodes } from "./lost-nodes.ts";

const layout = JSON.parse(process.env["LAYOUT"] ?? "") as Layout;
const lost = new LostNodes();
const doors = new Doors(layout, lost);
let known: Cluster | undefined;
/** The outcomes of the last round, which are not logged again. */
let told: readonly string[] = [];

/** As `report` in common.py. */
function report(name: string, text: string): void {
  writeFileSync("/run/ceph/draft", `${text === "" ? 0 : 1}\n${text}\n`);
  renameSync("/run/ceph/draft", `/run/ceph/said-${name}`);
}

function subjectOf(order: Order): string {
  if ("osd" in order) return `osd.${order.osd.id}`;
  if ("server" in order) return `${order.server.kind} ${order.server.name}`;
  return "disk" in order ? order.disk.slot : order.name;
}

async function carryOut(order: Order): Promise<string> {
  const failure = await doors.carryOut(order).then(
    () => "",
    (error: unknown) => `: ${String(error)}`,
  );
  const outcome = `${order.kind} ${subjectOf(order)}${failure}`;
  if (!told.includes(outcome)) process.stdout.write(`${new Date().toISOString()} ${outcome}\n`);
  if (failure === "" && order.kind === "down") lost.giveUp(order.osd.endpoint);
  return outcome;
}

async function changeLoop(): Promise<never> {
  for (;;) {
    const observed = await doors.observe();
    known = observed.cluster ?? known;
    const { orders, obstacles } = decide(observed, layout);
    report("changes", obstacles.join("; "));
    report("ready", "");
    told = await Promise.all(orders.map(carryOut));
    await sleep(orders.length > 0 || !observed.cluster ? 1000 : 3000);
  }
}

async function deathLoop(): Promise<never> {
  const endpointsOf = (all: readonly { endpoint: string }[]) => all.map((one) => one.endpoint);
  for (let round = 0; ; round++) {
    await Promise.all([sleep(250), lost.look()]);
    const daemons = known ? [...known.osds.filter(({ isUp }) => isUp), ...known.servers] : [];
    // Living servers are asked only twice a second.
    const watched = known && round % 2 === 0 ? known.servers : [];
    const dead = await lost.deadAmong(endpointsOf(daemons), endpointsOf(watched));
    const cluster = dead.size > 0 ? await doors.cluster() : undefined;
    if (!cluster) continue;
    known = cluster;
    await Promise.all(markDown(cluster, dead).map(carryOut));
  }
}

process.once("SIGTERM", () => process.exit(0));
void changeLoop();
void deathLoop();
