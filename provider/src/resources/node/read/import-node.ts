import { readFile } from "node:fs/promises";
import type { RawAgentConfig } from "@covey/agent/contract";
import { nodePaths, reasonOf } from "../../../connection";
import { defaultEngine } from "../../../connection/docker";
import { PluginError } from "../../../plugin";
import type { ResourceContext } from "../../../plugin";
import { modelOf } from "../../defined/convert";
import { apiOf, decodeJoinKey } from "../../keys/join-key";
import type { ProviderData } from "../../provider-data";
import { explained, operationOf } from "../explained";
import { logsModel } from "../logs";
import { containerPlace, readContainerPlace, subnetIn, withoutDerived } from "./import-container";
import type { ContainerPlace } from "./import-container";
import { parseAccess } from "../node-access";
import { portRangesText } from "../schema/port-ranges";
import { reservedModel } from "../install/reserved-config";
import { offeredFields } from "../schema/schema";
import type { NodeModel } from "../schema/schema";
import { targetOf } from "../target";

/**
 * Imports a node by its data directory, by `ssh://USER@HOST:PORT/DATA_DIR` for a machine reached
 * over SSH, or by `docker://CLUSTER/NODE` or
 * `docker+ENGINE/CLUSTER/NODE` for a container. Over SSH it logs in by ssh-agent or the key file in
 * COVEY_SSH_KEY_FILE. The node's
 * agent.json has everything about its cluster except the authority's private key.
 */
export async function importNode(
  context: ResourceContext<ProviderData>,
  id: string,
): Promise<Partial<NodeModel>> {
  const container = containerPlace(id);
  if (container) return importContainer(context, id, container);
  const place = parseId(id, context.providerData.sshKeyFile);
  if (!place) throw notImportable(id, "has another form");
  const { machines } = context.providerData;
  const { ssh, directory } = place;
  return explained(id, () =>
    machines.use(targetOf({ ssh }), operationOf(context), async (connection) => {
      const text = await connection.readFile(nodePaths(directory).config);
      const found = text === undefined ? undefined : await nodeModel(context.providerData, text);
      if (!found) throw notImportable(id, "does not contain an agent.json");
      return { ...found, data_dir: directory, local: ssh === null ? {} : null, ssh };
    }),
  );
}

async function importContainer(
  context: ResourceContext<ProviderData>,
  id: string,
  place: ContainerPlace,
): Promise<Partial<NodeModel>> {
  const found = await explained(id, () => readContainerPlace(context, place));
  if (found?.config === undefined) throw notImportable(id, "does not exist");
  const model = await nodeModel(context.providerData, found.config);
  const { cluster, node } = place.name;
  if (model?.id !== `${cluster}/${node}`)
    throw notImportable(id, "contains the agent.json of another node");
  const { dataDir, docker } = found;
  return {
    ...model,
    resources: withoutDerived(model.resources ?? null, docker),
    data_dir: dataDir,
    local: null,
    ssh: null,
    docker: { ...docker, subnet: subnetIn(found, model.address ?? "") },
  };
}

async function nodeModel(
  data: ProviderData,
  text: string,
): Promise<Partial<NodeModel> | undefined> {
  const access = parseAccess(text);
  if (!access) return undefined;
  const config = JSON.parse(text) as RawAgentConfig;
  const cluster = await joinKeyText(data.joinKeyFile, access.cluster);
  return {
    id: `${access.cluster}/${access.node}`,
    name: access.node,
    ...(cluster === undefined ? {} : { cluster }),
    address: config.address,
    public_addresses: config.publicAddresses ?? null,
    docker_socket: config.docker?.socket ?? "/var/run/docker.sock",
    resources: resourcesOf(config.resources ?? {}),
    attributes: isEmpty(config.attributes ?? {}) ? null : (config.attributes ?? null),
    firewall: firewallModel(config),
    encryption: encryptionModel(config),
    network: networkModel(config),
    logs: logsModel(config),
    prepare: config.opensHostFirewall ?? null,
    api: apiOf(config.address),
  };
}

function firewallModel({ firewall }: RawAgentConfig): NodeModel["firewall"] {
  if (!firewall) return null;
  const { allow = [] } = firewall;
  return { allow: allow.length === 0 ? null : allow, close_anyway: null };
}

function encryptionModel({ encryption }: RawAgentConfig): NodeModel["encryption"] {
  return encryption ? { mtu: encryption.mtu ?? null } : null;
}

function networkModel({ network }: RawAgentConfig): NodeModel["network"] {
  return network ? { range: network.range ?? null, isolation: network.isolation ?? null } : null;
}

interface Place {
  readonly ssh: NodeModel["ssh"];
  readonly directory: string;
}

/** undefined: the ID is neither an absolute path nor an SSH URL. */
function parseId(id: string, keyFile: string | undefined): Place | undefined {
  const directory = (path: string): string => path.replace(/\/+$/, "");
  if (id.startsWith("/")) return { ssh: null, directory: directory(id) };
  const match = /^ssh:\/\/(?:([^@/]+)@)?(\[[0-9A-Fa-f:.]+\]|[^:/@]+)(?::(\d{1,5}))?(\/.+)$/.exec(
    id,
  );
  const [, user, host, port, path] = match ?? [];
  if (host === undefined || path === undefined) return undefined;
  const way = {
    host: host.replace(/^\[|\]$/g, ""),
    port: Number(port ?? 22),
    user: user ?? "root",
    private_key: null,
    private_key_file: keyFile ?? null,
    agent: null,
    host_key: null,
    known_hosts_file: null,
  };
  return { ssh: { ...way, sudo: null, jump: null }, directory: directory(path) };
}

function notImportable(id: string, why: string): PluginError {
  return new PluginError(
    "Node cannot be imported",
    `The ID of an import is the absolute path of a node's data directory, ssh://USER@HOST:PORT/DATA_DIR for a machine reached over SSH, or for a container docker://CLUSTER/NODE (at ${defaultEngine}) or docker+ENGINE/CLUSTER/NODE, such as docker+ssh://USER@HOST:PORT/CLUSTER/NODE. '${id}' ${why}.`,
  );
}

async function joinKeyText(file: string | undefined, cluster: string): Promise<string | undefined> {
  if (file === undefined) return undefined;
  try {
    const text = (await readFile(file, "utf8")).trim();
    const found = decodeJoinKey(text).cluster;
    if (found === cluster) return text;
    throw new Error(`the key belongs to cluster '${found}', but the node to cluster '${cluster}'`);
  } catch (error) {
    throw new PluginError(
      "Join key cannot be used",
      `COVEY_JOIN_KEY_FILE=${file}: ${reasonOf(error)}.`,
    );
  }
}

function resourcesOf(resources: NonNullable<RawAgentConfig["resources"]>): NodeModel["resources"] {
  if (isEmpty(resources)) return null;
  const { ports, gpus = null, sets = null, reserved } = resources;
  return {
    ...modelOf(offeredFields, resources, null),
    ports: ports ? portRangesText(ports) : null,
    gpus,
    sets,
    reserved: reservedModel(reserved),
  };
}

function isEmpty(value: object): boolean {
  return Object.keys(value).length === 0;
}
