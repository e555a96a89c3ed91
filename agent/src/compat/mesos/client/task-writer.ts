import { templateExtras } from "../tasks/task-extras";
import type { HealthCheck } from "../../../model/task/health";
import type { Provision } from "../../../model/task/provision";
import { sharedPortsOf, tagsOf, taskLabels } from "../../../model/task/task-labels";
import type { TaskSpec } from "../../../model/task/task";
import { taskPortions } from "../../../model/task/task";
import type { Labels, TaskInfo } from "../messages";
import { toMesosResources } from "../portions";
import { ownLabels, shapeLabel, shapeOf } from "./own-labels";

/** Where a task is launched: on offers of this node to this role. */
export interface LaunchPlace {
  readonly node: string;
  readonly role: string;
}

/**
 * Writes the task for LAUNCH. Data for which Mesos' messages have no field goes into `data`
 * (tasks/task-extras.ts). Data that the framework needs after a change of master goes into labels,
 * which come back with every status.
 */
export function toTaskInfo(spec: TaskSpec, { node, role }: LaunchPlace): TaskInfo {
  const { id, image, env, command, network, ports, catalogName } = spec;
  const service = spec.labels[taskLabels.service];
  const variables = Object.entries({ ...(service && { COVEY_SERVICE: service }), ...env });
  const labels = { ...ownLabels(spec.labels), [shapeLabel]: shapeOf(spec) };
  return {
    name: catalogName ?? id,
    task_id: { value: id },
    agent_id: { value: node },
    resources: toMesosResources(taskPortions(spec), { role, refined: true }),
    command: {
      shell: false,
      ...(command && { arguments: command }),
      environment: { variables: variables.map(([name, value]) => ({ name, value })) },
    },
    container: {
      type: "DOCKER",
      docker: {
        image,
        network: network === "host" ? "HOST" : "BRIDGE",
        ...(network !== "host" && {
          port_mappings: ports.map(({ hostPort, containerPort, protocol }) => ({
            host_port: hostPort,
            container_port: containerPort,
            protocol,
          })),
        }),
      },
    },
    kill_policy: { grace_period: { nanoseconds: spec.killGraceMs * 1e6 } },
    labels: toLabels(labels),
    discovery: {
      visibility: "CLUSTER",
      ...(catalogName !== undefined && { name: catalogName }),
      ports: { ports: ports.map(({ hostPort, name }) => ({ number: hostPort, name })) },
    },
    data: Buffer.from(JSON.stringify({ covey: extrasOf(spec) })).toString("base64"),
  };
}

function toLabels(labels: Readonly<Record<string, string>>): Labels {
  return { labels: Object.entries(labels).map(([key, value]) => ({ key, value })) };
}

/** In the form of `PUT /v1/services/NAME`; undefined fields are not written. */
function extrasOf(spec: TaskSpec): object {
  const { health, readiness, provision, labels } = spec;
  const sharedPorts = sharedPortsOf(labels);
  const tags = tagsOf(labels);
  return {
    ...Object.fromEntries(templateExtras.map((name) => [name, spec[name]])),
    health: health && checkOf(health),
    readiness: readiness && { ...checkOf(readiness), graceMs: undefined, maxFailures: undefined },
    provision: provision && provisionOf(provision),
    sharedPorts: sharedPorts.length === 0 ? undefined : sharedPorts,
    tags: tags.length === 0 ? undefined : tags,
    exclusive: labels[taskLabels.exclusive] === undefined ? undefined : true,
    scratch: spec.folderCheck?.scratch,
  };
}

/** A master of Mesos knows neither of Covey's own ways, so the task's agent connects and counts. */
function checkOf({ passive: _passive, replaceAfterMs: _afterMs, ...check }: HealthCheck): object {
  const { port, path } = check;
  return { ...check, port: port === "" ? undefined : port, path: path === "" ? undefined : path };
}

function provisionOf({ registryAuth, secrets, ...open }: Provision): object {
  return {
    ...open,
    ...(registryAuth && {
      registryAuth: { username: registryAuth.username, password: registryAuth.password.value },
    }),
    ...(secrets && {
      secrets: Object.fromEntries(secrets.map(({ name, value }) => [name, value])),
    }),
  };
}
