/** An app's process, mounts and secrets, as those of a service. */
import type { ServiceInput } from "../../contract/index";
import { errorMessage } from "../../model/error-message";
import { sandboxDirectory } from "../../model/task/provision";
import {
  dockerParameters,
  type DockerParameters,
  type Parameter,
} from "../mesos/tasks/docker-parameters";
import { type AppDefinition, isRunByDocker } from "./definition";
import type { Findings } from "./findings";

type Options = NonNullable<ServiceInput["container"]>;

/** A secret of DC/OS' store, and how the app gets it. */
export interface AppSecret {
  readonly name: string;
  readonly source: string;
  readonly variable?: string;
  /** The file in the container. */
  readonly path?: string;
  readonly isPullConfig?: true;
}

/** A persistent or an external volume. */
export interface AppVolume {
  readonly name: string;
  readonly target: string;
  readonly sizeMiB?: number | undefined;
  readonly readOnly: boolean;
}

/**
 * Mesos runs `cmd` by a shell in place of the entrypoint. Docker's containerizer gives `args` to the
 * entrypoint, and without an image the first of them is the program.
 */
export function toProcess({ cmd = "", args = [], user = "", container }: AppDefinition): {
  readonly command: readonly string[] | undefined;
  readonly options: Options;
} {
  const isBare = !container?.docker;
  const hasUser = user !== "" && !isRunByDocker({ container });
  const options = { ...(isBare && { workdir: sandboxDirectory }), ...(hasUser && { user }) };
  if (cmd !== "") return { command: [cmd], options: { ...options, entrypoint: ["/bin/sh", "-c"] } };
  const [program, ...words] = args;
  if (program === undefined) return { command: undefined, options };
  if (!isBare) return { command: args, options };
  const command = words.length > 0 ? words : undefined;
  return { command, options: { ...options, entrypoint: [program] } };
}

/** Reads the options of `docker run`. One that cannot be read does not hide the others. */
export function toParameters(app: AppDefinition, findings: Findings): DockerParameters {
  const { parameters = [] } = app.container?.docker ?? {};
  const pathOf = (one: Parameter): string =>
    `container.docker.parameters[${parameters.indexOf(one)}]`;
  const read: Parameter[] = [];
  // The options of a log driver are judged by the driver, so they come last.
  const isLate = ({ key }: Parameter): number => Number(key === "log-opt");
  for (const parameter of [...parameters].sort((a, b) => isLate(a) - isLate(b))) {
    const path = pathOf(parameter);
    if (parameter.key === "name") findings.harmless(path, "Covey names containers by their tasks");
    else if (parameter.key === "link")
      findings.refused(
        path,
        "Docker's links do not span nodes: use DNS, or links in a program",
        "link",
      );
    else
      try {
        withNetwork(dockerParameters([...read, parameter]), app);
        read.push(parameter);
      } catch (error) {
        findings.refused(path, errorMessage(error));
      }
  }
  return withNetwork(dockerParameters(read), app);
}

/** A parameter may name one of Docker's networks in place of the usual bridge. Throws Error. */
function withNetwork(parameters: DockerParameters, app: AppDefinition): DockerParameters {
  const { network, options } = parameters;
  if (network === undefined || network === app.network) return parameters;
  if (app.network === "bridge" && network !== "host")
    return { ...parameters, options: { ...options, network } };
  throw new Error(
    `'${network}' contradicts the app's network, ${app.network}: change that instead`,
  );
}

export function toMounts(
  { container }: AppDefinition,
  findings: Findings,
): { readonly mounts: NonNullable<Options["volumes"]>; readonly volumes: readonly AppVolume[] } {
  const all = container?.volumes ?? [];
  const managed = all.filter((one) => one.persistent ?? one.external);
  const volumes = managed.map((volume): AppVolume => {
    const { containerPath, persistent, external } = volume;
    findings.refused(
      `container.volumes[${all.indexOf(volume)}].${persistent ? "persistent" : "external"}`,
      "an app cannot make a volume: 'covey import marathon' writes a program with one",
      "volume",
    );
    // A second entry mounts the volume from the sandbox to its place in the container.
    const mount = all.find(({ hostPath }) => hostPath === containerPath) ?? volume;
    const externalMiB = external?.size === undefined ? undefined : external.size * 1024;
    return {
      name: external?.name ?? containerPath,
      target: inSandbox(mount.containerPath),
      sizeMiB: persistent?.size ?? externalMiB,
      readOnly: mount.mode === "RO",
    };
  });
  const mounts = all.flatMap((volume, index) => {
    const { hostPath: source, containerPath, mode, secret } = volume;
    const isManaged = managed.some((one) => one === volume || one.containerPath === source);
    if (isManaged || secret !== undefined) return [];
    if (source?.startsWith("/"))
      return [
        { source, target: inSandbox(containerPath), ...(mode === "RO" && { readOnly: true }) },
      ];
    findings.refused(
      `container.volumes[${index}].hostPath`,
      "it must be an absolute path of the node",
    );
    return [];
  });
  return { mounts, volumes };
}

function inSandbox(path: string): string {
  return path.startsWith("/") ? path : `${sandboxDirectory}/${path}`;
}

export function toSecrets(app: AppDefinition, findings: Findings): AppSecret[] {
  const secrets: AppSecret[] = [];
  const use = (path: string, name: string, how: Partial<AppSecret>): void => {
    const source = Object.hasOwn(app.secrets, name) ? app.secrets[name]?.source : undefined;
    secrets.push({ name, source: source ?? name, ...how });
    const why = `there is no secret store with '${source ?? name}': 'covey import marathon' writes a program with secrets`;
    findings.refused(path, why, "secret");
  };
  for (const [variable, value] of Object.entries(app.env))
    if (typeof value !== "string") use(`env.${variable}`, value.secret, { variable });
  const { volumes = [], docker } = app.container ?? {};
  for (const [index, { secret, containerPath }] of volumes.entries())
    if (secret !== undefined)
      use(`container.volumes[${index}].secret`, secret, { path: inSandbox(containerPath) });
  if (docker?.pullConfig)
    use("container.docker.pullConfig", docker.pullConfig.secret, { isPullConfig: true });
  for (const name of Object.keys(app.secrets))
    if (!secrets.some((one) => one.name === name))
      findings.harmless(`secrets.${name}`, "the app does not use it");
  return secrets;
}
