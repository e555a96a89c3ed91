import { mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";

export interface HostSettings {
  readonly name: string;
  /** Address of the containers' bridge: `172.30.1.1/24`. */
  readonly bip: string;
  readonly cgroup: string;
  readonly registry: string;
  /** Address and name of each machine that the host should know by name. */
  readonly names: readonly (readonly [address: string, name: string])[];
  readonly authorizedKey: string;
}

export const hostKeyFile = "ssh/lab_host_key";

/** The settings that an administrator would make in /etc of such a machine: texts by path. */
export function etcFiles(settings: HostSettings): Readonly<Record<string, string>> {
  const { name, bip, cgroup, registry, names, authorizedKey } = settings;
  const hosts = [["127.0.0.1", "localhost"], ...names].map((entry) => entry.join(" "));
  const engine = {
    bip,
    "cgroup-parent": `/${cgroup}`,
    // This driver accepts such a parent even where systemd is the default.
    "exec-opts": ["native.cgroupdriver=cgroupfs"],
    "insecure-registries": [registry],
  };
  return {
    hostname: lines(name),
    hosts: lines(...hosts),
    // Describes what the host's first process does (host-init.sh), in the form of a System V init.
    inittab: lines("id:2:initdefault:", "l2:2:wait:/etc/init.d/rc 2"),
    // The machine's resolver cannot be reached. Without one, a query fails at once instead of after
    // a timeout.
    "resolv.conf": "",
    "docker/daemon.json": lines(JSON.stringify(engine)),
    "ssh/lab_authorized_keys": lines(authorizedKey.trim()),
    "ssh/lab_sshd_config": lines(
      "Port 22",
      "ListenAddress 0.0.0.0",
      `HostKey /etc/${hostKeyFile}`,
      "AuthorizedKeysFile /etc/ssh/lab_authorized_keys",
      "PidFile none",
      "UsePAM no",
      "Subsystem sftp internal-sftp",
      "PasswordAuthentication no",
      "KbdInteractiveAuthentication no",
      "PermitRootLogin prohibit-password",
    ),
  };
}

export function writeEtc(folder: string, files: Readonly<Record<string, string>>): void {
  for (const [path, text] of Object.entries(files)) {
    const file = join(folder, path);
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, text);
  }
}

function lines(...all: readonly string[]): string {
  return `${all.join("\n")}\n`;
}
