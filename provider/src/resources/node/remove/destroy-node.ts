import { selfTestName } from "@covey/agent/contract";
import { nodePaths, removeRemains } from "../../../connection";
import type { Connection, NodeName } from "../../../connection";
import { ContainerConnection, findMachine, removeMachine } from "../../../connection/docker";
import { present } from "../../../plugin";
import { deadlineIn } from "../../waiting";
import { withEngine } from "../engine-of";
import type { Context, DockerModel } from "../engine-of";
import { explained, operationOf } from "../explained";
import { rulesLeftBy } from "../firewall";
import { closeHostFirewall } from "../host-firewall";
import { accessInState } from "../node-access";
import { nameOf } from "../schema/schema";
import type { NodeModel } from "../schema/schema";
import { targetOf } from "../target";
import { forgetNode } from "./forget-node";
import { warnOfKeptData } from "./kept-volumes";
import { removeUnlessLost } from "./lost-machine";
import type { Removal } from "./removal";
import { removeLostNode, removeNode } from "./remove-node";
import type { RemoveOptions } from "./remove-node";

/**
 * Removes a node, or gives it up if its machine is lost.
 * @param limitMs for moving its tasks away
 */
export async function destroyNode(
  context: Context,
  state: NodeModel,
  limitMs: number,
): Promise<void> {
  const removal: Removal = {
    name: nameOf(state),
    timing: context.providerData.nodeTiming,
    info: (message) => {
      context.log.info(`node ${state.name}: ${message}`);
    },
    warn: (summary, detail) => {
      context.diagnostics.warn(summary, detail);
    },
    note: (message) => {
      context.log.warn(`node ${state.name}: ${message}`);
    },
  };
  const remove = (): Promise<void> => attempt(context, state, removal, limitMs);
  await explained(state.name, async () => {
    if (!isOverSsh(state)) return remove();
    const access = accessInState(state);
    const why = await removeUnlessLost(removal, access, context.signal, remove);
    if (why === undefined) return;
    if (access) await forgetNode(removal, access);
    removal.warn(
      `Node '${state.name}' was given up because its machine is lost`,
      `${why}. If the machine comes back, the cluster refuses its agent, which then stops. Its disk has the cluster's token, so raise secretsVersion if somebody else may get that disk. To clean the machine, import the node with 'terraform import covey_node.NAME ${importId(state)}' and destroy it.`,
    );
  });
}

function isOverSsh({ ssh, docker }: NodeModel): boolean {
  return ssh !== null || docker?.host.startsWith("ssh:") === true;
}

/** The node's import ID, in the form that `importNode` reads. */
function importId(state: NodeModel): string {
  const { ssh, docker, data_dir: directory } = state;
  if (ssh !== null)
    return `ssh://${ssh.user}@${ssh.host}:${ssh.port}${present(directory, "data_dir")}`;
  const { cluster, node } = nameOf(state);
  return `docker+${docker?.host ?? ""}/${cluster}/${node}`;
}

async function attempt(
  context: Context,
  state: NodeModel,
  removal: Removal,
  limitMs: number,
): Promise<void> {
  const { docker, docker_socket: dockerSocket } = state;
  const interrupt = new AbortController();
  const heed = (): void => {
    interrupt.abort();
  };
  const commit = (): void => {
    context.signal.removeEventListener("abort", heed);
  };
  if (context.signal.aborted) heed();
  else context.signal.addEventListener("abort", heed, { once: true });
  const heeding: Context = { ...context, signal: interrupt.signal };
  const options = { ...removal, commit, deadline: () => deadlineIn(limitMs, interrupt.signal) };
  try {
    if (docker !== null) {
      await removeContainer(heeding, options, state, docker);
      return;
    }
    const paths = nodePaths(present(state.data_dir, "data_dir"));
    await context.providerData.machines.use(targetOf(state), operationOf(heeding), (connection) => {
      const { name } = removal;
      const takeOff = async (): Promise<void> => {
        const rules = await rulesLeftBy(state, connection, paths);
        const selfTest = selfTestName(name.cluster, name.node);
        await removeRemains(connection, { name, paths, dockerSocket, ...rules, selfTest });
        if (state.ssh !== null) await removeSecrets(connection, name);
        // Also without `prepare`, which may have been on before. Then the user may not be root.
        if (state.ssh !== null)
          await closeHostFirewall(connection, name).catch((error: unknown) => {
            if (state.prepare === true) throw error;
          });
        await warnOfKeptData(removal, connection, paths);
      };
      return removeNode({ ...options, connection, paths, takeOff });
    });
  } finally {
    commit();
  }
}

/**
 * An agent leaves the folders above its tasks' secrets, and a dead one the secrets too. `rmdir` fails
 * while another node uses the folders, which is no error.
 */
async function removeSecrets(connection: Connection, { cluster, node }: NodeName): Promise<void> {
  const secrets = "/run/covey/secrets";
  await connection.run("rm", ["-rf", `${secrets}/${cluster}/${node}`]);
  await connection.run("rmdir", [`${secrets}/${cluster}`, secrets, "/run/covey"]);
}

/**
 * Removes a node in a container. Inside, the node only leaves the cluster; everything else goes
 * with the container and its volume.
 */
async function removeContainer(
  context: Context,
  options: Omit<RemoveOptions, "connection" | "paths" | "takeOff">,
  state: NodeModel,
  docker: DockerModel,
): Promise<void> {
  const { name } = options;
  const { programHash } = context.providerData;
  await withEngine(context, docker, async (engine) => {
    const takeOff = (): Promise<void> => removeMachine(engine, name, options.warn);
    if ((await findMachine(engine, name))?.running !== true)
      return removeLostNode({ ...options, takeOff }, accessInState(state));
    const connection = new ContainerConnection(engine, name, programHash);
    const paths = nodePaths(present(state.data_dir, "data_dir"));
    return removeNode({ ...options, connection, paths, takeOff });
  });
}
