/** Prepares Docker and the node's name server for the aliases and links of tasks. */
import { join } from "node:path";
import { namesWriter } from "../../adapters/consul/names/names-file";
import type { ManagedConsul } from "../../adapters/consul/process/managed-consul";
import { processFiles } from "../../adapters/consul/process/process-config";
import { containerName } from "../../adapters/docker/create-options";
import { aliasNetworkMaker } from "../../adapters/docker/network/make-network";
import { namesOf } from "../../adapters/docker/network/name-options";
import { aliasNetwork, dockerNetworkOf } from "../../model/node/alias-network";
import { isTerminal, type TaskSpec } from "../../model/task/task";
import type { NodePart, PartContext } from "../part";

/** `consul` undefined: the node uses an external Consul, and has no name server. */
export function namesPart(
  { config, docker, log, node }: PartContext,
  consul: ManagedConsul | undefined,
): NodePart {
  const makeNetwork = aliasNetworkMaker(docker);
  const ofTask = (spec: TaskSpec) => namesOf(spec, docker, containerName(spec.id));
  const write = namesWriter(processFiles(join(config.dataDir, "consul")).containerNames, log, () =>
    node()
      .tasks()
      ?.filter(({ status }) => !isTerminal(status.state))
      .flatMap(({ spec }) => ofTask(spec) ?? []),
  );
  return {
    beforeTaskStarts: async (spec) => {
      if (dockerNetworkOf(spec, docker) === aliasNetwork(docker)) await makeNetwork();
      if (consul && ofTask(spec)) await write();
    },
    taskChanged: ({ spec }) => {
      if (consul && ofTask(spec)) void write();
    },
  };
}
