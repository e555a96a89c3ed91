/** `covey doctor`: the checks of this machine, of the way to the cluster, and of each node. */
import type { Command } from "commander";
import type { Reach } from "../../client/exec-connection";
import {
  ApiError,
  errorMessage,
  type MemberView,
  type NodeView,
  type StatusView,
  UnreachableError,
} from "../../contract/index";
import { fullDiskVerdict } from "../../model/node/disk-use";
import { type CheckResult, isFailure } from "../../model/node/self-test";
import { Semaphore } from "../../model/semaphore";
import {
  addConnectionOptions,
  clientOf,
  type ConnectionOptions,
  principalKeyOf,
  reachOf,
  routeOf,
} from "../connection";
import type { Workbench } from "../init/workbench";
import { Look } from "../look";
import { LostStateError, lostStates } from "../lost-state";
import { checkCodeOf } from "../problems";
import { isInProject, projectClusters } from "../project-clusters";
import { cell, table } from "../table";
import type { Terminal } from "../terminal";
import { UsageError } from "../usage-error";
import type { World } from "../world";
import { checkNode, type Examined } from "./nodes";
import { checkClock, checkTools } from "./own-machine";

/** Nodes may share a machine, on which many test containers at once would make healthy agents miss their answers. */
const nodesAtOnce = 4;

interface Options extends ConnectionOptions {
  readonly ssh?: readonly string[];
  readonly json?: true;
}

interface Finding extends CheckResult {
  /** undefined: it concerns this machine. */
  readonly node?: string;
}

export function registerDoctor(
  command: Command,
  { terminal, fail }: World,
  { nodeVersion }: Workbench,
): void {
  addConnectionOptions(command)
    .option("--ssh <host...>", "also try to log in at these hosts, USER@HOST[:PORT]")
    .option("--json", "print the checks as JSON")
    .action(async (node: string | undefined, options: Options) => {
      const tools = checkTools(terminal, nodeVersion, isInProject(terminal, new Look(terminal)));
      // The table has what the search for the cluster would warn of.
      const quiet = { ...terminal, error: () => undefined };
      const others = await examine(node, options, quiet).catch((error: unknown) =>
        fail(error, terminal),
      );
      const found = [...tools, ...checkState(terminal), ...others];
      terminal.out(options.json ? `${JSON.stringify(found, undefined, 2)}\n` : show(found));
      const code = checkCodeOf(found.map(({ status }) => status));
      if (code !== 0) terminal.exit(code);
    });
}

function checkState(terminal: Terminal): Finding[] {
  const look = new Look(terminal);
  const lost = lostStates(terminal, look, projectClusters(terminal, look));
  return lost.map((message) => ({ check: "state", status: "error", message }));
}

async function examine(
  node: string | undefined,
  options: Options,
  terminal: Terminal,
): Promise<Finding[]> {
  const reach = node === undefined ? reachIfAny(options, terminal) : reachOf(options, terminal);
  const named = options.ssh && routeTo(options.ssh, terminal);
  const message = "no cluster was found in this project or on this machine";
  const [ofNamed, logins, ofCluster] = await Promise.all([
    checkLogins(named),
    checkLogins(reach?.route),
    reach ? checkCluster(reach, node) : [{ check: "api", status: "skipped", message } as const],
  ]);
  const needsNone = reach && ofCluster[0]?.status === "ok" && needsNoLogin(reach, terminal);
  return [...ofNamed, ...(needsNone ? logins.map(asUnneeded) : logins), ...ofCluster];
}

/** The holder of a principal's key installs no nodes, so a login is only a way to the API. */
function needsNoLogin({ route, token }: Reach, terminal: Terminal): boolean {
  return route?.through === undefined && token === principalKeyOf(terminal)?.token;
}

function asUnneeded(login: Finding): Finding {
  if (login.status === "ok") return login;
  return {
    ...login,
    status: "skipped",
    message: `not needed while the API answers directly. ${login.message}`,
  };
}

/** A cluster that is named wrongly is a mistake of the command line, but none at all is not. */
function reachIfAny(options: Options, terminal: Terminal): Reach | undefined {
  try {
    return reachOf(options, terminal);
  } catch (error) {
    if (error instanceof LostStateError) return undefined;
    if (
      error instanceof UsageError &&
      /^no agent is named.*No cluster was found/.test(error.message)
    )
      return undefined;
    throw error;
  }
}

function routeTo(hosts: readonly string[], { env }: Terminal): Reach["route"] {
  try {
    return routeOf([], { env: { ...env, COVEY_SSH: hosts.join() } }).route;
  } catch (cause) {
    throw new UsageError(errorMessage(cause).replace("COVEY_SSH:", "--ssh:"), { cause });
  }
}

async function checkLogins(route: Reach["route"]): Promise<Finding[]> {
  return ((await route?.checkLogins()) ?? []).map(({ host, problem }) => ({
    check: "ssh",
    status: problem === undefined ? "ok" : "error",
    message: problem ?? `${host} logs in`,
  }));
}

async function checkCluster(reach: Reach, node: string | undefined): Promise<Finding[]> {
  const client = clientOf(reach);
  try {
    const status = await client.status();
    const { through } = reach.route ?? {};
    const message = `${status.node} answers ${through ? `through ${through}` : "directly"}`;
    const [clock, members] = await Promise.all([checkClock(client), client.members()]);
    const known = await client.nodes().catch(() => []);
    const turns = new Semaphore(nodesAtOnce);
    const ofNodes = choose(members, known, node).map(async (member) => {
      const checks = await turns.run(() => checkNode(member, reach));
      const disk = checkDisk(known.find(({ name }) => name === member.name));
      return [...checks, ...disk].map((one) => ({ node: member.name, ...one }));
    });
    return [
      { check: "api", status: "ok", message },
      checkMaster(status),
      clock,
      ...(await Promise.all(ofNodes)).flat(),
    ];
  } catch (error) {
    if (!(error instanceof ApiError || error instanceof UnreachableError)) throw error;
    return [{ check: "api", status: "error", message: error.message }];
  } finally {
    client.close();
  }
}

/** `known`: the master's list, if there is a master. It has nodes that the mesh has forgotten. */
function choose(
  members: readonly MemberView[],
  known: readonly NodeView[],
  node: string | undefined,
): Examined[] {
  const byName = new Map<string, Examined>([...known, ...members].map((one) => [one.name, one]));
  for (const { name, gone } of known) if (gone) byName.delete(name);
  const all = [...byName.values()]
    .filter(({ status }) => status !== "left")
    .sort((a, b) => a.name.localeCompare(b.name));
  const chosen = all.filter(({ name }) => name === (node ?? name));
  if (node === undefined || chosen.length > 0) return chosen;
  throw new UsageError(
    `there is no node '${node}': the cluster has ${all.map(({ name }) => name).join(", ")}`,
  );
}

/** Only the master knows what the node has measured, and only if the disk is nearly full. */
function checkDisk(node: NodeView | undefined): CheckResult[] {
  if (node?.fullDiskPercent === undefined) return [];
  const { severity, message } = fullDiskVerdict(node.fullDiskPercent, node.largestContainers);
  return [{ check: "disk", status: severity, message }];
}

function checkMaster({ master, voters }: StatusView): Finding {
  if (master) return { check: "master", status: "ok", message: `${master.name} is master` };
  const seen = voters.map(({ name, status }) => `${name} is ${status}`).join(", ");
  const message = `there is no master (${seen}): most voters must run, and the firewalls must allow all traffic between them`;
  return { check: "master", status: "error", message };
}

function show(found: readonly Finding[]): string {
  const rows = found.map(({ node = "this machine", check, status, message }) => [
    node,
    check,
    status,
    cell(message),
  ]);
  const failed = found.filter(isFailure).length;
  const summary = failed === 0 ? "no check failed" : `${failed} of ${found.length} checks failed`;
  return `${table(["WHERE", "CHECK", "RESULT", "DETAIL"], rows)}\n${summary}\n`;
}
