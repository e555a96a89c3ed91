/** Chooses the long tests whose subject has changed. */
import { join } from "node:path";
import { run } from "../command";
import { repository } from "../paths";
import { commitOf } from "../revision";
import type { LongTest } from "./long-tests";

interface Subject {
  /** Beginnings of paths. */
  readonly sources: readonly string[];
  /** Names of long tests, separated by blanks. */
  readonly tests: string;
}

const below = (folder: string, names: string): string[] =>
  names.split(" ").map((name) => `${folder}/src/${name}`);
const agent = (names: string) => below("agent", names);
const provider = (names: string) => below("provider", names);
const system = (name: string) => below("constructs", `systems/${name}/`);

/** Tests run the built programs, so their imports cannot tell which parts of these they prove. */
export const subjects: readonly Subject[] = [
  { sources: ["agent/src/"], tests: "simulations" },
  { sources: ["agent/src/", "provider/src/", "constructs/src/"], tests: "properties" },
  {
    sources: [
      ...agent("model/former-secrets.ts frameworks/services/password-changes.ts"),
      ...["postgres", "valkey", "rabbitmq"].flatMap(system),
    ],
    tests: "passwords",
  },
  {
    sources: [
      ...agent("model/node/revocation.ts adapters/firewall/knock.ts"),
      ...provider("resources/node/remove/"),
    ],
    tests: "removed-node",
  },
  { sources: agent("cli/deploy/ cli/terraform/"), tests: "covey-deploy pipeline tutorial" },
  { sources: agent("adapters/dns/ adapters/http/"), tests: "dns-providers" },
  {
    sources: [...below("constructs", "clouds/"), "scripts/lab/aws/"],
    tests: "aws-servers from-nothing",
  },
  {
    sources: [...agent("adapters/cloud/ frameworks/fence/"), ...provider("resources/fence/")],
    tests: "from-nothing",
  },
  {
    sources: [
      ...agent("adapters/dns/ adapters/acme/ frameworks/dns/ frameworks/certificates/ cli/power/"),
      ...provider("resources/load-balancer/"),
    ],
    tests: "front-door",
  },
  { sources: agent("compat/import/ contract/text/"), tests: "compose-agrees" },
  {
    sources: agent(
      "node/one-offs/ frameworks/jobs/one-offs.ts cli/jobs/one-off.ts api/http/task-sockets.ts",
    ),
    tests: "one-offs",
  },
  {
    sources: [
      ...agent("cli/init/"),
      ...below("constructs", "existing-cluster.ts secret-variable.ts"),
    ],
    tests: "pipeline",
  },
  {
    sources: [
      ...agent("node/history/ node/logs/ frameworks/requests/ adapters/haproxy/"),
      ...provider("resources/load-balancer/"),
      "docs/guides/diagnose.md",
    ],
    tests: "diagnose",
  },
  {
    sources: [
      ...agent("model/node/log-driver.ts adapters/docker/log-driver.ts node/self-test/log-"),
      ...provider("resources/node/logs.ts"),
      "docs/reference/logs.md",
    ],
    tests: "log-shipping",
  },
  {
    sources: agent("cluster/ runtime/ master/operations/ adapters/udp/"),
    tests:
      "voters all-voters recover keys names paused-master steady-master lab lab-faults chaos dead-server",
  },
  {
    sources: [
      ...agent("runtime/secrets-holder.ts adapters/consul/process/"),
      ...provider("resources/rotation/ resources/cluster/ resources/keys/"),
    ],
    tests: "new-secrets",
  },
  {
    sources: [
      ...agent("api/access/ master/term/audit- cli/audit.ts cli/principals.ts"),
      ...provider("resources/cluster-client.ts"),
    ],
    tests: "audit",
  },
  {
    sources: agent(
      "node/renewal/ adapters/tls/ lib/x509/ wiring/parts/renewal.ts adapters/consul/process/",
    ),
    tests: "three-years",
  },
  {
    sources: [
      ...agent("frameworks/alerts/ master/problems/ adapters/system/notifier.ts"),
      ...provider("resources/notify/"),
    ],
    tests: "alerts ntfy",
  },
  { sources: agent("adapters/system/watchdog"), tests: "hung-agent" },
  { sources: agent("master/ api/grpc/"), tests: "paused-master consul-set-back item-sets chaos" },
  {
    sources: agent("adapters/consul/"),
    tests:
      "damaged-log majority recover-consul hanging-consul external-consul default-bridge consul-set-back",
  },
  {
    sources: [
      ...agent("cli/recovery/ cli/terraform/ cli/backup/ lib/files/terraform-state.ts"),
      ...provider("resources/recovery/ resources/guard.ts resources/guarded-resources.ts"),
    ],
    tests: "lost-state lost-state-plain empty-state all-lost",
  },
  {
    sources: agent(
      "model/ contract/since.ts adapters/consul/store/ migrations/ runtime/migrating-store.ts",
    ),
    tests: "mixed-versions upgrade-shop upgrade-init all-lost",
  },
  {
    sources: [...agent("frameworks/services/ frameworks/kit/"), ...provider("resources/service/")],
    tests:
      "service-lifecycle bad-versions deploy-again moved-tag outside-services ports-and-limits",
  },
  {
    sources: [
      ...agent("frameworks/services/ master/kernel/pool/"),
      ...provider(
        "resources/plan/ resources/replacements/ resources/service/ resources/image/ resources/volume/",
      ),
      ...below("constructs", "moves.ts local-state.ts"),
      "test/e2e/edits/",
    ],
    tests: "edits",
  },
  {
    sources: [
      ...agent(
        "frameworks/services/ frameworks/jobs/ frameworks/images/ cli/recovery/ cli/terraform/",
      ),
      ...provider("resources/"),
      "test/e2e/bad-days/",
    ],
    tests: "bad-days",
  },
  {
    sources: agent("node/worker/ node/reconcile/ adapters/docker/"),
    tests: "service-lifecycle moved-tag item-sets job-output lab",
  },
  {
    sources: [
      ...agent("frameworks/images/ node/images/ adapters/docker/images/"),
      ...provider("resources/image/"),
    ],
    tests: "own-images",
  },
  { sources: provider("resources/image/"), tests: "image-files" },
  {
    sources: [...agent("frameworks/owners/"), ...provider("resources/owners/")],
    tests: "two-stacks",
  },
  {
    sources: [
      ...below("constructs", "scope"),
      ...agent("cli/scopes.ts"),
      ...provider("resources/service/scope-ports.ts"),
    ],
    tests: "stages",
  },
  {
    sources: [
      ...agent(
        "frameworks/domains/ frameworks/certificates/ node/routes/ adapters/haproxy/ wiring/parts/routes.ts",
      ),
      ...provider("resources/load-balancer/ resources/owners/ resources/service/domains.ts"),
      ...below("constructs", "scope domains.ts"),
      "test/e2e/many-apps/",
    ],
    tests: "many-apps",
  },
  {
    sources: agent("cli/power/ frameworks/maintenance/"),
    tests: "reboot-shop reboot-ssh reboot-update ceph-small",
  },
  {
    sources: [
      ...agent("frameworks/backups/ adapters/backups/ model/backup/ cli/backup/"),
      ...provider("resources/backup/"),
    ],
    tests: "cluster-backup",
  },
  {
    sources: agent(
      "node/links/ model/link- adapters/consul/catalog/instances.ts wiring/parts/links.ts",
    ),
    tests: "links forwarded-addresses",
  },
  {
    sources: agent(
      "node/links/ adapters/consul/names/ adapters/docker/network/ wiring/parts/names.ts",
    ),
    tests: "link-names",
  },
  {
    sources: agent(
      "node/links/ adapters/sockets/ adapters/docker/tasks/task-container.ts wiring/parts/links.ts",
    ),
    tests: "resets",
  },
  {
    sources: agent(
      "node/network/ node/links/ node/encryption/ frameworks/network/ adapters/docker/network/ adapters/wireguard/",
    ),
    tests: "network scopes",
  },
  {
    sources: agent(
      "node/self-test/ adapters/self-test/ wiring/parts/self-test.ts cli/doctor/ frameworks/services/reconcile/holds/broken-nodes.ts frameworks/services/requests/self-tests.ts",
    ),
    tests: "broken-hosts",
  },
  {
    sources: [...agent("compat/import/compose/"), ...provider("resources/job/run-on-deploy.ts")],
    tests: "compose-shop compose-programs",
  },
  {
    sources: [
      ...agent("compat/import/compose/ node/links/ node/volume-keeper/task-mounts.ts cli/volumes/"),
      "test/e2e/compose-behaves/",
    ],
    tests: "compose-behaves",
  },
  {
    sources: agent("node/history/ node/kit/ node/logs/ adapters/docker/tasks/"),
    tests: "yesterday",
  },
  { sources: agent("adapters/log/ adapters/docker/ node/worker/"), tests: "node-reports" },
  { sources: ["docs/start/tutorial.md", ...agent("cli/init/")], tests: "tutorial cloud" },
  {
    sources: [...agent("cli/init/"), ...system("postgres/database"), "test/e2e/real-apps/"],
    tests: "real-apps",
  },
  {
    sources: [
      ...agent("model/task/ node/worker/ node/firewall/ node/routes/ frameworks/services/"),
      ...provider("resources/node/defaults.ts resources/load-balancer/"),
      "test/e2e/no-flags/",
    ],
    tests: "no-flags",
  },
  {
    sources: [...agent("frameworks/what-if/ frameworks/volumes/"), "test/e2e/what-if/"],
    tests: "what-if",
  },
  {
    sources: [...provider("resources/survival/"), ...below("constructs", "survival.ts")],
    tests: "survival",
  },
  {
    sources: agent("node/shortage/ adapters/docker/tasks/ model/task/usual-limits.ts"),
    tests: "shortage",
  },
  {
    sources: [
      ...agent("client/ lib/websocket/ cli/forward/ api/http/forward- api/http/task-sockets.ts"),
      ...provider("client/"),
      "scripts/lab/cloud/",
    ],
    tests: "cloud",
  },
  {
    sources: [...agent("frameworks/jobs/ lib/calendar/ node/logs/"), ...provider("resources/job/")],
    tests: "jobs-simulation jobs-kills job-output chronos",
  },
  {
    sources: [
      ...agent(
        "frameworks/volumes/ node/volume-keeper/ adapters/volumes/ cli/volumes/ lib/archive/",
      ),
      ...provider("resources/volume/"),
    ],
    tests:
      "volumes volume-data standby standby-power restores drills refresh point-in-time model-seeds worst-days backup-scripts dead-server data-safety-current data-safety-old ceph data-safety-ceph",
  },
  {
    sources: [
      ...agent("master/kernel/pool/ frameworks/services/scale/"),
      "constructs/src/scale.ts",
    ],
    tests: "pool pool-reports pool-sources",
  },
  { sources: agent("frameworks/certificates/ adapters/acme/"), tests: "https" },
  {
    sources: [
      ...agent("frameworks/domains/ node/routes/ model/site.ts"),
      ...provider("resources/load-balancer/"),
    ],
    tests: "sites",
  },
  { sources: agent("compat/mesos/"), tests: "mesos-framework mesos-clients outside-services" },
  { sources: agent("compat/chronos/"), tests: "chronos mesos-clients" },
  { sources: agent("compat/import/ contract/text/ compat/marathon/"), tests: "marathon-import" },
  { sources: agent("compat/marathon/"), tests: "marathon-apps marathon-reports marathon-clients" },
  {
    sources: ["console/src/", ...agent("api/console/")],
    tests: "console console-views console-streams",
  },
  { sources: provider("plugin/"), tests: "toy-lifecycle toy-failures size interrupted" },
  {
    sources: provider("connection/ resources/node/ resources/cluster/"),
    tests: `boot-entry login-shells machine remote-engine shared-programs docker-node docker-tls-node
      lost-machine ssh-node ssh-systemd docker-nodes docker-interrupted through-engine named-node
      late-values interrupted all-voters upgrade-shop upgrade-init dead-server`,
  },
  {
    sources: provider("resources/load-balancer/"),
    tests: "load-balancer-streams bad-versions https upgrade-shop upgrade-init",
  },
  {
    sources: [
      ...agent(
        "node/firewall/ adapters/firewall/ adapters/docker/bridges.ts wiring/parts/firewall.ts",
      ),
      ...provider("resources/node/firewall.ts connection/install/firewall.ts"),
    ],
    tests: "firewall host-firewalls forwarded-addresses",
  },
  {
    sources: [
      ...agent("model/node/host-firewall.ts"),
      ...provider("resources/node/host-firewall.ts"),
    ],
    tests: "host-firewalls guest",
  },
  {
    sources: [
      ...agent("node/encryption/stages.ts"),
      ...provider(
        "resources/node/traffic/ resources/node/machine-needs.ts resources/node/closing-ports.ts resources/node/tunnel-trial.ts resources/node/defaults.ts resources/service/interruptions.ts",
      ),
    ],
    tests: "switch-on",
  },
  {
    sources: provider("connection/prepare/ resources/node/machine-needs.ts"),
    tests: "packages guest",
  },
  {
    sources: ["scripts/guest/", "test/e2e/guest/", ...provider("connection/keep-running/")],
    tests: "guest guest-encryption",
  },
  {
    sources: agent(
      "node/encryption/ adapters/wireguard/ model/node/wireguard.ts model/node/encryption.ts api/grpc/encryption-service.ts wiring/parts/encryption.ts",
    ),
    tests: "encryption guest-encryption cloud",
  },
  {
    sources: [...system("postgres"), ...below("constructs", "systems/app-database.ts")],
    tests:
      "postgres postgres-members postgres-databases postgres-drivers postgres-care postgres-versions data-safety-current point-in-time model-seeds worst-days refresh",
  },
  {
    sources: [
      ...agent("frameworks/volumes/ node/volume-keeper/ adapters/consul/process/"),
      "constructs/src/members/",
    ],
    tests:
      "cold-start-postgres-rabbitmq cold-start-hadoop cold-start-spark cold-start-storm cold-start-ceph",
  },
  { sources: [...system("valkey"), "scripts/images/valkey"], tests: "valkey valkey-members" },
  {
    sources: [
      ...system("mariadb"),
      ...below("constructs", "systems/app-database.ts systems/recipe-image.ts"),
      "scripts/images/mariadb",
    ],
    tests: "mariadb mariadb-programs",
  },
  { sources: system("rabbitmq"), tests: "rabbitmq rabbitmq-start" },
  {
    sources: [...system("ceph"), "scripts/images/ceph"],
    tests: "ceph ceph-care ceph-small ceph-programs data-safety-ceph",
  },
  {
    sources: [...system("garage"), "scripts/images/garage"],
    tests: "garage garage-members garage-refresh",
  },
  { sources: system("storm"), tests: "storm" },
  { sources: system("zookeeper"), tests: "zookeeper" },
  {
    sources: [...system("hadoop"), "scripts/images/hadoop"],
    tests: "hdfs hdfs-small yarn spark-hdfs",
  },
  {
    sources: ["examples/own-system/", "constructs/src/members/", "scripts/images/nats"],
    tests: "own-system",
  },
  {
    sources: system("spark"),
    tests: "spark spark-recovery spark-hdfs spark-unknown spark-upgrade",
  },
  {
    sources: below("constructs", "members/"),
    tests: "renamed-members renamed-hdfs renamed-yarn-spark renamed-storm renamed-ceph",
  },
  {
    sources: [...system("zookeeper/program"), ...system("rabbitmq/program")],
    tests: "renamed-members",
  },
  { sources: system("hadoop/hdfs/program"), tests: "renamed-hdfs" },
  { sources: system("ceph/program"), tests: "renamed-ceph" },
  { sources: system("storm"), tests: "renamed-storm storm-lost-code" },
  { sources: [...system("hadoop/yarn"), ...system("spark")], tests: "renamed-yarn-spark" },
  {
    sources: ["constructs/src/systems/", "examples/data-platform/", "scripts/images/"],
    tests: "data-platform",
  },
  {
    sources: ["scripts/release", "scripts/build.ts", "package.json", ...agent("cli/init/")],
    tests: "release own-project",
  },
  {
    sources: [
      ...agent("cli/init/"),
      ...provider("connection/supply/ connection/install/runtimes.ts resources/node/install/"),
      "constructs/src/bring-provider.ts",
      "test/e2e/any-laptop/",
    ],
    tests: "any-laptop",
  },
  { sources: ["scripts/demo/", "examples/hello/"], tests: "demo demo-kept" },
  { sources: ["scripts/test.ts", "scripts/test-run/"], tests: "interrupted-tests" },
  {
    sources: ["scripts/test-long.ts", "scripts/test-run/official-", "test/e2e/cold-start/"],
    tests: "official-switch",
  },
];

export const namesIn = ({ tests }: Subject): string[] => tests.split(/\s+/);

/** `related`: files of long tests that are among the changed files, or import one. */
export function testsAffectedBy(
  all: readonly LongTest[],
  changed: readonly string[],
  related: readonly string[],
): readonly LongTest[] {
  const sources = changed.filter((path) => !/\.test\.ts$|\.md$/.test(path));
  const names = subjects
    .filter((one) => sources.some((path) => one.sources.some((start) => path.startsWith(start))))
    .flatMap(namesIn);
  return all.filter(
    ({ name, args }) => names.includes(name) || args.some((word) => related.includes(word)),
  );
}

/**
 * Files that are not committed count as changed.
 * @throws Error if git does not know the revision
 */
export async function testsChangedSince(
  all: readonly LongTest[],
  revision: string,
): Promise<readonly LongTest[]> {
  const changed = [
    ...(await linesOf("git", "diff", "--name-only", "--no-renames", await commitOf(revision))),
    ...(await linesOf("git", "ls-files", "--others", "--exclude-standard")),
  ];
  // Nearly every test imports something of the product and of the scripts' basics.
  const support = changed.filter((path) => /^(\w+\/)?test\/|^scripts\/(lab|images)\//.test(path));
  const jest = join(repository, "node_modules/.bin/jest");
  const query = ["--selectProjects", "long", "--listTests", "--findRelatedTests", ...support];
  return testsAffectedBy(all, changed, support.length > 0 ? await linesOf(jest, ...query) : []);
}

async function linesOf(program: string, ...words: string[]): Promise<string[]> {
  return (await run(program, words, { cwd: repository })).split("\n").filter(Boolean);
}
