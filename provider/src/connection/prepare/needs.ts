/** Decides from a machine's facts what a node lacks there, and which packages bring it. */

export interface Survey {
  /** `ID` of /etc/os-release. */
  readonly system: string;
  /** The first number of `VERSION_ID`. */
  readonly release: string;
  readonly isRoot: boolean;
  readonly installer: "apt" | "dnf" | undefined;
  /** Names of programs. */
  readonly missing: readonly string[];
  /** An earlier installation still runs, or was killed. */
  readonly isInterrupted: boolean;
  readonly docker: "installed" | "snap" | "podman" | undefined;
  /** Docker does not answer at its usual socket. An engine at another socket is the user's own. */
  readonly isDockerDown: boolean;
  /** The package with the running kernel's modules, if Docker is down and lacks them. */
  readonly missingModules: string | undefined;
  /** Docker labels containers, and SELinux enforces the labels. */
  readonly hasSelinuxLabels: boolean;
  readonly firewall: "ufw" | "firewalld" | undefined;
  /** The same by whatever name the machine is reached. */
  readonly identity: string | undefined;
  /** The trial of WireGuard lacked rules by port, a TUN device, or wireguard-go's start. */
  readonly wireguardLacks: "rules" | "tun" | "start" | undefined;
}

/** The programs and libraries that the agent needs, and that a minimal system may lack. */
export const programs = [
  { name: "libatomic.so.1", apt: "libatomic1", dnf: "libatomic", use: "the agent's Node.js" },
  { name: "nft", apt: "nftables", dnf: "nftables", use: "links and the firewall" },
  { name: "rsync", apt: "rsync", dnf: "rsync", use: "backups and moves of volumes" },
  { name: "ss", apt: "iproute2", dnf: "iproute", use: "resetting connections to dead nodes" },
  { name: "tar", apt: "tar", dnf: "tar", use: "unpacking artifacts" },
] as const;

export const wireguardPrograms = [
  { name: "wg", apt: "wireguard-tools", dnf: "wireguard-tools", use: "encryption" },
  { name: "ip", apt: "iproute2", dnf: "iproute", use: "encryption" },
] as const;

/** It counts as missing only if the kernel has no WireGuard. Red Hat's family does not package it. */
const wireguardGo = {
  name: "wireguard-go",
  apt: "wireguard-go",
  dnf: undefined,
  use: "encryption, because the kernel has no WireGuard",
} as const;

export const allPrograms = [...programs, ...wireguardPrograms, wireguardGo];

function missingPrograms({ missing }: Survey): typeof allPrograms {
  return allPrograms.filter(({ name }) => missing.includes(name));
}

function lacksDocker({ docker, isDockerDown }: Survey): boolean {
  return isDockerDown && (docker === undefined || docker === "podman");
}

export function packagesFor(survey: Survey): string[] {
  const { installer = "apt" } = survey;
  const others = new Set(missingPrograms(survey).flatMap((program) => program[installer] ?? []));
  return [...(lacksDocker(survey) ? dockerPackages(survey) : []), ...others];
}

/** RHEL and its clones have no Docker, and Fedora's moby-engine runs with `--selinux-enabled`. */
function dockerPackages({ installer, system }: Survey): string[] {
  // docker.io only recommends the certificates, without which it pulls no image.
  if (installer !== "dnf") return ["docker.io", "ca-certificates"];
  return [system === "amzn" ? "docker" : "docker-ce"];
}

/** Where Docker's makers publish docker-ce for this system. */
export function dockerRepository({ system }: Survey): string {
  return `https://download.docker.com/linux/${["fedora", "centos"].includes(system) ? system : "rhel"}`;
}

/** A new minor release takes the packages of older kernels out of the repositories. */
export const newKernelAdvice =
  "run 'dnf install -y kernel kernel-modules-extra' and 'reboot' there, and deploy again";

/** One sentence for each thing that `prepare` would install or start. */
export function lacksOf(survey: Survey): string[] {
  const docker = lacksDocker(survey) ? "is not installed" : "does not answer";
  return [
    ...(survey.isDockerDown ? [`Docker ${docker}, and the deploy fails without it`] : []),
    ...(survey.missingModules === undefined
      ? []
      : [
          `Docker needs the kernel module xt_addrtype from ${survey.missingModules}. If dnf does not find that package, ${newKernelAdvice}`,
        ]),
    ...missingPrograms(survey).map(
      ({ name, use }) => `${name} is missing, which is needed for ${use}`,
    ),
  ];
}

/** The commands by which root mends all of `lacksOf`. None on a system that Covey does not know. */
export function commandsFor(survey: Survey): string[] {
  if (survey.installer === undefined) return [];
  const packages = packagesFor(survey);
  const install = { apt: "apt-get update && apt-get install -y", dnf: "dnf install -y" };
  const repository = `curl -fsSL -o /etc/yum.repos.d/docker-ce.repo ${dockerRepository(survey)}/docker-ce.repo`;
  return [
    ...(packages.includes("docker-ce") ? [repository] : []),
    ...(packages.length > 0 ? [`${install[survey.installer]} ${packages.join(" ")}`] : []),
    ...(survey.missingModules === undefined ? [] : [`${install.dnf} ${survey.missingModules}`]),
    ...(survey.isDockerDown ? ["systemctl enable --now docker"] : []),
  ];
}

/** Only the user can mend these, because each remedy removes or restarts a container engine. */
export function engineFaultsOf({ docker, installer, hasSelinuxLabels }: Survey): string[] {
  if (docker === "snap")
    return [
      "Docker is a snap, which cannot mount the node's volumes, files and secrets: run 'snap remove docker', which also removes its containers, and use the package docker.io",
    ];
  if (docker === "podman")
    return [
      `the program 'docker' is Podman, and Covey needs Docker's own engine: run '${installer === "dnf" ? "dnf" : "apt-get"} remove podman-docker'`,
    ];
  if (!hasSelinuxLabels) return [];
  return [
    "Docker runs with 'selinux-enabled', so tasks may not use their volumes, files and secrets: remove that option from /etc/docker/daemon.json or from the unit that 'systemctl cat docker' shows, and restart Docker",
  ];
}

/**
 * Why the machine cannot have encryption, with the way out.
 * @param installs `prepare` has yet to install the missing packages
 */
export function wireguardObstacleOf(survey: Survey, installs: boolean): string | undefined {
  const { wireguardLacks, installer } = survey;
  if (wireguardLacks) return wireguardFaults[wireguardLacks];
  const missing = [...wireguardPrograms, wireguardGo]
    .filter(
      (one) => survey.missing.includes(one.name) && !(installs && installer && one[installer]),
    )
    .map(({ name }) => name);
  if (missing.length === 0) return undefined;
  const needs = { ...survey, missing, isDockerDown: false, missingModules: undefined };
  return (
    [
      `${lacksOf(needs).join("; ")}.`,
      ...(missing.includes(wireguardGo.name)
        ? [`If the system has no package wireguard-go, ${otherKernel}.`]
        : []),
      // Terraform does not wrap indented lines, so they can be copied.
      commandsFor(needs).map((one) => `Run as root there:\n  ${one}\n`)[0] ??
        "Install what is missing.",
    ].join(" ") + "\nThen deploy again"
  );
}

const otherKernel = "boot a kernel with WireGuard (Linux 5.6 or newer)";
const wireguardFaults = {
  rules:
    "'ip rule' cannot route by port (ipproto, dport): use Linux and iproute2 4.17 or newer, with CONFIG_IP_MULTIPLE_TABLES",
  tun: `the kernel has no WireGuard, and /dev/net/tun, which wireguard-go needs, does not work: enable TUN for this machine, or ${otherKernel}`,
  start: `the kernel has no WireGuard, and wireguard-go does not start: run 'wireguard-go -f trial' there to see why, or ${otherKernel}`,
};

/** Why `prepare` cannot do its work on this machine. */
export function obstaclesOf(survey: Survey): string[] {
  const { isRoot, installer, system } = survey;
  const unknown = `its system '${system}' uses neither apt nor dnf, so install these yourself, or set 'prepare: false' on the node: ${lacksOf(survey).join("; ")}`;
  return [
    ...(isRoot
      ? []
      : ["'prepare' needs root: log in as root, set 'sudo: true', or remove 'prepare'"]),
    ...(installer === undefined && packagesFor(survey).length > 0 ? [unknown] : []),
  ];
}
