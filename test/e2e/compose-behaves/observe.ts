/** Asks a running project its probes, in the same way under Compose and on Covey. */
import { join } from "node:path";
import { run } from "../../../scripts/command";
import type { LabHost } from "../../../scripts/lab/lab-host";
import { waitFor } from "../../../scripts/wait";
import { docker } from "./host-docker";
import { aStranger, type Probe, probeOf, theHost, titleOf } from "./probes";
import type { Project, Step } from "./projects";

export type Labels = Readonly<Record<string, string>>;

export interface Side {
  readonly hosts: readonly LabHost[];
  /** Whether the container with these labels runs the service. */
  runs(labels: Labels, project: Project, service: string): boolean;
  /** Replaces the containers of the services that keep running. */
  recreate(project: Project): Promise<unknown>;
}

export interface Answered extends Probe {
  readonly answer: string;
}

/** The answers after the first start, and those of the new containers. */
export type Observed = Readonly<Record<"started" | "recreated", readonly Answered[]>>;

type Shell = (script: string) => Promise<string>;
/** By `from` of a probe. The host and the stranger have one shell for each host. */
type Shells = ReadonlyMap<string, readonly Shell[]>;

const patience = { deadlineMs: 60_000, everyMs: 1000 };
const separator = "--- end of probe ---";

/** The wait for the network ends when only the probes in `excused` have other answers. */
export async function observe(
  side: Side,
  project: Project,
  network: readonly Probe[],
  excused: Project["excused"] = {},
): Promise<Observed> {
  const { first = [], always = [] } = project;
  const round = async (steps: readonly Step[]): Promise<Answered[]> => {
    const shells = await enter(side, project);
    let reached: Answered[] = [];
    // After the deadline, the last answers show what is wrong.
    await waitFor("the services to answer", patience, async () => {
      reached = await ask(shells, network);
      return reached.every((one) => one.answer === one.expected || titleOf(one) in excused);
    }).catch((error: unknown) => {
      if (reached.length === 0) throw error;
    });
    return [...reached, ...(await ask(shells, steps.map(probeOf)))];
  };
  const started = await round([...first, ...always]);
  await side.recreate(project);
  return { started, recreated: await round(always) };
}

/** Waits for a new container of each service, and tells it the name with which it answers. */
export async function enter(side: Side, project: Project): Promise<Shells> {
  const shells = new Map<string, Shell[]>([
    [theHost, side.hosts.map((host) => shellOutside(host, true))],
    [aStranger, side.hosts.map((host) => shellOutside(host, false))],
  ]);
  for (const service of Object.keys(project.listens)) {
    const who = `${project.name}/${service}`;
    const shell = await waitFor(`one new container of ${who}`, patience, async () => {
      const [only, ...others] = await shellsInside(side, project, service);
      if (!only || others.length > 0) return undefined;
      await only(`test ! -e /dev/shm/who && echo ${who} >/dev/shm/who`);
      return only;
    });
    shells.set(service, [shell]);
  }
  return shells;
}

async function shellsInside(side: Side, project: Project, service: string): Promise<Shell[]> {
  const shells: Shell[] = [];
  for (const host of side.hosts) {
    const all = (await host.engine("GET", "/containers/json")) as { Id: string; Labels: Labels }[];
    for (const { Id: id } of all.filter((one) => side.runs(one.Labels, project, service)))
      shells.push((script) => docker(host, "exec", id, "sh", "-c", script));
  }
  return shells;
}

/** A shell of this machine, in the host's network or in its own, where it is a stranger. */
function shellOutside(host: LabHost, isOnHost: boolean): Shell {
  const env = {
    PATH: process.env["PATH"],
    ADDRESS: host.address,
    REACH: join(__dirname, "images/reach.sh"),
  };
  const network = `--net=/proc/${isOnHost ? String(host.processes.first()) : "self"}/ns/net`;
  return (script) =>
    run("nsenter", [network, "sh", "-c", `alias reach='busybox sh "$REACH"'\n${script}`], { env });
}

/** Keeps the order. Neighbours with the same `from` share one shell. */
export async function ask(shells: Shells, probes: readonly Probe[]): Promise<Answered[]> {
  const [first] = probes;
  if (!first) return [];
  const end = probes.findIndex(({ from }) => from !== first.from);
  const batch = end < 0 ? probes : probes.slice(0, end);
  const script = batch
    .map(({ command }) => `(${command}) 2>&1 || echo "exit code $?"; echo ${separator}`)
    .join("\n");
  const own = shells.get(first.from);
  if (!own) throw new Error(`a probe runs in '${first.from}': add that service to 'listens'`);
  const outputs = await Promise.all(own.map((shell) => shell(script)));
  const answered = batch.map((probe, index) => {
    const answers = outputs.map((all) => all.split(separator)[index]?.trim().replace(/\s+/g, " "));
    return { ...probe, answer: [...new Set(answers)].join(" or ") };
  });
  return [...answered, ...(await ask(shells, probes.slice(batch.length)))];
}
