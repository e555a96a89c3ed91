/**
 * Every standing problem that Covey itself raises. `RaisedProblem` admits no other, the alerts take
 * their rules from here, and `npm run generate` makes docs/reference/problems.md of it.
 */
import { refusalMinutes } from "../model/node/refused-link";
import type { NodeCheck } from "../model/node/self-test";

export interface AlertRule<Cause = string> {
  /** Longer than the same state lasts in a deploy, which restarts agents, Consul and instances. */
  readonly beginsAfterMs: number;
  /** The problem must be absent for this time. A restarted agent needs a minute to measure its disk. */
  readonly endsAfterMs: number;
  /** A new master needs minutes to see again that instances crash or stay unready, or that copies lack. */
  readonly rediscoveryMs: number;
  /** Whether a lost node explains the problem. `maybe`: an error may as well be news. */
  readonly ofLostNode: "always" | "maybe" | "never";
  /** An alert cuts the message after so many characters. */
  readonly messageMost: number;
  /** The two causes turn into each other while the trouble goes on, so they share one alert. */
  readonly sameAs?: Cause;
}

/** `meaning` and `remedy` are Markdown. */
export interface ProblemRow<Cause = string> {
  readonly meaning: string;
  readonly remedy: string;
  /** The page that says more: its path below `docs`, without the extension. */
  readonly page: string;
  /** Where it differs from the rule of its kind. */
  readonly alert?: Partial<AlertRule<Cause>>;
}

const usualRule: AlertRule = {
  beginsAfterMs: 30_000,
  endsAfterMs: 30_000,
  rediscoveryMs: 360_000,
  ofLostNode: "never",
  messageMost: 500,
};

const rulesOfKinds: Readonly<Record<string, Partial<AlertRule>>> = {
  store: { endsAfterMs: 10_000, rediscoveryMs: 10_000 },
  node: { endsAfterMs: 90_000, rediscoveryMs: 90_000 },
  image: { rediscoveryMs: 1_200_000 },
  service: { beginsAfterMs: 60_000, endsAfterMs: 90_000, ofLostNode: "maybe" },
  job: { beginsAfterMs: 60_000 },
} satisfies Partial<Record<keyof Causes, Partial<AlertRule>>>;

function selfTest(meaning: string): ProblemRow<never> {
  const remedy = "Apply the remedy in the message. `covey doctor NODE` tests again at once.";
  return { meaning, remedy, page: "operations/doctor" };
}

const notLinked: ProblemRow<never> = {
  meaning:
    "Its tasks connect to something without a link, which the cluster's isolation refuses or reports.",
  remedy: `Add the line that the message names. If you correct the client instead, the problem ends after ${refusalMinutes} minutes.`,
  page: "guides/network",
  alert: { ofLostNode: "never" },
};

const rows = {
  cluster: {
    "certificate-ends": {
      meaning:
        "The cluster's certificate authority expires in less than 180 days. It is an error below 30.",
      remedy: "Rotate the secrets: raise the cluster's `secretsVersion`, and deploy.",
      page: "operations/secret-rotation",
    },
    "fence-fails": {
      meaning:
        "The master tries the cloud's fence every hour, and could not have a server powered off.",
      remedy: "Correct the fence's credentials or their rights, and deploy.",
      page: "operations/fence",
      alert: { beginsAfterMs: 300_000 },
    },
    "would-not-survive": {
      meaning:
        "The cluster has three servers or more, but the death of one would take something down, lose its data, or leave it no room.",
      remedy:
        "Apply the line in the message, or excuse the thing by `survives: false`. `covey what-if` lists all.",
      page: "operations/what-if",
    },
  },
  store: {
    down: {
      meaning:
        "Consul does not answer the master. Tasks keep running, but nothing can be changed, DNS is not updated, and no task with a volume starts.",
      remedy:
        "Restore Consul's quorum: start the voters that `covey status` misses, or repair your external Consul.",
      page: "operations/troubleshooting",
    },
    unreadable: {
      meaning:
        "A stored value or record is damaged, or a newer Covey wrote it. The message names the key and the effect.",
      remedy: "If a newer Covey wrote it, upgrade the agents. Otherwise repair the key in Consul.",
      page: "internals/store",
    },
    "audit-forbidden": {
      meaning: "The policy of an external Consul forbids writing the audit log.",
      remedy: "Add the rule that the message names to the policy.",
      page: "operations/audit",
    },
    "audit-full": {
      meaning: "The audit log has 45 MB or more. At 50 MB it drops its oldest entries.",
      remedy:
        "Export the entries with `covey audit --json`. The export deletes none, so the warning stays.",
      page: "operations/audit",
    },
  },
  node: {
    lost: {
      meaning: "The node is dead or cut off, or its agent runs but does not attach to the master.",
      remedy:
        "Check its machine, network and clock, and its agent's log. If the machine is gone for good, run `covey forget NODE`.",
      page: "operations/nodes",
      alert: { beginsAfterMs: 10_000, endsAfterMs: 10_000, rediscoveryMs: 10_000 },
    },
    fenced: {
      meaning:
        "The node was silent. The cloud has powered its server off, and the node is forgotten.",
      remedy: "Start the server again, or give it a new number in the program and deploy.",
      page: "operations/fence",
      alert: { beginsAfterMs: 10_000, rediscoveryMs: 10_000 },
    },
    "fence-waits": {
      meaning:
        "The node has been silent for the fence's time, but its server is not known to be off.",
      remedy: "Power the server off yourself, and run `covey forget NODE`.",
      page: "operations/fence",
      alert: { beginsAfterMs: 60_000 },
    },
    unhealthy: {
      meaning:
        "The node takes no new tasks, for example because its Docker, its Consul or its firewall rules fail.",
      remedy: "Repair what the message names. `covey doctor NODE` tests the node.",
      page: "operations/troubleshooting",
    },
    "disk-full": {
      meaning:
        "The disk of the agent or of Docker is 90% full, in bytes or inodes. It is an error from 98%.",
      remedy:
        "The message names the largest containers. Find the disk with `df -h` and `df -i`. Delete files there, or enlarge it.",
      page: "operations/nodes",
    },
    "certificate-ends": {
      meaning:
        "The node has not renewed its certificate, which expires in less than 180 days. It is an error below 30.",
      remedy: "Check the node's clock, and look for `cannot renew` in its agent's log.",
      page: "operations/nodes",
    },
    "network-differs": {
      meaning:
        "The node has another `network` or `isolation` than the others, because a deploy has left it out or is under way.",
      remedy: "Deploy the program of the nodes again.",
      page: "guides/network",
      alert: { beginsAfterMs: 600_000 },
    },
    "self-test-start": selfTest(
      "Docker does not start containers, or the self-test gets no result.",
    ),
    "self-test-mount": selfTest("Containers cannot read mounted files."),
    "self-test-port": selfTest("Published ports do not answer."),
    "self-test-dns": selfTest("Containers cannot resolve the names of services."),
    "self-test-link": selfTest("Containers cannot reach links to their own node."),
    "self-test-outbound": selfTest("Containers cannot reach other machines."),
    "self-test-inbound": selfTest("Other nodes cannot reach the ports of this node's tasks."),
    "self-test-peers": selfTest(
      "Ports of the agent or of Consul are closed between this node and others.",
    ),
    "self-test-clock": selfTest(
      "The node's clock differs from those of its peers by more than 10 s.",
    ),
    "self-test-encryption": {
      meaning:
        "The node's WireGuard does not reach another node, so traffic between their tasks is blocked. As a warning: the encryption has been switching on or off for 2 minutes.",
      remedy:
        "Open UDP port 7443, lower the MTU, repair the device or finish the deploy, as the message says.",
      page: "operations/encryption",
    },
    "self-test-network": {
      meaning:
        "Tasks on the cluster network cannot start on the node, or cannot be reached there, or are not isolated.",
      remedy: "Apply the remedy in the message. `covey doctor NODE` tests again at once.",
      page: "guides/network",
    },
    "self-test-reboot": {
      meaning:
        "The server has installed updates, such as a kernel, that take effect only after a reboot. It is a warning.",
      remedy: "Run `covey reboot NODE`, or `covey reboot --update` for all servers.",
      page: "operations/maintenance",
    },
    "self-test-logs": {
      meaning: "The cluster's log driver does not start, or some tasks run without it.",
      remedy:
        "Start the receiver, or correct `logs.driver`. Then restart the services that the message names.",
      page: "reference/logs",
    },
    "self-test-store": {
      meaning: "Consul does not behave as Covey's store or its DNS expect.",
      remedy: "Correct Consul's settings, or use a tested version. Then run `covey doctor`.",
      page: "operations/doctor",
    },
    "self-test-consul": {
      meaning: "Consul's data files are not in the form that Covey expects.",
      remedy: "Upgrade Covey, or use a tested version of Consul.",
      page: "internals/consul",
    },
  },
  volume: {
    unreachable: {
      meaning:
        "The node with the data is unavailable. On shared storage: a task on a lost node may still write.",
      remedy:
        "Bring the node back. The message names the alternative: the standby copy, a restore, a new member, or fencing by `covey forget NODE`.",
      page: "guides/volumes",
      alert: { sameAs: "lost", ofLostNode: "always" },
    },
    lost: {
      meaning: "No node has the current data, or its node was declared gone.",
      remedy:
        "Bring the node or its disk back. Otherwise run `covey volumes restore NAME --backup latest`, or `covey volumes replace NAME --member N` if other members have the data.",
      page: "guides/restores",
    },
    stuck: {
      meaning: "Work on the volume has failed, such as its creation or a move.",
      remedy:
        "Remove the cause that the message names. `covey volumes why NAME` shows each member.",
      page: "guides/volumes",
    },
    "nearly-full": {
      meaning: "The volume uses 90% of its size.",
      remedy: "Raise its `size` and deploy, or delete data.",
      page: "guides/volumes",
      alert: { sameAs: "full" },
    },
    full: {
      meaning: "The volume is full.",
      remedy: "Raise its `size` and deploy, or delete data.",
      page: "guides/volumes",
    },
    "other-data": {
      meaning: "The volume has started without data that a node has brought back since.",
      remedy:
        "Use that data with `covey volumes restore NAME --copy ID`, or delete it with `covey volumes rm NAME --copy ID`.",
      page: "reference/backups",
    },
    "standby-old": {
      meaning:
        "The standby copy has missed several updates, because they fail or the volume has lost most of its data.",
      remedy: "Remove the cause that the message names. `covey volumes why NAME` shows the copy.",
      page: "guides/standby",
    },
    "newer-data": {
      meaning: "A standby copy has taken over, and the former node is back with later writes.",
      remedy:
        "Read the files where the message says. Then run `covey volumes rm NAME --copy ID`, or go back with `covey volumes restore NAME --copy ID`.",
      page: "guides/standby",
    },
    "storage-gone": {
      meaning: "The volume's shared storage was removed, so its tasks cannot read or write.",
      remedy: "Put the storage back into the program, under its name or with `renamedFrom`.",
      page: "guides/renaming",
    },
    "backup-fails": {
      meaning:
        "The volume's last backup failed. Its alert also stands for the failure of the job `backup-NAME`.",
      remedy: "Remove the cause that the message names, then run `covey volumes backup NAME`.",
      page: "guides/backups",
    },
    "backup-old": {
      meaning: "Two scheduled backups in a row are missing.",
      remedy: "`covey why backup-NAME` says why the job does not run.",
      page: "guides/backups",
      alert: { sameAs: "backup-fails" },
    },
    "log-gap": {
      meaning:
        "The last backup is stored, but no member had the whole log since the one before. No restore reaches the time between them.",
      remedy:
        "If the archive has overflowed, enlarge it or back up more often. `covey volumes backup NAME` ends the problem.",
      page: "systems/postgres-recovery",
    },
    "drill-fails": {
      meaning:
        "The last drill could not restore the newest backup, or a check refused the copy. Its alert also stands for the failure of the job `restore-NAME`.",
      remedy:
        "Remove the cause that `covey logs restore-NAME` shows. Then run `covey run backup-NAME` and `covey volumes drill NAME`.",
      page: "guides/drills",
    },
    "drill-overdue": {
      meaning: "A drill has been due for a day, or beyond the next time of its schedule.",
      remedy: "Make the room that the message names, then run `covey volumes drill NAME`.",
      page: "guides/drills",
      alert: { sameAs: "drill-fails" },
    },
  },
  image: {
    lost: {
      meaning:
        "No available node has all of a built image. It starts only where Docker has it already.",
      remedy: "Bring its nodes back, or deploy again to rebuild it.",
      page: "reference/images",
    },
    "few-copies": {
      meaning: "A built image has had too few copies for 15 minutes.",
      remedy:
        "The message says why no other node takes a copy. Bring nodes back, or free space on their disks.",
      page: "reference/images",
      alert: { sameAs: "lost", ofLostNode: "always" },
    },
    unreadable: {
      meaning: "The image's record cannot be read, so the image counts as missing.",
      remedy:
        "If a newer Covey wrote it, upgrade the agents. Otherwise deploy again, or repair the key that the message names.",
      page: "internals/store",
    },
  },
  service: {
    failing: {
      meaning: "Instances cannot start, or end again and again (a crash loop).",
      remedy: "`covey why NAME` gives the reason, and `covey logs NAME` the output.",
      page: "operations/troubleshooting",
    },
    crashing: {
      meaning:
        "Instances have crashed three times, less than 10 minutes apart, although the service recovers in between.",
      remedy:
        "`covey ended NAME` lists the instances for `covey logs TASK`. The problem ends after 10 minutes without a crash, or with a new version.",
      page: "guides/services",
      alert: { sameAs: "failing" },
    },
    "out-of-memory": {
      meaning:
        "The kernel has killed a process of an instance for lack of memory, and the instance runs on without it.",
      remedy:
        "Raise the `memoryLimit` or `memory` that the message names. The problem ends after 10 minutes without such a kill.",
      page: "guides/tasks",
    },
    "requests-fail": {
      meaning: "Its requests keep failing with status 500 or above at a load balancer.",
      remedy:
        "Run the commands in the message. `covey rollback NAME` goes back to the version before.",
      page: "reference/requests",
      // The errors have lasted for a minute when the problem begins.
      alert: { beginsAfterMs: 10_000, messageMost: 1200 },
    },
    "no-place": {
      meaning: "An instance cannot be scheduled on any node.",
      remedy:
        "`covey why NAME` gives each node's reason. Ask for fewer resources, correct the constraints, or add a node.",
      page: "operations/troubleshooting",
      alert: { sameAs: "failing", ofLostNode: "always" },
    },
    "not-ready": {
      meaning: "Instances do not become ready. It is an error if none is healthy.",
      remedy:
        "`covey why NAME` shows what they wait for, and the last answer to each health check.",
      page: "operations/troubleshooting",
      alert: { sameAs: "failing" },
    },
    blocked: {
      meaning:
        "The `beforeUpdate` job has failed, does not exist or ran on a lost node, so the new version does not start.",
      remedy:
        "Correct the job and deploy again, or run `covey retry JOB RUN`. Forget a lost node first.",
      page: "guides/rolling-updates",
      alert: { ofLostNode: "never" },
    },
    "rolled-back": {
      meaning: "A new version failed, and Covey rolled back to the last good one.",
      remedy: "`covey why NAME` shows why it failed. Deploy a corrected version.",
      page: "guides/rolling-updates",
      alert: { beginsAfterMs: 10_000, ofLostNode: "never" },
    },
    "stop-refused": {
      meaning:
        "A member's `mayStop` or `beforeStop` command has refused for two minutes, so an update, shrink, move or drain waits.",
      remedy:
        "`covey why NAME` shows the command's output. Remove the cause, or stop the member without asking it: `covey kill TASK`.",
      page: "reference/volumes",
    },
    "load-silent": {
      meaning:
        "Autoscaling has had no valid load figure for a minute, so the service does not shrink.",
      remedy: "Repair the source in `scale.on`. The message says how it fails.",
      page: "guides/autoscaling",
    },
    short: {
      meaning: "Autoscaling needs more instances than the nodes can take.",
      remedy: "Add a node, or free resources. `covey why NAME` gives each node's reason.",
      page: "guides/autoscaling",
    },
    "undeclared-port": {
      meaning:
        "Clients connect through a link to a port that the service does not declare, and are refused.",
      remedy: `Add the port to the service's \`ports\`. If you correct the client instead, the problem ends after ${refusalMinutes} minutes.`,
      page: "reference/links",
      alert: { ofLostNode: "never" },
    },
    "not-linked": notLinked,
    "former-password": {
      meaning:
        "A password of the service changed over ten minutes ago. The former one still works, because others have it.",
      remedy:
        "Deploy them with the new password. `covey restart NAME` ends the former one without them.",
      page: "guides/passwords",
    },
    retired: {
      meaning:
        "A deploy removed the service over ten minutes ago, but it keeps running because others use it.",
      remedy:
        "Deploy its users without it, declare it again, or remove it with `DELETE /v1/services/NAME`.",
      page: "guides/renaming",
    },
    certificate: {
      meaning:
        "Its HTTPS certificate cannot be ordered or renewed, or its instances do not serve the new one. It is an error while the service has no valid one.",
      remedy:
        "Remove the cause that the message names, such as a wrong DNS record, then run `covey renew NAME`.",
      page: "guides/https",
      alert: { ofLostNode: "never" },
    },
    domains: {
      meaning:
        "The service has `domains`, but no load balancer serves them, or another service has one of them too.",
      remedy:
        'Add `cluster.addLoadBalancer("front")` to the program, or deploy one of the two services without the domain.',
      page: "guides/domains",
      alert: { ofLostNode: "never" },
    },
    connections: {
      meaning:
        "A port of this load balancer has all the connections that it may have. Further clients wait.",
      remedy: "Raise the load balancer's `maxConnections`, and its `memory` by the same factor.",
      page: "guides/load-balancing",
    },
    routes: {
      meaning:
        "An instance of this load balancer lacks a route or a certificate of a service's `domains`, or its agent is silent. It serves the others.",
      remedy:
        "Restart a silent agent. If HAProxy refuses a certificate, run `covey renew SERVICE` with the service of that domain. Otherwise run `covey restart NAME`.",
      page: "guides/load-balancing",
      alert: { ofLostNode: "never" },
    },
    dns: {
      meaning:
        "This load balancer cannot keep all records of its `dns`: the provider refuses, a name has foreign records, or a node has no public address.",
      remedy:
        "Follow the message. The master tries again by itself, and notices a repair in the zone within a minute.",
      page: "guides/dns",
      alert: { ofLostNode: "never" },
    },
    "dead-address": {
      meaning:
        "A domain of this load balancer still resolves to a lost or forgotten node, so a share of its visitors fails.",
      remedy:
        "Remove the address from the domain's records, or bring the node back. A load balancer with `dns` removes it by itself.",
      page: "guides/dns",
      alert: { ofLostNode: "never" },
    },
    "own-certificate": {
      meaning:
        "A certificate in `https.certificates` expires within 14 days. The services whose domains it serves have the problem too. It is an error once it has expired.",
      remedy: "Deploy a new certificate.",
      page: "guides/https",
      alert: { ofLostNode: "never" },
    },
    unreadable: {
      meaning:
        "The service's stored definition cannot be read. Its instances keep running, and none is started or stopped.",
      remedy:
        "If a newer Covey wrote it, upgrade the agents: `covey why NAME` says what to upgrade. Otherwise repair its key in Consul.",
      page: "internals/store",
      alert: { ofLostNode: "never" },
    },
  },
  job: {
    failed: {
      meaning: "The job's last run failed.",
      remedy:
        "`covey logs NAME` shows the output. Remove the cause, then run `covey retry NAME RUN` or wait for the next run.",
      page: "guides/jobs",
      alert: { beginsAfterMs: 10_000 },
    },
    stuck: {
      meaning:
        "A run finds no node, is on a lost node, outlasts its next scheduled time, or is under way after a failed one. Or the job follows a missing job, or its stored state cannot be read.",
      remedy: "`covey why NAME` gives the reason. `covey stop NAME RUN` ends a run.",
      page: "guides/jobs",
      alert: { sameAs: "failed", ofLostNode: "always" },
    },
    "not-linked": notLinked,
    "notices-refused": {
      meaning: "The job's webhook does not accept its notices.",
      remedy: "Check the URL in the job's `notify`.",
      page: "reference/jobs",
    },
  },
  backup: {
    "backup-fails": {
      meaning: "The cluster's backup was not made, or an available voter did not keep it.",
      remedy: "Remove the cause that the message names, then run `covey backup`.",
      page: "operations/cluster-backup",
      alert: { ofLostNode: "always" },
    },
    "backup-old": {
      meaning:
        "`voters`: the cluster's last backup is over a day old. `repository`: the next one is over an hour late, or its job is paused or deleted.",
      remedy:
        "For `voters`, run `covey backup`, or upgrade the agents that the message names. For `repository`, follow the message, and see `covey why covey-backup`.",
      page: "operations/cluster-backup",
      alert: { sameAs: "backup-fails" },
    },
    "jobs-paused": {
      meaning: "A restore has paused jobs, which `covey jobs` lists.",
      remedy: "Run `covey restore --resume-jobs`.",
      page: "operations/cluster-backup",
    },
  },
  receiver: {
    refuses: {
      meaning:
        "A receiver refuses alerts, or does not answer. Only the other receivers get this alert.",
      remedy: "Check its URL in the cluster's `notify`, then run `covey notify test`.",
      page: "operations/alerts",
    },
    "heartbeat-refused": {
      meaning: "The monitor refuses heartbeats, or does not answer.",
      remedy: "Check `heartbeat` in the cluster's `notify`, then run `covey notify test`.",
      page: "operations/alerts",
    },
    "too-many": {
      meaning:
        "There are more than 200 problems, and the further ones get no alerts. This cause appears only in alerts.",
      remedy: "`covey problems` lists all of them.",
      page: "reference/alerts",
    },
  },
} as const satisfies Record<string, Record<string, ProblemRow>>;

/** The causes of each kind. */
export type Causes = { [Kind in keyof typeof rows]: keyof (typeof rows)[Kind] };

/** Each `sameAs` is a cause of the same kind, and each check of the self-test has a row. */
type Consistent = { [Kind in keyof Causes]: Record<string, ProblemRow<Causes[Kind]>> } & {
  node: Record<`self-test-${NodeCheck}`, ProblemRow>;
};

/** By kind, then by cause. */
export const problemTable: Readonly<Record<string, Readonly<Record<string, ProblemRow>>>> =
  rows satisfies Consistent;

/** A cause without a row, from a service's own check or another version, has the rule of its kind. */
export function alertRuleOf({
  kind,
  cause,
}: Readonly<Record<"kind" | "cause", string>>): AlertRule {
  const ofKind = knownRules.get(kind) ?? new Map<string, AlertRule>();
  const rule = ofKind.get(cause) ?? {
    ...usualRule,
    ...rulesOfKinds[kind],
    ...problemTable[kind]?.[cause]?.alert,
  };
  knownRules.set(kind, ofKind.set(cause, rule));
  return rule;
}

/** By kind and cause. Alerts ask several times for each of thousands of problems. */
const knownRules = new Map<string, Map<string, AlertRule>>();
