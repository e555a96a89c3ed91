/** Looks at a machine, and installs what a node lacks there. */
import { setTimeout as sleep } from "node:timers/promises";
import type { CommandResult, Connection, Operation } from "../connection";
import { InstallError } from "../install-error";
import { withVariables } from "../shell/quoting";
import scripts from "./generated.json";
import {
  dockerRepository,
  newKernelAdvice,
  packagesFor,
  programs,
  wireguardPrograms,
} from "./needs";
import type { Survey } from "./needs";

const step = "prepare the machine";
const usualSockets = ["/var/run/docker.sock", "/run/docker.sock"] as const;
const cloudInitSeconds = 900;
const timedOut = 124;
const scriptDeadlineMs = 30 * 60_000;
const surveyDeadlineMs = 60_000;
const dockerStartMs = 60_000;

/** Changes nothing. */
export async function surveyMachine(
  connection: Connection,
  socket: string,
  withWireguard: boolean,
): Promise<Survey> {
  const needed = [...programs, ...(withWireguard ? wireguardPrograms : [])];
  const words = ["-c", scripts.survey, "sh", socket, ...needed.map(({ name }) => name)];
  const lines = (await connection.run("/bin/sh", words, surveyDeadlineMs)).stdout.split("\n");
  if (withWireguard) lines.push(...(await tryWireguard(connection)));
  const all = (name: string): string[] =>
    lines.flatMap((line) => (line.startsWith(`${name}=`) ? line.slice(name.length + 1) : []));
  const oneOf = <T extends string>(name: string, ...values: readonly T[]): T | undefined =>
    values.find((value) => all(name).includes(value));
  const isUsual = usualSockets.some((one) => one === socket);
  const isDockerDown = isUsual && (await isDown(connection));
  return {
    system: all("system").join(),
    release: /^\d+/.exec(all("version").join())?.[0] ?? "",
    isRoot: all("user").includes("0"),
    installer: oneOf("installer", "apt", "dnf"),
    missing: all("missing"),
    isInterrupted: all("interrupted").length > 0,
    docker: isUsual ? oneOf("docker", "installed", "snap", "podman") : "installed",
    isDockerDown,
    missingModules: isDockerDown ? all("modules")[0] : undefined,
    hasSelinuxLabels: all("selinux").length > 0,
    firewall: oneOf("firewall", "ufw", "firewalld"),
    identity: all("identity")[0],
    wireguardLacks: oneOf("lacks", "rules", "tun", "start"),
  };
}

/** A machine that gives no namespaces tells nothing, and its agent reports what fails. */
async function tryWireguard(connection: Connection): Promise<string[]> {
  const words = ["unshare", "-nmpf", "timeout", "40", "/bin/sh", "-c", scripts.wireguard];
  return (await connection.run("env", words, surveyDeadlineMs)).stdout.split("\n");
}

/** cloud-init may still set apt's sources or install Docker. Its own failures are not Covey's. */
export async function awaitCloudInit(connection: Connection): Promise<void> {
  const { code } = await call(connection, scripts["cloud-init"], String(cloudInitSeconds));
  if (code === timedOut)
    throw new InstallError(
      step,
      `cloud-init has not finished on ${connection.description} within ${cloudInitSeconds / 60} minutes. 'cloud-init status --long' there shows what it does; deploy again when it is done`,
      "prepare",
    );
}

/**
 * Installs the missing packages, and starts Docker if it is stopped.
 * @returns false: there was nothing to do
 */
export async function installMissing(
  connection: Connection,
  survey: Survey,
  { info }: Operation,
): Promise<boolean> {
  const packages = packagesFor(survey);
  if (packages.length === 0 && !survey.isDockerDown && !survey.isInterrupted) return false;
  const work = packages.length > 0 ? `installing ${packages.join(", ")}` : "setting up Docker";
  info(`${connection.description}: ${work}`);
  const script = withVariables(scripts.install, {
    INSTALLER: survey.installer ?? "",
    START_DOCKER: survey.isDockerDown ? "yes" : "no",
    DOCKER_REPOSITORY: dockerRepository(survey),
    RELEASE: survey.release,
    MODULES: survey.missingModules ?? "",
    WITHOUT_MODULES: `Docker needs the kernel module xt_addrtype, and dnf cannot install it for the running kernel: ${newKernelAdvice}.`,
  });
  const { code, stderr } = await call(connection, scripts.detached, script, ...packages);
  if (code !== 0)
    throw new InstallError(
      step,
      `${work} failed on ${connection.description}:\n${stderr.trim()}. Remove the cause, and deploy again`,
      "prepare",
    );
  // Without systemd, the start returns before Docker answers.
  const endMs = performance.now() + dockerStartMs;
  while (survey.isDockerDown && performance.now() < endMs && (await isDown(connection)))
    await sleep(500);
  return true;
}

async function isDown(connection: Connection): Promise<boolean> {
  return (await connection.engine(usualSockets[0]).whyDown()) !== undefined;
}

function call(
  connection: Connection,
  script: string,
  ...words: readonly string[]
): Promise<CommandResult> {
  return connection.run("/bin/sh", ["-c", script, "sh", ...words], scriptDeadlineMs);
}
