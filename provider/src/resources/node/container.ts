import {
  awaitMachine,
  ContainerConnection,
  copyImages,
  defaultSubnet,
  ensureMachine,
  hasRemains,
} from "../../connection/docker";
import type { MachineSpec, OuterEngine } from "../../connection/docker";
import type { Connection } from "../../connection";
import { present } from "../../plugin";
import { decodeJoinKey } from "../keys/join-key";
import type { JoinKey } from "../keys/join-key";
import { withEngine } from "./engine-of";
import type { Context, DockerModel } from "./engine-of";
import type { NodeModel } from "./schema/schema";

/** A node's machine with an open connection. */
export interface Machine {
  readonly connection: Connection;
  /** `consul_binary`; undefined: look for Consul. */
  readonly consulBinary: string | undefined;
}

export interface ContainerOptions {
  readonly context: Context;
  readonly plan: NodeModel;
  readonly docker: DockerModel;
  /** Called before anything is created. */
  readonly begin: () => void;
  /** The state does not have the node yet. */
  readonly isNew: boolean;
}

/**
 * Creates or updates the node's container, waits for its own engine, and copies images into it that
 * the node cannot pull. The machine may be used until `act` ends.
 */
export async function inContainer(
  options: ContainerOptions,
  act: (machine: Machine) => Promise<void>,
): Promise<void> {
  const { context, plan, docker } = options;
  const key = decodeJoinKey(plan.cluster);
  await withEngine(context, docker, async (engine) => {
    await engine.call("reach the Docker engine", (client) => client.ping());
    // A container that is there already may belong to a lost state. If a refusal left it tainted in
    // this one, the next deploy would destroy it.
    const name = { cluster: key.cluster, node: plan.name };
    if (!options.isNew || !(await hasRemains(engine, name))) options.begin();
    const connection = await makeContainer(options, key, engine);
    context.signal.throwIfAborted();
    await copyImages({
      from: engine,
      to: connection.container,
      dockerSocket: plan.docker_socket,
      images: docker.images ?? [],
      note: noteOf(context, plan),
    });
    await act({ connection, consulBinary: plan.consul_binary ?? undefined });
  });
}

async function makeContainer(
  { context, plan, docker }: ContainerOptions,
  key: JoinKey,
  engine: OuterEngine,
): Promise<ContainerConnection> {
  const spec = machineSpec(plan, docker, key);
  await ensureMachine({
    engine,
    spec,
    voters: Object.values(key.voters),
    note: noteOf(context, plan),
  });
  const { programHash } = context.providerData;
  const connection = new ContainerConnection(engine, spec.name, programHash);
  await awaitMachine(engine, spec.name, connection.container, context.signal);
  return connection;
}

function machineSpec(plan: NodeModel, docker: DockerModel, key: JoinKey): MachineSpec {
  const address = present(plan.address, "address");
  return {
    name: { cluster: key.cluster, node: plan.name },
    address,
    image: docker.image,
    subnet: docker.subnet ?? defaultSubnet(address),
    limits: { cpus: docker.cpus ?? undefined, memoryMiB: docker.memory_mib ?? undefined },
    dataDir: present(plan.data_dir, "data_dir"),
    dockerSocket: plan.docker_socket,
  };
}

function noteOf({ log }: Context, { name }: NodeModel): (message: string) => void {
  return (message) => {
    log.info(`node ${name}: ${message}`);
  };
}
