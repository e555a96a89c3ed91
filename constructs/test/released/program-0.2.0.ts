import type { TerraformStack } from "cdktf";
import type * as Covey from "../../src/index";

type Constructs = typeof Covey;

const image = "registry.example.org/shop:1";
const repository = {
  repository: "s3:s3.example.org/backups",
  password: "secret",
  credentials: { AWS_ACCESS_KEY_ID: "id" },
};

/** The constructs and options that version 0.2.0 added. It is never changed; what a later version adds does not belong here. */
export function declareSince020(stack: TerraformStack, covey: Constructs): void {
  const { Cluster, Host } = covey;
  const cluster = new Cluster(stack, "shop", { voters: 3, mesh: "lan" });
  const hosts = [1, 2, 3, 4].map((end) =>
    Host.ssh(`root@10.0.0.${end}`, { hostKey: "SHA256:abc" }),
  );
  cluster.addNodes("node", hosts);
  declareWork(cluster, covey);
  declareVolumes(cluster, covey);
  declareBalancers(cluster);
  declareSystems(cluster, covey);
}

function declareWork(cluster: Covey.Cluster, covey: Constructs): void {
  const { Duration, Health, Schedule } = covey;
  const migrate = cluster.addJob("migrate", { image });
  const nightly = cluster.addJob("nightly", {
    image,
    schedule: Schedule.daily("02:00", "Europe/Berlin"),
    retries: 3,
    retryDelay: Duration.seconds(2),
    timeout: Duration.hours(1),
    overlap: "queue",
    missed: "all",
    missedWithin: Duration.days(1),
    mayRepeat: true,
    parallel: 4,
    keep: { runs: 5, outputKiB: 64 },
    notify: { url: "https://hooks.example.org/covey", lateAfter: Duration.minutes(30) },
  });
  cluster.addJob("sweep", { image, after: [nightly, "migrate"], everywhere: true });
  cluster.addJob("weekly", { image, schedule: Schedule.cron("30 4 * * 1", "Asia/Shanghai") });
  cluster.addJob("often", { image, schedule: Schedule.every(Duration.minutes(90)) });
  cluster.addJob("monthly", { image, schedule: Schedule.repeat("R/2026-01-01T02:00:00Z/P1M") });
  cluster.addService("web", {
    image,
    port: 80,
    labels: { team: "shop" },
    secrets: { token: "secret" },
    secretAccess: { owner: "www-data", mode: "400" },
    health: Health.http("/", { headers: { host: "shop.example.org" } }),
    dnsNames: { leader: Health.http("/leads") },
    consulToken: true,
    revision: "4f2a",
    beforeUpdate: migrate,
    rollback: false,
    rebalance: false,
    update: { atOnce: 2, pauseMs: 500, canary: 1, watchMs: 9000, promote: "manual" },
  });
  cluster.addService("daemon", { image, everywhere: true, network: "host", sharedPorts: [9100] });
}

function declareVolumes(cluster: Covey.Cluster, covey: Constructs): void {
  const { Constraint, Duration, Size } = covey;
  const size = Size.gibibytes(1);
  const plain = cluster.addVolume("plain", { size });
  const files = cluster.addVolume("files", {
    size,
    form: "image",
    access: "shared",
    constraints: [Constraint.like("rack", "r1")],
    snapshots: { every: "6h", keep: 4 },
    backup: {
      ...repository,
      every: "1d",
      keep: 7,
      before: ["dump"],
      after: ["tidy"],
      memory: Size.mebibytes(256),
      notify: { url: "https://hooks.example.org/covey" },
    },
    restoreFrom: { ...repository, image: "restic:1", volume: "old-files", backup: "0123abcd" },
    onNodeGone: "restore",
    onDestroy: "delete",
    deleteAfter: Duration.hours(2),
  });
  cluster.addVolume("adopted", { size, form: "directory", adopt: "cache" });
  cluster.addVolume("copies", { size, form: "btrfs", members: 3, replaceAfter: "30m" });
  cluster.addService("store", {
    image,
    volumes: [plain.at("/a"), files.at("/b", { readOnly: true })],
  });
  cluster.addJob("index", { image, volumes: [plain.at("/a", { snapshot: true })] });
}

function declareBalancers(cluster: Covey.Cluster): void {
  const guards = { allow: ["10.0.0.0/8"], users: { ops: "secret" }, rateLimit: { requests: 10 } };
  cluster.addLoadBalancer("front", {
    listeners: [
      {
        port: 443,
        service: "web",
        gzip: true,
        rules: [{ path: "/admin", service: "web", ...guards }],
      },
      { port: 7000, mode: "tcp", service: "web", acceptProxy: ["10.0.0.0/8"], sendProxy: "v2" },
    ],
    https: {
      domains: ["shop.example.org"],
      email: "ops@example.org",
      directory: "https://acme.example.org/directory",
    },
  });
}

function declareSystems(cluster: Covey.Cluster, { Duration, Schedule, Size }: Constructs): void {
  const db = cluster.addPostgres("db");
  const bus = cluster.addRabbitMQ("bus");
  const zookeeper = cluster.addZooKeeper("zk");
  const spark = cluster.addSpark("spark", { zookeeper });
  const clients = [db, bus, zookeeper];
  cluster.addService("client", {
    image,
    env: Object.fromEntries(clients.flatMap((one) => Object.entries(one.clientEnv()))),
    secrets: Object.fromEntries(clients.flatMap((one) => Object.entries(one.clientSecrets()))),
  });
  cluster.addJob(
    "report",
    spark.submit({ application: "/report.py", schedule: Schedule.daily("03:00") }),
  );
  const own = { members: 1, image, cpus: 2, memory: Size.gibibytes(2), size: Size.gibibytes(5) };
  cluster.addPostgres("own-db", {
    ...own,
    port: 5433,
    password: "secret",
    parameters: { shared_buffers: "512MB" },
    backup: repository,
    replaceAfter: Duration.minutes(5),
  });
  cluster.addRabbitMQ("own-bus", {
    ...own,
    port: 5673,
    epmdPort: 4370,
    plugins: ["rabbitmq_shovel"],
  });
  const ports = { port: 2182, quorumPort: 2889, electionPort: 3889 };
  cluster.addZooKeeper("own-zk", { ...own, ...ports, settings: { maxClientCnxns: "100" } });
  cluster.addSpark("own-spark", { image, workers: "everywhere", port: 7078, webPort: 8081 });
}
