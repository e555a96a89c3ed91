/** With `prepare` the apply installs a node's missing programs. Without it, the plan names them. */
import { once } from "node:events";
import { connect } from "node:net";
import { setTimeout as sleep } from "node:timers/promises";
import { firewall } from "@covey/agent/contract";
import { checkFirewall, InstallError, nodePaths, orWithoutFirewall } from "../../connection";
import type { Connection } from "../../connection";
import {
  awaitCloudInit,
  commandsFor,
  engineFaultsOf,
  installMissing,
  lacksOf,
  obstaclesOf,
  surveyMachine,
} from "../../connection/prepare";
import type { Survey } from "../../connection/prepare";
import { isUnknown, PluginError, present } from "../../plugin";
import { allKnown } from "../known";
import { isIpv4 } from "../validators";
import { refuseClosingUsedPorts } from "./closing-ports";
import { checkEncryption, hasEncryption } from "./encryption";
import type { Context } from "./engine-of";
import { explained, operationOf } from "./explained";
import { openingCommands } from "./host-firewall";
import { refuseMissingAddress } from "./install/missing-address";
import { checkNetwork } from "./network";
import { leaveFormerAddress } from "./new-address";
import type { NodeModel, NodePlan } from "./schema/schema";
import { isOnSameMachine, targetOf } from "./target";
import { endTrials, tryTunnel } from "./tunnel-trial";

const loginWithinMs = 2_000;
const connectWithinMs = 1_000;
/** Behind a jump host, only the login shows that a machine exists. */
const loginThroughJumpWithinMs = 5_000;

interface Candidate extends Pick<NodeModel, "name" | "prepare" | "docker_socket"> {
  readonly address: NodePlan["address"];
  readonly firewall: NodePlan["firewall"];
  readonly encryption: NodePlan["encryption"];
  /** The node does not run on this machine yet. */
  readonly isNew: boolean;
}

/**
 * Looks at the machine of a node that the plan installs or changes. A machine that is not known or
 * not reached yet is checked by the apply, before anything is installed.
 */
export async function checkMachine(
  context: Context,
  plan: NodePlan,
  prior: NodeModel | undefined,
): Promise<void> {
  const { ssh, name, prepare, docker_socket } = plan;
  if (ssh === null && prepare === true) throw notOverSsh(plan);
  if (ssh === null || !allKnown(ssh)) return;
  if (isUnknown(name) || isUnknown(prepare) || isUnknown(docker_socket)) return;
  const before = prior && isOnSameMachine({ ssh, docker: null }, prior) ? prior : undefined;
  const node = { ...plan, name, prepare, docker_socket, isNew: !before };
  const look = async (connection: Connection): Promise<Survey | undefined> => {
    if (!(await exists(connection, ssh))) return undefined;
    const survey = await judged(context, connection, node);
    await checkParts(context, connection, { plan, before, survey });
    return survey;
  };
  await explained(name, async () => {
    if (isUnchanged(plan, before)) {
      if (before?.status === "alive") await tryTunnel(context, plan, before, false);
      return;
    }
    const { machines } = context.providerData;
    const survey = await machines
      .use(targetOf({ ssh }), operationOf(context), look)
      .catch(unreached);
    if (!survey) return;
    // With `prepare`, only the agent opens the machine's own firewall.
    const opensLater = survey.firewall !== undefined && prepare === true;
    await tryTunnel(context, plan, before, gets("encryption", plan, before) && !opensLater);
  });
}

/** Passes over an error that only says that the machine cannot be entered yet. */
function unreached(error: unknown): undefined {
  const fields = ["address", "encryption", "firewall", "network", "prepare"];
  if (!(error instanceof InstallError) || fields.includes(error.field ?? "")) throw error;
  return undefined;
}

interface Look {
  readonly plan: NodePlan;
  /** The node that runs on this machine. */
  readonly before: NodeModel | undefined;
  readonly survey: Survey;
}

async function checkParts(
  context: Context,
  connection: Connection,
  { plan, before, survey }: Look,
): Promise<void> {
  const { address } = plan;
  const installs = plan.prepare === true;
  const getsEncryption = gets("encryption", plan, before);
  const getsFirewall = gets("firewall", plan, before);
  // The firewall comes first, because a program that gives it up needs nothing of the rest.
  if (getsFirewall && !(installs && survey.missing.includes("nft")))
    await checkFirewall(connection, firewall);
  // Once agents restart, the cluster may not answer, and half a switch would help nobody.
  if (before && (getsFirewall || getsEncryption) && !context.providerData.plan.isInstalling)
    await refuseClosingUsedPorts(connection, plan, before);
  if (getsEncryption) await checkEncryption(context, connection, plan, { survey, installs });
  await checkPlannedNetwork(connection, plan, before);
  if (isKnownIpv4(address) && address !== before?.address)
    await refuseMissingAddress(connection, address);
}

async function checkPlannedNetwork(
  connection: Connection,
  { network }: NodePlan,
  before: NodeModel | undefined,
): Promise<void> {
  if (network !== null && allKnown(network))
    await checkNetwork(connection, network, before?.network ?? undefined);
}

function isKnownIpv4(address: NodePlan["address"]): address is string {
  return typeof address === "string" && isIpv4(address);
}

function gets(
  part: "firewall" | "encryption",
  plan: NodePlan,
  before: NodeModel | undefined,
): boolean {
  return plan[part] !== null && !isUnknown(plan[part]) && !before?.[part];
}

function isUnchanged(plan: NodePlan, before: NodeModel | undefined): boolean {
  const fields = ["config_hash", "agent_hash", "status"] as const;
  return fields.every((field) => plan[field] === before?.[field]);
}

/** The apply's part, before anything of the node is installed. */
export async function prepareMachine(
  context: Context,
  connection: Connection,
  plan: NodeModel,
  isNew: boolean,
): Promise<void> {
  context.providerData.plan.isInstalling = true;
  await endTrials(context, plan);
  if (!isNew) await leaveFormerAddress(context, connection, plan);
  await installNeeds(context, connection, plan, isNew);
  if (plan.network)
    await checkNetwork(
      connection,
      plan.network,
      (await hasAgentWith("network", connection, plan)) ? plan.network : undefined,
    );
}

async function installNeeds(
  context: Context,
  connection: Connection,
  plan: NodeModel,
  isNew: boolean,
): Promise<void> {
  const getsEncryption =
    hasEncryption(plan) && !(await hasAgentWith("encryption", connection, plan));
  const look = async (installs: boolean): Promise<Survey> => {
    const survey = await judged(context, connection, { ...plan, isNew });
    if (getsEncryption) await checkEncryption(context, connection, plan, { survey, installs });
    return survey;
  };
  if (plan.prepare !== true) {
    if (getsEncryption || (isNew && plan.ssh !== null)) await look(false);
    return;
  }
  await awaitCloudInit(connection);
  const survey = await look(true);
  if (!(await installMissing(connection, survey, operationOf(context)))) return;
  // Only `ip` tells whether the kernel has WireGuard.
  if (survey.missing.includes("ip"))
    await installMissing(connection, await look(true), operationOf(context));
  // Only a Docker that runs tells its settings.
  await look(false);
}

/** Such an agent holds the ports and the routes itself, and reports its own faults. */
async function hasAgentWith(
  part: "encryption" | "network",
  connection: Connection,
  { data_dir }: NodeModel,
): Promise<boolean> {
  const config = await connection.readFile(nodePaths(present(data_dir, "data_dir")).config);
  return new RegExp(`"${part}":\\s*\\{`).test(config ?? "");
}

/**
 * Without `prepare` it only warns: the node may work today, or the same apply may install Docker.
 * @throws InstallError if `prepare` cannot make the machine ready
 */
async function judged(context: Context, connection: Connection, node: Candidate): Promise<Survey> {
  const survey = await surveyMachine(connection, node.docker_socket, hasEncryption(node));
  // It comes first, because its way out also ends the need for encryption.
  if (!survey.isRoot && node.firewall !== null && !isUnknown(node.firewall))
    throw new InstallError(
      "prepare the firewall",
      `On ${connection.description}, packet rules need root: log in as root, or set 'sudo: true' in Host.ssh. ${orWithoutFirewall}`,
      "firewall",
    );
  const faults = engineFaultsOf(survey);
  const refusals = [...obstaclesOf(survey), ...(node.isNew ? faults : [])];
  const place = `On ${connection.description}:\n`;
  if (node.prepare === true && refusals.length > 0)
    throw new InstallError("prepare the machine", place + listed(refusals), "prepare");
  const text = node.prepare === true ? listed(faults) : adviceFor(survey, node);
  if (text !== "")
    context.diagnostics.warn(`The machine of node '${node.name}' needs attention`, place + text);
  return survey;
}

function adviceFor(survey: Survey, { address, isNew }: Candidate): string {
  const [lacks, commands] = [lacksOf(survey), commandsFor(survey)];
  // A running node tests by itself whether the firewall lets its packets pass.
  if (survey.firewall && isNew) {
    lacks.push(
      `${survey.firewall} is active, and must let in the other nodes, the node's containers (for DNS and links) and the clients of listeners`,
    );
    const own = isKnownIpv4(address) ? address : "THIS_NODE";
    commands.push(...openingCommands(survey.firewall, own));
  }
  const found = listed([...engineFaultsOf(survey), ...lacks]);
  if (commands.length === 0) return found;
  // Terraform does not wrap indented lines, so they can be copied.
  return `${found}\n\nCovey does that itself with a login as root or 'sudo: true', unless 'prepare' is false. Or run as root there:\n  ${commands.join("\n  ")}`;
}

function listed(sentences: readonly string[]): string {
  return sentences.map((one) => `- ${one}`).join("\n");
}

/**
 * A login may be slow, but a machine that exists accepts a connection at once. That second
 * connection is the exception, because `ufw limit` counts it.
 */
export async function exists(
  connection: Connection,
  ssh: NonNullable<NodeModel["ssh"]>,
): Promise<boolean> {
  const patienceMs = ssh.jump === null ? loginWithinMs : loginThroughJumpWithinMs;
  const isLoggedIn = await Promise.race([
    connection.platform().then(() => true),
    sleep(patienceMs, false, { ref: false }),
  ]);
  if (isLoggedIn || ssh.jump !== null) return isLoggedIn;
  const socket = connect({ host: ssh.host, port: ssh.port });
  return once(socket, "connect", { signal: AbortSignal.timeout(connectWithinMs) })
    .then(
      () => true,
      () => false,
    )
    .finally(() => socket.destroy());
}

function notOverSsh({ name }: NodePlan): PluginError {
  return new PluginError(
    `Node '${String(name)}' cannot be prepared`,
    "Covey installs packages only on machines that it reaches over SSH (Host.ssh). Remove 'prepare' from this node.",
    ["prepare"],
  );
}
