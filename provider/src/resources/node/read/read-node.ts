import type { AgentView } from "@covey/agent/contract";
import { InstallError, Keeper, networkName, nodePaths, runtimeHashOf } from "../../../connection";
import type { Connection } from "../../../connection";
import { ContainerConnection, findMachine, hasRemains, statusOf } from "../../../connection/docker";
import type { OuterEngine } from "../../../connection/docker";
import { present } from "../../../plugin";
import { awaitsCompletion } from "../../rotation/complete";
import { withEngine } from "../engine-of";
import type { Context, DockerModel } from "../engine-of";
import { explained, operationOf } from "../explained";
import { configHashOfFile } from "../install/agent-config";
import { type Failure, unread } from "../lost-node";
import { askAgent } from "../ask-agents";
import { parseAccess } from "../node-access";
import { nameOf } from "../schema/schema";
import type { NodeModel } from "../schema/schema";
import { targetOf } from "../target";
import { isUnreached } from "../unreached";

/**
 * Reads a node from its machine. Down: installed, but its agent does not answer. Gone: nothing is
 * left of it. A machine that cannot be read only causes a warning, because a dead machine must not
 * block plans for the others.
 */
export function readNode(context: Context, state: NodeModel): Promise<NodeModel | undefined> {
  return explained(state.name, () =>
    readMachine(context, state).catch((error: unknown) =>
      unread(context, state, failureOf(state, error)),
    ),
  );
}

/** undefined: Covey can read the node's machine. */
export function whyUnread(context: Context, node: NodeModel): Promise<Failure | undefined> {
  return readMachine(context, node).then(
    () => undefined,
    (error: unknown) => failureOf(node, error),
  );
}

function readMachine(context: Context, state: NodeModel): Promise<NodeModel | undefined> {
  const inside = (connection: Connection): Promise<NodeModel | undefined> =>
    look(context, connection, state);
  return state.docker === null
    ? context.providerData.machines.use(targetOf(state), operationOf(context), inside)
    : readContainer(context, state, state.docker, inside);
}

/** @throws the error, unless it is one of the machine */
function failureOf({ docker }: NodeModel, error: unknown): Failure {
  if (!(error instanceof InstallError)) throw error;
  const isOfEngine = docker !== null && error.field !== "ssh";
  return { error, isSilence: isOfEngine ? statusOf(error) === undefined : isUnreached(error) };
}

async function look(
  context: Context,
  connection: Connection,
  state: NodeModel,
): Promise<NodeModel | undefined> {
  const { readMs } = context.providerData.nodeTiming;
  const paths = nodePaths(present(state.data_dir, "data_dir"));
  const [[config = "", runtime, mark], { isKept, agentPid }, agentHash = ""] = await Promise.all([
    connection.readFiles([paths.config, paths.runtime, paths.restartMark]),
    new Keeper(connection, paths, nameOf(state)).look(),
    connection.digest(paths.bundle),
  ]);
  const isRunning = isKept || agentPid !== undefined;
  if (config === "" && !isRunning && (await isGone(connection, state))) return undefined;
  const [agent, runtime_hash] = await Promise.all([
    isRunning && mark === undefined ? agentOf(state.id, config, readMs) : undefined,
    runtimeHash(connection, runtime),
  ]);
  const config_hash = await shownHash(context, config, agent !== undefined);
  const found = { ...state, agent_hash: agentHash, runtime_hash, config_hash };
  const isAlive = agent !== undefined && (agent.attached || !isUnfinished(state, found));
  return { ...found, status: isAlive ? "alive" : "down" };
}

/**
 * Whether a deploy may have changed the node without seeing it join the cluster. One that has failed
 * has stored `down`, and one that was killed has left the former hashes in the state.
 */
function isUnfinished(state: NodeModel, found: NodeModel): boolean {
  const hashes = ["agent_hash", "config_hash"] as const;
  return state.status === "down" || hashes.some((one) => state[one] && state[one] !== found[one]);
}

/** Without its hash, the next deploy updates the node, and that completes a rotation. */
async function shownHash(
  { diagnostics }: Context,
  config: string,
  answers: boolean,
): Promise<string> {
  const access = answers && config.includes('"seed":') ? parseAccess(config) : undefined;
  if (!access || !(await awaitsCompletion(access))) return configHashOfFile(config) ?? "";
  diagnostics.warn(
    `The old secrets of cluster '${access.cluster}' may still work`,
    "Their rotation is complete when a deploy has updated every node.",
  );
  return "";
}

/**
 * Takes the hash from the program's name: programs are copied atomically, and hashing 99 MB would
 * take long.
 */
async function runtimeHash(connection: Connection, path: string | undefined): Promise<string> {
  const isThere = path !== undefined && (await connection.isExecutable(path));
  return isThere ? (runtimeHashOf(path) ?? "") : "";
}

/**
 * The answer of the right agent. A supervised agent may just be restarting, so this asks until
 * the deadline.
 */
async function agentOf(
  id: string | null,
  config: string,
  deadlineMs: number,
): Promise<AgentView | undefined> {
  const access = parseAccess(config);
  if (!access || `${access.cluster}/${access.node}` !== id) return undefined;
  return askAgent(access, deadlineMs);
}

/**
 * Whether nothing is left. An interrupted create may leave a network without a directory, which a
 * destroy must remove.
 */
async function isGone(connection: Connection, state: NodeModel): Promise<boolean> {
  const engine = connection.engine(state.docker_socket);
  if ((await engine.whyDown()) !== undefined) return false;
  const name = networkName(nameOf(state));
  return !(await engine.networks()).some((network) => network.name === name);
}

/**
 * Reads a node in a container. It is gone if neither container nor volume is left.
 * @param inside reads the node from its running container
 */
function readContainer(
  context: Context,
  state: NodeModel,
  docker: DockerModel,
  inside: (connection: Connection) => Promise<NodeModel | undefined>,
): Promise<NodeModel | undefined> {
  const down = { ...state, status: "down" };
  return withEngine(context, docker, async (engine) => {
    const found = await find(engine, state);
    if (found === "gone") return undefined;
    if (found === "down") return down;
    const { programHash } = context.providerData;
    return (await inside(new ContainerConnection(engine, nameOf(state), programHash))) ?? down;
  });
}

async function find(engine: OuterEngine, state: NodeModel): Promise<"running" | "down" | "gone"> {
  const found = await findMachine(engine, nameOf(state));
  if (found?.running === true) return "running";
  return found !== undefined || (await hasRemains(engine, nameOf(state))) ? "down" : "gone";
}
