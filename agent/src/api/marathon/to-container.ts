/** An app's process, mounts and secrets, as those of a service. */
import type { ServiceInput } from "../../contract/index";
import { errorMessage } from "../../model/error-message";
import { sandboxDirectory } from "../../model/task/provision";
import { dockerParameters } from "../mesos/tasks/docker-parameters";
import type { AppDefinition } from "./definition";
import type { Findings } from "./findings";

type Options = NonNullable<ServiceInput["container"]>;
type Texts = Readonly<Record<string, string>>;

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
  const options = { ...(isBare && { workdir: sandboxDirectory }), ...(user !== "" && { user }) };
  if (cmd !== "") return { command: [cmd], options: { ...options, entrypoint: ["/bin/sh", "-c"] } };
  const [program, ...words] = args;
  if (program === undefined) return { command: undefined, options };
  if (!isBare) return { command: args, options };
  const command = words.length > 0 ? words : undefined;
  return { command, options: { ...options, entrypoint: [program] } };
}

/** Reads the options of `docker run`. One that cannot be read does not hide the others. */
export function toParameters(
  { container }: AppDefinition,
  findings: Findings,
): { readonly options: Options; readonly env: Texts; readonly labels: Texts } {
  const { parameters = [] } = container?.docker ?? {};
  const pairs = (wanted: string): Texts =>
    Object.fromEntries(
      parameters.flatMap(({ key, value }) => {
        const [name = "", ...rest] = value.split("=");
        return key === wanted ? [[name, rest.join("=")]] : [];
      }),
    );
  let options: Options = {};
  const read: typeof parameters = [];
  for (const [index, parameter] of parameters.entries()) {
    const path = `container.docker.parameters[${index}]`;
    const { key } = parameter;
    if (key === "name") findings.harmless(path, "Covey names containers by their tasks");
    else if (key === "link")
      findings.refused(
        path,
        "Docker's links do not span nodes: use DNS, or links in a program",
        "link",
      );
    else if (key !== "env" && key !== "label")
      try {
        options = dockerParameters([...read, parameter]);
        read.push(parameter);
      } catch (error) {
        findings.refused(path, errorMessage(error));
      }
  }
  return { options, env: pairs("env"), labels: pairs("label") };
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
