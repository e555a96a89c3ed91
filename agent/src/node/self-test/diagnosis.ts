/** The words for a failed check. A known culprit makes the remedy more exact. */
import type { NodeCheckResult } from "../../model/node/self-test";
import type { MachineSettings } from "../../ports/self-test";

const failed = {
  start: "containers do not start",
  mount: "containers cannot read mounted files",
  port: "published ports do not answer",
  dns: "containers cannot resolve names",
  link: "containers cannot reach links to this node",
  outbound: "containers cannot reach other machines",
  inbound: "other nodes cannot reach its tasks' ports",
} as const;

export type ContainerCheck = keyof typeof failed;

interface Culprit {
  readonly of: readonly ContainerCheck[];
  readonly when: (settings: MachineSettings, said: string) => boolean;
  /** `BRIDGE` stands for the interface of the tasks' network. */
  readonly remedy: string;
}

const restart = "run 'systemctl restart docker'";
const unset = (setting: string): string =>
  `remove ${setting} from /etc/docker/daemon.json and ${restart}`;

/** The first match counts. */
const culprits: readonly Culprit[] = [
  {
    of: ["start"],
    when: (_, said) => /No chain\/target\/match|(ip|nf)tables.*(failed|No such file)/i.test(said),
    remedy: `Docker's packet rules are gone, as after 'nft flush ruleset' or a reload of nftables; ${restart}`,
  },
  {
    of: ["start"],
    when: (_, said) => /no space left/i.test(said),
    remedy: "a disk is full; delete files there, or enlarge it",
  },
  {
    of: ["start", "port", "dns", "outbound"],
    when: ({ bridge }) => bridge === undefined,
    remedy: `Docker lacks the tasks' network; ${unset('"bridge": "none"')}, or create the network again`,
  },
  {
    of: ["start", "mount"],
    when: ({ confinement }) => confinement === "userns",
    remedy: `Docker maps users to other ids; ${unset('"userns-remap"')}`,
  },
  {
    of: ["mount"],
    when: ({ confinement }) => confinement === "selinux",
    remedy: `SELinux confines containers; ${unset('"selinux-enabled"')}`,
  },
  {
    of: ["mount"],
    when: ({ confinement }) => confinement === "snap",
    remedy:
      "Docker is a snap, which cannot see the node's folders; install it from a package instead",
  },
  {
    of: ["start"],
    when: ({ defaultRuntime }) => defaultRuntime !== "runc",
    remedy: `Docker's default runtime is not runc; repair it, or ${unset('"default-runtime"')}`,
  },
  {
    of: ["outbound", "inbound"],
    when: ({ forwards }) => !forwards,
    remedy:
      "the kernel does not forward packets; run 'sysctl -w net.ipv4.ip_forward=1', and correct /etc/sysctl.conf and /etc/sysctl.d",
  },
  {
    of: ["outbound"],
    when: ({ masquerades }) => !masquerades,
    remedy: `Docker does not masquerade their packets; ${unset('"iptables": false and "ip-masq": false')}`,
  },
  {
    of: ["link"],
    when: ({ userlandProxy }) => !userlandProxy,
    remedy: `links need Docker's proxy; ${unset('"userland-proxy": false')}`,
  },
  {
    of: ["dns", "link"],
    when: ({ rules }) => rules.includes("ufw-user-input"),
    remedy: "ufw probably drops their packets; run 'ufw allow in on BRIDGE'",
  },
  {
    of: ["dns", "link", "outbound"],
    when: ({ rules }) => rules.includes("firewalld"),
    remedy:
      "firewalld probably drops their packets; run 'firewall-cmd --permanent --zone=docker --change-interface=BRIDGE' and 'firewall-cmd --reload'",
  },
];

const input =
  "a firewall probably drops their packets to this machine; accept input from the interface BRIDGE ('nft list ruleset' and 'iptables -S INPUT' show the rules)";

const otherwise: Readonly<Record<ContainerCheck, string>> = {
  start: `look at /etc/docker/daemon.json and 'journalctl -u docker', then ${restart}`,
  mount: "Docker must see the node's data directory, and root in a container must be root there",
  port: `a firewall probably drops the packets; accept traffic to and from the interface BRIDGE, or ${restart}`,
  dns: input,
  link: input,
  outbound: `a firewall probably drops their packets, or Docker's rules are gone; accept forwarding from the interface BRIDGE, or ${restart}`,
  inbound:
    "allow all traffic between the nodes, in your provider's firewall and in this machine's rules for forwarding, such as the chain DOCKER-USER",
};

/** Docker's errors end with their cause. */
const saidLength = 240;

export function diagnose(
  check: ContainerCheck,
  said: string,
  settings: MachineSettings,
): NodeCheckResult {
  const culprit = culprits.find(({ of, when }) => of.includes(check) && when(settings, said));
  const remedy = (culprit?.remedy ?? otherwise[check]).replace("BRIDGE", settings.bridge ?? "");
  // Without ids, the message stays the same from test to test.
  const plain = said.replace(/[\da-f]{64}/g, "ID").replace(/\s+/g, " ");
  const brief =
    plain.length > saidLength ? `...${plain.slice(-saidLength).replace(/^\S* /, " ")}` : plain;
  return { check, status: "error", message: `${failed[check]}: ${remedy} (${brief})` };
}

/** The test's own program is mounted, so a fault of mounts may keep it from starting. */
export function isMountFault(said: string, { confinement }: MachineSettings): boolean {
  if (/bind source path|error mounting/i.test(said)) return true;
  return confinement !== undefined && /permission denied|EACCES/i.test(said);
}

/** A single machine has nobody to try the way out with, so its settings must tell. */
export function lacksWayOut({ forwards, masquerades, rules }: MachineSettings): string | undefined {
  if (!forwards) return "forwarding is off";
  return masquerades || /masquerade|snat/i.test(rules) ? undefined : "no rule masquerades";
}
