/** `covey shutdown`: all tasks, users before their storage, and then all machines. */
import { errorMessage } from "../../contract/index";
import { shutdownLeaseMs } from "../../contract/maintenance";
import {
  isForbidden,
  listed,
  loginEveryMs,
  presentNodes,
  type Site,
  stopTasks,
  type Target,
  targetsOf,
  waitUntil,
  withoutIgnored,
} from "./site";

const returns = `The machines that still run take tasks again within ${shutdownLeaseMs / 60_000} minutes`;

export async function shutdown(site: Site, ignored: readonly string[] = []): Promise<void> {
  const { cluster } = site;
  const nodes = withoutIgnored(presentNodes(await cluster.nodes()), ignored);
  const targets = await targetsOf(site, nodes);
  const names = targets.map(({ name }) => name);
  await site.confirm(`Stop all tasks, and switch off ${names.join(", ")}?`);
  try {
    await stopTasks(site, names);
    await site.pause(0);
  } catch (cause) {
    if (isForbidden(cause))
      throw new Error(`${errorMessage(cause)}\nNothing was changed`, { cause });
    const after = await cluster.cancelShutdown(site.patiently()).then(
      () => "The tasks start again",
      () => returns,
    );
    throw new Error(`${errorMessage(cause)}\nNo machine was switched off. ${after}`, { cause });
  }
  site.tell(`switching off ${names.join(", ")}`);
  // A jump host may be one of the other machines.
  const failures = [
    ...(await switchOff(targets.filter(({ machine }) => machine.isBehindJump))),
    ...(await switchOff(targets.filter(({ machine }) => !machine.isBehindJump))),
  ];
  if (failures.length > 0)
    throw new Error(`not all machines were switched off:${listed(failures)}\n${returns}`);
  await waitUntil(site, "the machines to go down", () => answering(targets), loginEveryMs);
  site.tell("no machine answers any more; boot them in any order to start the cluster");
}

async function switchOff(targets: readonly Target[]): Promise<string[]> {
  const failures = targets.map(({ name, machine }) =>
    machine.goDown("poweroff").then(
      () => [],
      (error: unknown) => `node '${name}': ${errorMessage(error)}`,
    ),
  );
  return (await Promise.all(failures)).flat();
}

async function answering(targets: readonly Target[]): Promise<string[]> {
  const answers = targets.map(({ name, machine }) =>
    machine.isRebooted().then(
      () => `${name} still answers`,
      () => [],
    ),
  );
  return (await Promise.all(answers)).flat();
}
