import { Keeper, reasonOf } from "../../connection";
import { defaultPorts } from "@covey/agent/contract";
import { PluginError, present, timeoutMs, withProviderData } from "../../plugin";
import type { PlanRequest, WriteContext } from "../../plugin";
import { apiOf, decodeJoinKey } from "../keys/join-key";
import { allKnown } from "../known";
import { redact } from "./redact";
import type { ProviderData } from "../provider-data";
import { completeRotation } from "../rotation/complete";
import { nodeTimeouts } from "../timeouts";
import type { Operation } from "../timeouts";
import { deadlineIn, deferrable } from "../waiting";
import type { Deadline } from "../waiting";
import { defaultMesh } from "./defaults";
import { planEncryption } from "./encryption";
import type { Context } from "./engine-of";
import { refuseImpossibleFirewall } from "./firewall";
import { firewallOf } from "./install/agent-config";
import type { NodeFacts } from "./install/agent-config";
import { awaitNode } from "./install/await-node";
import { selfTestFailures } from "./install/await-self-test";
import { awaitVote } from "./install/await-vote";
import type { Outcome } from "./install/await-node";
import { inContainer } from "./container";
import type { ContainerOptions, Machine } from "./container";
import { planLogs } from "./logs";
import { refuseUnreportedIsolation } from "./isolation";
import { planNetwork } from "./network";
import { destroyNode } from "./remove/destroy-node";
import { explained, operationOf } from "./explained";
import { askForDependents } from "./read/ask-ahead";
import { importNode } from "./read/import-node";
import { installNode, prepareNode } from "./install/install-node";
import type { InstallOptions, Prepared } from "./install/install-node";
import { accessOf } from "./node-access";
import { awaitMachine } from "./install/new-machine";
import { askAbout, isStillLost, mayBeLost, planOfLost, withWayOut } from "./lost-node";
import { lostServersOf } from "./lost-servers";
import { checkMachine, prepareMachine } from "./machine-needs";
import { isInstalledAt } from "./new-ssh-address";
import { planNode } from "./node-plan";
import type { PlannedHashes } from "./node-plan";
import { plannedRuntimeHash, runtimeOn } from "./install/node-runtime";
import { offeredResources } from "./offered-resources";
import { readNode, whyUnread } from "./read/read-node";
import { hasOnlyNewSshAddress, isMoved, isOfOtherCluster, refuseHarmfulMove } from "./refuse-move";
import { nodeSchema } from "./schema/schema";
import type { NodeModel, NodePlan } from "./schema/schema";
import { targetOf } from "./target";
import { checkUpgrade } from "./upgrade";

type Write = WriteContext<typeof nodeSchema, ProviderData>;

/** The resource `covey_node`: installs a machine of a cluster, updates it and removes it. */
export const nodeResource = withProviderData<ProviderData>().resource({
  type: "covey_node",
  schema: nodeSchema,

  async create(context, plan) {
    await machineOf(context, plan, "create");
    return settle(context, plan, "create", (install) => install());
  },

  async read(context, state) {
    askForDependents(context, state);
    const found = await readNode(context, state);
    // An imported node may have no key.
    if (found?.status === "alive" && state.cluster)
      context.providerData.recoveryFiles?.keepIfMissing(context, state.cluster);
    return found;
  },

  async update(context, plan, state) {
    const before = await located(context, plan, state);
    if (isMoved(plan, before) || isOfOtherCluster(plan.cluster, before)) {
      await destroyNode(context, before, limitOf(plan, "update"));
      context.saveState({ ...plan, status: "down" });
      await machineOf(context, plan, "update");
    } else if (hasNewServer(plan, before)) await machineOf(context, plan, "update");
    else if (mayBeLost(plan, before) && (await staysAway(context, plan)))
      return { ...plan, runtime_hash: plan.runtime_hash ?? state.runtime_hash, status: "lost" };
    return settle(context, plan, "update", (install) => inTurn(context, plan, install));
  },

  delete: (context, state) => destroyNode(context, state, limitOf(state, "delete")),

  async planDestroy(context, state) {
    if (state.machine_id !== null) (await lostServersOf(context, state))?.removed.add(state.name);
  },

  import: (context, id) => importNode(context, id),

  async modifyPlan(context, request) {
    const planned = planNode(request, await plannedHashes(context.providerData, request));
    if (planned.kind === "problem") {
      const { summary, detail, path } = planned.problem;
      throw new PluginError(summary, detail, path);
    }
    const { prior } = request;
    const plan =
      prior && mayBeLost(planned.plan, prior) ? planOfLost(planned.plan, prior) : planned.plan;
    if (prior?.status === "refused") await checkLogin(context, plan, prior);
    if (prior) await refuseHarmfulMove(context, { config: request.config, plan }, prior);
    if (prior) await checkUpgrade(context, plan, prior);
    planEncryption(context, plan, prior);
    planNetwork(context, plan, prior);
    // Once agents restart, the cluster may not answer, and half a switch would help nobody.
    if (!context.providerData.plan.isInstalling)
      await refuseUnreportedIsolation({ config: request.config, plan, prior });
    planLogs(context, plan, prior);
    refuseImpossibleFirewall(plan);
    await checkMachine(context, plan, prior);
    return plan;
  },
});

function hasNewServer({ machine_id: next }: NodeModel, { machine_id: before }: NodeModel): boolean {
  return before !== null && next !== null && next !== before;
}

async function staysAway(context: Write, plan: NodeModel): Promise<boolean> {
  const failure = await whyUnread(context, plan);
  return failure !== undefined && isStillLost(context, plan, failure);
}

/** The refresh's login has failed. That is an error, unless the program has one that works. */
async function checkLogin(context: Context, plan: NodePlan, prior: NodeModel): Promise<void> {
  const { ssh, docker } = plan;
  if (!allKnown(ssh) || !allKnown(docker)) return;
  await explained(prior.name, async () => {
    const failure = await whyUnread(context, { ...prior, ssh, docker });
    if (failure?.error.field !== "ssh" || failure.isSilence) return;
    throw withWayOut(failure.error, prior.name, await askAbout(context, prior));
  });
}

/**
 * Hashes the programs. Reports an unreadable Node.js program at its attribute, before anything is
 * done.
 */
async function plannedHashes(
  data: ProviderData,
  request: PlanRequest<typeof nodeSchema>,
): Promise<PlannedHashes> {
  const agent = await data.bundle.hash();
  try {
    return { agent, runtime: await plannedRuntimeHash(data, request) };
  } catch (error) {
    throw new PluginError(
      "Node.js program cannot be read",
      `runtime: ${reasonOf(error)}. Set it to the path of a Node.js program on the machine Terraform runs on.`,
      ["runtime"],
      { cause: error },
    );
  }
}

/** Waits for the machine of a new node, which may itself be new. */
function machineOf(context: Write, plan: NodeModel, operation: Operation): Promise<void> {
  const deadline = deadlineIn(limitOf(plan, operation), context.signal);
  return explained(plan.name, () => awaitMachine(context, plan, deadline));
}

/** The state, with the planned SSH address if the node's machine answers there. */
async function located(context: Write, plan: NodeModel, state: NodeModel): Promise<NodeModel> {
  if (!hasOnlyNewSshAddress(plan, state)) return state;
  await machineOf(context, plan, "update");
  return (await isInstalledAt(context, plan, state)) ? { ...state, ssh: plan.ssh } : state;
}

/** Other nodes restart side by side: their tasks and their name servers run on. */
function inTurn(context: Write, plan: NodeModel, update: () => Promise<void>): Promise<void> {
  const facts = factsOf(plan);
  if (!(facts.name in facts.key.voters)) return update();
  const { signal, providerData } = context;
  const deadline = (): Deadline => deadlineIn(limitOf(plan, "update"), signal);
  const turn = { access: accessOf(facts), timing: providerData.nodeTiming, deadline, signal };
  return providerData.voterTurns.take(turn, update);
}

/**
 * Installs or updates the node and waits until the cluster has it.
 * @param when calls its argument as soon as the node's agent may restart
 */
async function settle(
  context: Write,
  plan: NodeModel,
  operation: Operation,
  when: (install: () => Promise<void>) => Promise<void>,
): Promise<NodeModel> {
  const { recoveryFiles } = context.providerData;
  let { runtime_hash } = plan;
  let voted = (): Promise<void> => Promise.resolve();
  // From here on there is something to remove: an interrupted create leaves a tainted node instead
  // of an orphan.
  const begin = (): void => {
    context.saveState({ ...plan, runtime_hash, status: "down" });
  };
  const { signal, uninterrupted } = deferrable(context.signal);
  const install = (): Promise<void> =>
    onMachine(
      { ...context, signal },
      plan,
      { begin, isNew: operation === "create" },
      async (machine) => {
        const { connection } = machine;
        await prepareMachine(context, connection, plan, operation === "create");
        const options = {
          ...(await installOptions(context, plan, machine)),
          isNew: operation === "create",
        };
        runtime_hash ??= options.runtime.hash;
        context.log.info(`node ${plan.name}: checking ${connection.description}`);
        const prepared = await prepareNode(options);
        const news = prepared.consul?.news;
        if (news !== undefined)
          context.diagnostics.warn("Consul was downloaded for the nodes", news);
        begin();
        context.log.info(`node ${plan.name}: installing on ${connection.description}`);
        recoveryFiles?.keepBeforeInstall(context, plan.cluster);
        const boot = await installNode(options, prepared, uninterrupted);
        if (boot === "none" && operation === "create") warnOfBoot(context, plan, machine, prepared);
        // The installation's steps have their own deadlines; this one covers the agent's start.
        const deadline = deadlineIn(limitOf(plan, operation), context.signal);
        deadline.throwIfInterrupted();
        context.log.info(`node ${plan.name}: waiting until the cluster has it`);
        if (!(await isAttached(context, options, prepared, deadline))) return;
        recoveryFiles?.keep(context, plan.cluster);
        voted = () => awaitVoter(context, options.facts, deadline.anew(deadline.ms));
      },
    );
  await explained(plan.name, async () => {
    await when(install);
    // Outside of the turn, because the change of voters may wait for the next node's update.
    await voted();
  });
  const facts = factsOf(plan);
  await warnOfSelfTest(context, facts, deadlineIn(limitOf(plan, operation), context.signal));
  await completeRotation(context, facts.key, accessOf(facts));
  return { ...plan, runtime_hash, status: "alive" };
}

function onMachine(
  context: Write,
  plan: NodeModel,
  start: Pick<ContainerOptions, "begin" | "isNew">,
  act: (machine: Machine) => Promise<void>,
): Promise<void> {
  const { docker, consul_binary } = plan;
  const operation = operationOf(context);
  if (docker !== null) return inContainer({ context, plan, docker, ...start }, act);
  const { machines } = context.providerData;
  return machines.use(targetOf(plan), operation, (connection) =>
    act({ connection, consulBinary: consul_binary ?? undefined }),
  );
}

async function installOptions(
  context: Write,
  plan: NodeModel,
  { connection, consulBinary }: Machine,
): Promise<InstallOptions> {
  const { bundle, consulSupply, now, programHash } = context.providerData;
  const operation = operationOf(context);
  return {
    connection,
    facts: factsOf(plan),
    bundle,
    runtime: await runtimeOn(connection, context.providerData, plan.runtime, operation),
    consulBinary,
    programHash,
    fetchConsul: (platform, wanted) => consulSupply.fetch(platform, wanted, operation),
    isOverSsh: plan.ssh !== null,
    comesWithContainer: plan.docker !== null,
    now: now(),
    info: operation.info,
  };
}

async function isAttached(
  context: Write,
  { connection, facts }: InstallOptions,
  { paths }: Prepared,
  deadline: Deadline,
): Promise<boolean> {
  const { key, name } = facts;
  const keeper = new Keeper(connection, paths, { cluster: key.cluster, node: name });
  const { nodeTiming: timing, attachedNodes } = context.providerData;
  const access = accessOf(facts);
  const outcome = await awaitNode({ keeper, access, timing, deadline, attachedNodes });
  await judge(context, outcome, facts, keeper);
  return outcome.kind === "attached";
}

/** No error, because Terraform would replace the node, which does not repair its machine. */
async function warnOfSelfTest(context: Write, facts: NodeFacts, deadline: Deadline): Promise<void> {
  const failures = await selfTestFailures(accessOf(facts), deadline);
  if (failures.length === 0) return;
  context.diagnostics.warn(
    `Node '${facts.name}' fails its self-test`,
    `${failures.map((one) => `- ${one}\n`).join("")}\nThe node is installed, and notices a repair by itself. 'covey doctor ${facts.name}' tests it again.`,
  );
}

async function awaitVoter(context: Write, facts: NodeFacts, deadline: Deadline): Promise<void> {
  const { key, name } = facts;
  if (!(name in key.voters)) return;
  const { nodeTiming: timing } = context.providerData;
  const unsettled = await awaitVote({ access: accessOf(facts), timing, deadline });
  if (unsettled !== undefined)
    context.diagnostics.warn(
      unsettled.isVoter
        ? `Node '${name}' votes, but the voters it replaces are not removed yet`
        : `Node '${name}' does not vote yet`,
      `The node runs, and the cluster still changes its voters: ${unsettled.waits}. Do not remove another voter before 'covey voters' reports that the change is complete.`,
    );
}

/** The summary names no node, so that Terraform folds the warnings of many nodes into one. */
function warnOfBoot(
  context: Write,
  { name }: NodeModel,
  { connection }: Machine,
  { paths }: Prepared,
): void {
  context.diagnostics.warn(
    "A node does not start with its machine",
    `On ${connection.description} the user can configure neither systemd, OpenRC, a System V init nor a cron daemon to start node '${name}'. After a restart of the machine the node is down until the next apply. To change that, run a cron daemon there (Debian's package cron, elsewhere cronie) and replace or update the node, or run '/bin/sh ${paths.bootScript} start' when the machine boots.`,
  );
}

/** A firewall or an unknown address may be the cause if the machine is not this one. */
function reachHint({ address }: NodeFacts): string {
  return ` The machine Terraform runs on must reach ${address}:${defaultPorts.api}, directly or through SSH.`;
}

async function judge(
  context: Write,
  outcome: Outcome,
  facts: NodeFacts,
  keeper: Keeper,
): Promise<void> {
  if (outcome.kind === "attached") return;
  if (outcome.kind === "alone") {
    const { warnedClusters } = context.providerData;
    if (warnedClusters.has(facts.key.cluster)) return;
    warnedClusters.add(facts.key.cluster);
    context.diagnostics.warn(
      `Node '${facts.name}' waits for other voters`,
      `The agent runs and waits for other voters: ${outcome.missing.join(", ")}. The cluster elects a master when a majority of the voters runs. Further nodes that wait for it give no warning.`,
    );
    return;
  }
  const { token, gossipKey, authority } = facts.key;
  const { where, text } = await keeper.lastWords();
  const tail = redact(text.trimEnd(), [token, gossipKey, authority.privateKey]);
  throw new PluginError(
    `Node '${facts.name}' did not start`,
    `Waiting for the agent at ${apiOf(facts.address)}: ${outcome.reason}.${reachHint(facts)}\n\nLast lines of ${where}:\n${tail === "" ? "(nothing)" : tail}`,
  );
}

function factsOf(plan: NodeModel): NodeFacts {
  const key = decodeJoinKey(plan.cluster);
  return {
    name: plan.name,
    address: present(plan.address, "address"),
    publicAddresses: plan.public_addresses,
    sshHost: plan.ssh?.host,
    isServer: plan.ssh !== null,
    dataDir: present(plan.data_dir, "data_dir"),
    dockerSocket: plan.docker_socket,
    resources: offeredResources(plan.resources, plan.docker),
    attributes: plan.attributes,
    key,
    mesh: key.mesh ?? defaultMesh(plan.ssh !== null),
    firewall: firewallOf(plan.firewall, plan.ssh?.port),
    encryption: plan.encryption,
    network: plan.network,
    logs: plan.logs,
    prepare: plan.prepare,
  };
}

function limitOf(model: NodeModel, operation: Operation): number {
  return timeoutMs(nodeTimeouts, model.timeouts, operation);
}
