import { readFile } from "node:fs/promises";
import { OuterEngine, parseEngineAddress } from "../../connection/docker";
import type { EngineAddress, EngineTls } from "../../connection/docker";
import { fromHome, InstallError, reasonOf } from "../../connection";
import type { Machines, Operation, SshTarget } from "../../connection";
import type { OperationContext } from "../../plugin";
import type { ProviderData } from "../provider-data";
import { operationOf } from "./explained";
import type { NodeModel } from "./schema/schema";
import { sshTarget } from "./target";

export type DockerModel = NonNullable<NodeModel["docker"]>;

/** The part of `docker` that is needed to reach the engine. */
export type EngineLogin = Pick<
  DockerModel,
  "host" | "ca" | "cert" | "key" | "ca_file" | "cert_file" | "key_file" | "ssh"
>;

/** Context of an operation, with the provider's data. */
export type Context = OperationContext & { readonly providerData: ProviderData };

/**
 * Gives `act` the engine that runs a node's container. It may be used until `act` ends.
 * @throws InstallError if a file cannot be read
 */
export function withEngine<T>(
  context: Context,
  docker: EngineLogin,
  act: (engine: OuterEngine) => Promise<T>,
): Promise<T> {
  const operation = operationOf(context);
  const { machines } = context.providerData;
  return machines.inContainer(operation, () => useEngine({ machines, operation, docker }, act));
}

export interface EngineUse {
  readonly machines: Machines;
  readonly operation: Operation;
  readonly docker: EngineLogin;
}

/** Does the same without a slot for work on containers, so it never waits for other nodes. */
export async function useEngine<T>(
  { machines, operation, docker }: EngineUse,
  act: (engine: OuterEngine) => Promise<T>,
): Promise<T> {
  const address = parseEngineAddress(docker.host);
  if (!address) throw new Error(`'${docker.host}' is not the address of a Docker engine`);
  const common = { text: docker.host, address, signal: operation.signal };
  if (address.kind !== "ssh") return act(new OuterEngine({ ...common, tls: await tlsOf(docker) }));
  return machines.useShell(engineTarget(address, docker), operation, (shell) => {
    const dial = (): ReturnType<typeof shell.dialSocket> => shell.dialSocket(address.path);
    return act(new OuterEngine({ ...common, tls: {}, dial }));
  });
}

/**
 * The login for an engine without a configuration: from the environment, as for imports over SSH
 * and for the docker command.
 */
export function loginByEnvironment(
  { dockerCertPath: folder, sshKeyFile }: Pick<ProviderData, "dockerCertPath" | "sshKeyFile">,
  host: string,
): EngineLogin {
  const none = { ca: null, cert: null, key: null, ssh: null };
  const noFiles = { ca_file: null, cert_file: null, key_file: null };
  if (host.startsWith("tcp://") && folder !== undefined)
    return {
      host,
      ...none,
      ca_file: `${folder}/ca.pem`,
      cert_file: `${folder}/cert.pem`,
      key_file: `${folder}/key.pem`,
    };
  const bySsh = host.startsWith("ssh://") && sshKeyFile !== undefined;
  return {
    host,
    ...none,
    ...noFiles,
    ssh: bySsh ? { ...byAgent, private_key_file: sshKeyFile } : null,
  };
}

function engineTarget(
  { host, port, user }: Extract<EngineAddress, { kind: "ssh" }>,
  { ssh }: EngineLogin,
): SshTarget {
  return sshTarget({ ...(ssh ?? byAgent), host, port, user });
}

/** A login without settings uses ssh-agent and known_hosts. */
const byAgent = {
  private_key: null,
  private_key_file: null,
  agent: null,
  host_key: null,
  known_hosts_file: null,
  sudo: null,
  jump: null,
};

async function tlsOf(docker: EngineLogin): Promise<EngineTls> {
  const [ca, cert, key] = await Promise.all([
    docker.ca ?? fileText("ca_file", docker.ca_file),
    docker.cert ?? fileText("cert_file", docker.cert_file),
    docker.key ?? fileText("key_file", docker.key_file),
  ]);
  return { ca, cert, key };
}

async function fileText(field: string, path: string | null): Promise<string | undefined> {
  if (path === null) return undefined;
  try {
    return await readFile(fromHome(path), "utf8");
  } catch (error) {
    throw new InstallError(
      "read the engine's certificates",
      `docker.${field} cannot be read: ${reasonOf(error)}`,
      "docker",
    );
  }
}
