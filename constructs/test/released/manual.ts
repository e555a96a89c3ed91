/** The programs in the manual of 0.5.0, as scripts/record-manual.ts has recorded them. */
import { readFileSync } from "node:fs";
import { S3Backend, TerraformOutput, TerraformStack } from "cdktf";
import type { ManualProgram } from "./surroundings";

export const manual: Readonly<Record<string, ManualProgram>> = {
  "README.md 1": ({ app }, { Cluster, Host, Health }) => {
    const cluster = new Cluster(new TerraformStack(app, "hello"), "hello", { voters: 3 });
    // Three nodes on this machine. A server is Host.ssh("root@10.0.0.1").
    cluster.addNodes("node", [Host.local(), Host.local(), Host.local()]);
    const writePage = 'echo "hello from $COVEY_TASK_ID" | tee /www/index.html';
    cluster.addService("web", {
      image: "covey-demo-web:1", // or your own Dockerfile: Image.build("./app")
      command: ["sh", "-c", `${writePage} && exec httpd -f -h /www`],
      instances: Number(process.env["WEB_INSTANCES"] ?? 3),
      cpus: 0.1,
      memory: "32MiB",
      port: 80,
      health: Health.http("/"),
    });
  },
  "README.md 2": ({ app }, { Cluster, Host, Image, Health }) => {
    const stack = new TerraformStack(app, "shop");
    const cluster = new Cluster(stack, "shop", {
      voters: 3,
      mesh: "lan",
      firewall: true,
      encryption: true,
      network: true,
      prepare: true,
    });
    const hosts = ["10.0.0.1", "10.0.0.2", "10.0.0.3"].map((address) =>
      Host.ssh(`root@${address}`),
    );
    cluster.addNodes("node", hosts);
    const web = cluster.addService("web", {
      image: Image.build("./app"), // your Dockerfile; no registry is needed
      memory: "256MiB",
      instances: 3,
      port: 8000,
      health: Health.http("/"),
    });
    cluster.addLoadBalancer("front", {
      everywhere: true,
      address: "any",
      listeners: [{ port: 443, service: web }],
      https: { domains: ["shop.example.org"], email: "ops@example.org" },
      errorAlert: true,
    });
  },
  "docs/guides/autoscaling.md 1": ({ cluster }, { Load }) => {
    cluster.addService("shop", {
      image: "nginx:stable",
      port: 80,
      scale: { min: 2, max: 20, on: Load.cpu(0.7) },
    });
  },
  "docs/guides/autoscaling.md 2": ({ cluster }) => {
    cluster.addJob("etl", { image: "etl:1", yields: true, mayRepeat: true });
  },
  "docs/guides/backups.md 1": ({ cluster, stack }, { secretVariable }) => {
    const data = cluster.addVolume("carts", {
      size: "1GiB",
      backup: {
        repository: "/srv/backups", // create this folder on the nodes first
        password: secretVariable(stack, "backup_password"), // keep it outside the cluster
        every: "6h",
        keep: 28,
      },
    });
    cluster.addService("redis", {
      image: "redis:8",
      command: ["redis-server", "--appendonly", "yes"],
      port: 6379,
      volumes: [data.at("/data")],
    });
  },
  "docs/guides/ci.md 1": ({ cluster }) => {
    cluster.addLoadBalancer("front", {
      everywhere: true,
      address: "any",
      https: { email: "ops@example.org" },
      servesDomains: true,
    });
  },
  "docs/guides/diagnose.md 1": ({ cluster }) => {
    const shop = cluster.addService("shop", { image: "shop:7", instances: 2, port: 8000 });
    cluster.addLoadBalancer("edge", {
      listeners: [{ port: 8080, service: shop }],
      errorAlert: true,
    });
  },
  "docs/guides/diagnose.md 2": ({ stack }, { Cluster }) => {
    const cluster = new Cluster(stack, "prod", {
      voters: 3,
      logs: {
        driver: {
          name: "syslog",
          options: { "syslog-address": "udp://10.0.0.9:514", "syslog-format": "rfc5424micro" },
        },
      },
    });
    return [cluster];
  },
  "docs/guides/domains.md 1": ({ cluster }) => {
    cluster.addLoadBalancer("front", {
      everywhere: true,
      address: "any",
      https: {},
      servesDomains: true,
    });
    cluster.addService("blog", { image: "nginx:stable", port: 80, domains: ["blog.example.org"] });
  },
  "docs/guides/drills.md 1": ({ cluster, stack }, { secretVariable }) => {
    const data = cluster.addVolume("notes", {
      size: "1GiB",
      backup: {
        repository: "/srv/backups",
        password: secretVariable(stack, "backup_password"),
        drill: {
          every: "7d",
          command: ["sqlite3", "/data/notes.db", "select count(*) from notes"],
        },
      },
    });
    cluster.addService("notes", { image: "notes:3", port: 80, volumes: [data.at("/data")] });
  },
  "docs/guides/https.md 1": ({ cluster, stack }, { textVariable }) => {
    const shop = cluster.addService("shop", { image: "nginx:stable", port: 80 });
    cluster.addLoadBalancer("front", {
      address: "any", // also the nodes' public addresses
      listeners: [{ port: 443, service: shop }],
      https: { domains: [textVariable(stack, "domain")] }, // from TF_VAR_domain
    });
  },
  "docs/guides/https.md 2": ({ stack, cluster, listeners }, { secretVariable }) => {
    const certificate = readFileSync("fullchain.pem", "utf8");
    const key = secretVariable(stack, "key"); // from TF_VAR_key
    cluster.addLoadBalancer("front", {
      listeners,
      https: { certificates: [{ certificate, key }] },
    });
  },
  "docs/guides/images.md 1": ({ cluster }, { Image }) => {
    // app/Dockerfile builds your server, which listens on port 8080.
    cluster.addService("shop", {
      image: Image.build("./app"),
      memory: "256MiB",
      port: 8080,
    });
  },
  "docs/guides/import-data.md 1": ({ cluster }) => {
    cluster.addVolume("config", { size: "256MiB", fillFrom: "./config" });
  },
  "docs/guides/jobs.md 1": ({ cluster }, { Schedule }) => {
    cluster.addJob("report", {
      image: "busybox:stable",
      command: ["printenv", "COVEY_RUN_TIME"],
      schedule: Schedule.daily("02:00", "Europe/Berlin"),
      retries: 2,
      timeout: "3h",
    });
  },
  "docs/guides/jobs.md 2": ({ cluster }, { Schedule }) => {
    const ingest = cluster.addJob("ingest", {
      image: "etl:4",
      schedule: Schedule.cron("0 2 * * 1-5", "Europe/Berlin"),
    });
    const clean = cluster.addJob("clean", { image: "etl:4", command: ["clean"], after: [ingest] });
    cluster.addJob("report", { image: "report:9", after: [ingest, clean] });
  },
  "docs/guides/jobs.md 3": ({ cluster, db }) => {
    const shop = { cpus: 0.5, memory: "512MiB" };
    const seed = cluster.addJob("seed", {
      ...shop,
      image: "seed:1",
      runOnDeploy: true,
      dependsOn: [db],
    });
    cluster.addService("shop", { ...shop, image: "shop:7", dependsOn: [seed] });
  },
  "docs/guides/links.md 1": ({ cluster }) => {
    const cache = cluster.addService("cache", { image: "redis:8", port: 6379 });
    cluster.addJob("ping", {
      image: "redis:8",
      command: ["redis-cli", "-h", "cache", "ping"],
      links: { cache },
    });
  },
  "docs/guides/links.md 2": ({ cluster }) => {
    const db = cluster.addPostgres("db");
    cluster.addService("shop", {
      image: "shop:7",
      uses: { DATABASE_URL: db.addDatabase("shop"), REDIS_URL: cluster.addValkey("queue") },
    });
  },
  "docs/guides/load-balancing.md 1": ({ cluster }) => {
    const shop = cluster.addService("shop", { image: "nginx:stable", instances: 2, port: 80 });
    const api = cluster.addService("api", { image: "traefik/whoami", instances: 2, port: 80 });
    cluster.addLoadBalancer("front", {
      listeners: [{ port: 80, service: shop, rules: [{ path: "/api", service: api }] }],
    });
  },
  "docs/guides/load-balancing.md 2": ({ cluster, image }) => {
    const web = cluster.addService("web", { image, port: 80 });
    const orders = cluster.addService("orders", { image, port: 80 });
    cluster.addLoadBalancer("front", {
      https: { domains: ["shop.example.org"] },
      listeners: [
        {
          port: 443,
          service: web,
          rules: [{ path: "/shop.Orders", service: orders, http2: true }],
        },
      ],
    });
  },
  "docs/guides/load-balancing.md 3": ({ cluster, image, password }) => {
    const shop = cluster.addService("shop", { image, port: 80 });
    cluster.addLoadBalancer("front", {
      https: { domains: ["shop.example.org"] },
      listeners: [
        {
          port: 443,
          service: shop,
          gzip: true,
          rateLimit: { requests: 100 },
          rules: [
            { path: "/admin", service: shop, allow: ["10.0.0.0/8"], users: { ops: password } },
            { path: "/login", service: shop, rateLimit: { requests: 5, per: "1m" } },
          ],
        },
      ],
    });
  },
  "docs/guides/load-balancing.md 4": ({ cluster, image, cloudflare }) => {
    const shop = cluster.addService("shop", { image, port: 80 });
    cluster.addLoadBalancer("front", {
      https: { domains: ["shop.example.org"] },
      listeners: [
        { port: 443, service: shop, trustProxy: { from: cloudflare, header: "cf-connecting-ip" } },
      ],
    });
  },
  "docs/guides/network.md 1": ({ cluster }) => {
    // The cluster has the props `encryption: true` and `network: { isolation: "enforce" }`.
    const api = cluster.addService("api", { image: "api:1", port: 8080 });
    cluster.addService("shop", { image: "shop:1", links: { api } }); // reaches every port of api
    cluster.addService("blog", { image: "blog:1" }); // reaches neither
  },
  "docs/guides/renaming.md 1": ({ cluster }) => {
    // Was: cluster.addPostgres("db");
    cluster.addPostgres("orders", { renamedFrom: "db" });
  },
  "docs/guides/renaming.md 2": ({ site }, { Cluster }) => {
    const cluster = new Cluster(site, "shop", { voters: 3, movedFrom: "shop" });
    return [cluster];
  },
  "docs/guides/restores.md 1": ({ cluster }) => {
    const data = cluster.addVolume("notes", {
      size: "1GiB",
      snapshots: { every: "1h", keep: 3 }, // without this, the last five manual ones are kept
    });
    cluster.addService("wiki", { image: "nginx:stable", port: 80, volumes: [data.at("/data")] });
  },
  "docs/guides/restores.md 2": ({ cluster, size }) => {
    const data = cluster.addVolume("orders", { size, renamedFrom: "data" }); // was addVolume("data", { size })
    return [data];
  },
  "docs/guides/rolling-updates.md 1": ({ cluster }, { Health }) => {
    cluster.addService("shop", {
      image: "nginx:1.27", // deploy, change it to nginx:1.28, and deploy again
      instances: 4,
      port: 80,
      health: Health.http("/"),
      update: { atOnce: 2, pause: "5s", canary: 1, watch: "30s" },
    });
  },
  "docs/guides/rolling-updates.md 2": ({ cluster }, { Image }) => {
    const shop = { image: Image.build("./app"), memory: "512MiB" };
    const migrate = cluster.addJob("migrate", { ...shop, command: ["./migrate"] });
    cluster.addService("web", { ...shop, port: 8000, beforeUpdate: migrate });
    cluster.addService("worker", { ...shop, command: ["./work"], beforeUpdate: migrate });
  },
  "docs/guides/secret-stores.md 1": ({ cluster, stack }, { Image, secretVariable }) => {
    cluster.addService("billing", {
      image: Image.build("./app"),
      memory: "256MiB",
      secretEnv: { STRIPE_KEY: secretVariable(stack, "stripe_key") },
    });
  },
  "docs/guides/service-discovery.md 1": ({ cluster }) => {
    cluster.addService("shop", { image: "nginx:stable", instances: 2, port: 80 });
    cluster.addJob("lookup", {
      image: "debian:stable-slim",
      command: ["getent", "hosts", "shop.service.consul"],
    });
  },
  "docs/guides/services.md 1": ({ cluster }, { Health }) => {
    cluster.addService("shop", {
      image: "nginx:stable",
      instances: 3,
      cpus: 0.1,
      memory: "128MiB",
      port: 80,
      health: Health.http("/"),
    });
  },
  "docs/guides/stacks.md 1": ({ cluster }, { Image }) => {
    const image = Image.build("./app", { name: "app-staging" }); // the default is the folder's name
    cluster.addService("web-staging", { image, memory: "256MiB", port: 8080 });
  },
  "docs/guides/stages.md 1": ({ cluster }, { Image }) => {
    cluster.addLoadBalancer("front", {
      everywhere: true,
      address: "any",
      https: {},
      servesDomains: true,
    });
    const db = cluster.addPostgres("db");
    for (const name of ["prod", "staging"]) {
      const stage = cluster.scope(name);
      const uses = { DATABASE_URL: db.addDatabase(name), REDIS_URL: stage.addValkey("queue") };
      const shop = { image: Image.build("./app"), memory: "512MiB", uses };
      const migrate = stage.addJob("migrate", { ...shop, command: ["./migrate"] });
      const domains = [`${name}.example.org`];
      stage.addService("web", {
        ...shop,
        port: 8000,
        instances: 2,
        domains,
        beforeUpdate: migrate,
      });
      stage.addService("worker", { ...shop, command: ["./work"], beforeUpdate: migrate });
    }
  },
  "docs/guides/stages.md 2": ({ stage }) => {
    stage.addService("proxy", {
      image: "nginx:stable",
      links: {
        web: "web", // staging-web
        mail: "/mail", // the service mail, outside the scopes
        live: "/prod-web", // a service of another scope
      },
    });
  },
  "docs/guides/stages.md 3": (
    { stack },
    { ExistingCluster, secretVariable, textVariable, Image },
  ) => {
    const acme = new ExistingCluster(stack, "acme", { seed: secretVariable(stack, "seed") });
    const preview = acme.scope(`pr-${textVariable(stack, "branch")}`);
    const db = preview.addPostgres("db", { members: 1, onDestroy: "delete" });
    preview.addService("web", {
      image: Image.build("./app"),
      memory: "512MiB",
      port: 8000,
      uses: { DATABASE_URL: db.addDatabase("shop") },
    });
  },
  "docs/guides/tasks.md 1": ({ cluster }) => {
    cluster.addService("hello", {
      image: "nginx:stable",
      port: 80,
      memory: "128MiB",
      memoryLimit: "1GiB",
      files: { "/usr/share/nginx/html/index.html": "Hello from Covey\n" },
    });
  },
  "docs/guides/tasks.md 2": ({ cluster, image }) => {
    cluster.addService("shop", {
      image,
      container: { volumes: [{ source: "orders-db", target: "/var/lib/postgresql/data" }] },
    });
  },
  "docs/guides/tasks.md 3": ({ cluster, machine }, { File }) => {
    cluster.addService("shop", {
      image: "shop:1",
      files: {
        "/etc/shop.toml": File.from("./shop.toml"),
        "/opt/hooks": File.from("./hooks"), // each file in the folder and below
        "/etc/upstream.conf": `server ${machine.ipv4Address};\n`,
        "/usr/local/bin/ready": File.text("#!/bin/sh\ntest -f /tmp/ready\n", { mode: "755" }),
      },
    });
  },
  "docs/guides/tasks.md 4": ({ cluster, db }) => {
    cluster.addService("web", { image: "shop:1", secretEnv: { PGPASSWORD: db.password } });
  },
  "docs/guides/tasks.md 5": ({ cluster, image }) => {
    cluster.addService("shop", {
      image,
      artifacts: [
        { url: "https://example.com/site.tar.gz", sha256: "...", path: "/srv/site", extract: true },
      ],
    });
  },
  "docs/guides/tasks.md 6": ({ cluster, host }) => {
    const node = cluster.addNode("a", host, { resources: { sets: { licences: ["a", "b"] } } });
    node.reserve("eng", { sets: { licences: ["b"] } });
  },
  "docs/guides/testing.md 1": ({ cluster }, { Image, Health }) => {
    cluster.addService("shop", {
      image: Image.build("./app"),
      instances: 2,
      memory: "256MiB",
      port: 8080,
      health: Health.tcp(),
      env: { MODE: "live" },
    });
  },
  "docs/guides/volumes.md 1": ({ cluster, stack }, { secretVariable }) => {
    const data = cluster.addVolume("orders-db", { size: "20GiB" });
    cluster.addService("db", {
      image: "postgres:17",
      memory: "1GiB",
      port: 5432,
      env: { POSTGRES_PASSWORD_FILE: "/run/secrets/password" },
      secrets: { password: secretVariable(stack, "db_password") }, // from TF_VAR_db_password
      volumes: [data.at("/var/lib/postgresql/data")],
    });
  },
  "docs/operations/access-control.md 1": ({ app }, { ExistingCluster, Image }) => {
    const shop = new ExistingCluster(new TerraformStack(app, "web"), "shop");
    shop.addService("web", { image: Image.build("./app"), memory: "256MiB", port: 8080 });
  },
  "docs/operations/alerts.md 1": ({ stack }, { Cluster, secretVariable }) => {
    const cluster = new Cluster(stack, "shop", {
      voters: 3,
      notify: {
        receivers: [secretVariable(stack, "slack_url")],
        heartbeat: secretVariable(stack, "heartbeat_url"),
      },
    });
    return [cluster];
  },
  "docs/operations/cluster-backup.md 1": ({ stack, password, id, key }, { Cluster }) => {
    const cluster = new Cluster(stack, "prod", {
      voters: 3,
      backup: {
        repository: "s3:s3.example.org/backups/prod", // or sftp:USER@HOST:PATH
        password, // keep it outside the cluster
        credentials: { AWS_ACCESS_KEY_ID: id, AWS_SECRET_ACCESS_KEY: key },
        every: "6h",
      },
    });
    return [cluster];
  },
  "docs/operations/cluster.md 1": ({ stack }, { Cluster }) => {
    const cluster = new Cluster(stack, "prod", { voters: 3, mesh: "lan" });
    return [cluster];
  },
  "docs/operations/encryption.md 1": ({ stack }, { Cluster }) => {
    const cluster = new Cluster(stack, "prod", { voters: 3, encryption: true, prepare: true });
    return [cluster];
  },
  "docs/operations/firewall.md 1": ({ stack }, { Cluster }) => {
    const cluster = new Cluster(stack, "prod", { voters: 3, firewall: { allow: ["10.1.0.0/16"] } });

    cluster.addService("game", {
      image: "registry.example.org/game:1",
      ports: [
        { name: "play", port: 7777, hostPort: 31777, protocol: "udp", public: true },
        { name: "admin", port: 8080 },
      ],
    });
  },
  "docs/operations/nodes.md 1": ({ cluster }, { Host }) => {
    cluster.addNode(
      "a",
      Host.ssh("root@10.0.0.11", { privateKeyFile: "/home/ops/.ssh/id_ed25519" }),
    );
  },
  "docs/operations/nodes.md 2": ({ cluster }, { Host }) => {
    cluster.addNode(
      "n1",
      Host.docker(undefined, { cpus: 1, memory: "1GiB", images: ["my-app:1"] }),
    );
  },
  "docs/operations/prepare.md 1": ({ stack }, { Cluster, Host }) => {
    const cluster = new Cluster(stack, "prod", { voters: 1, encryption: true, prepare: true });
    cluster.addNode("a", Host.ssh("ubuntu@10.0.0.1", { sudo: true }));
    cluster.addNode("b", Host.ssh("root@10.0.0.2"), { prepare: false }); // you look after this one
  },
  "docs/operations/secret-rotation.md 1": ({ stack }, { Cluster }) => {
    const cluster = new Cluster(stack, "prod", { voters: 3, secretsVersion: 2 });
    return [cluster];
  },
  "docs/operations/ssh.md 1": (_, { Host }) => {
    Host.ssh("ubuntu@203.0.113.1", { address: "10.0.0.11", sudo: true });
    Host.ssh("ubuntu@10.0.0.12", { sudo: true, jump: "ops@bastion.example.com" });
  },
  "docs/reference/frameworks.md 1": ({ cluster, stack }) => {
    cluster.addRole("eng", {
      weight: 2,
      guarantee: { cpus: 4, memory: "4GiB" },
      limit: { cpus: 16 },
    });
    const spark = cluster.addFramework("spark", {
      roles: ["eng/spark"],
      share: { limit: { cpus: 16 } },
    });
    new TerraformOutput(stack, "token", { value: spark.token, sensitive: true });
  },
  "docs/reference/requests.md 1": ({ cluster }) => {
    cluster.addLoadBalancer("front", {
      servesDomains: true,
      errorAlert: { percent: 0.5, minErrors: 50 },
    });
  },
  "docs/start/constructs.md 1": ({ app }, { Cluster, Host, Health, Constraint }) => {
    const stack = new TerraformStack(app, "shop");
    const cluster = new Cluster(stack, "shop", { voters: 3 });

    cluster.addNodes("a", [Host.local(), Host.local()], { attributes: { rack: "r1" } });
    cluster.addNode("b-1", Host.local(), { attributes: { rack: "r2" } });
    cluster.addService("web", {
      image: "nginx:stable",
      instances: 3,
      memory: "128MiB",
      port: 80,
      health: Health.http("/"),
      constraints: [Constraint.unique("node"), Constraint.groupBy("rack", 2)],
    });
  },
  "docs/start/constructs.md 2": ({ cluster }, { Host }) => {
    cluster.addNodes("node", {
      1: Host.ssh("root@10.0.0.1"),
      2: Host.ssh("root@10.0.0.2"),
      4: Host.ssh("root@10.0.0.4"),
    });
  },
  "docs/start/constructs.md 4": (_, { Health, literal }) => {
    Health.command(["sh", "-c", literal("curl -w %{http_code} localhost/${NAME}")]);
  },
  "docs/start/own-project.md 1": (_, { Host }) => {
    Host.ssh("ubuntu@203.0.113.1", { address: "172.31.16.9", sudo: true });
  },
  "docs/start/own-project.md 2": ({ stack }) => {
    new S3Backend(stack, {
      bucket: "shop-state",
      key: "shop.tfstate",
      region: "eu-central-1",
      encrypt: true,
    });
  },
  "docs/systems/ceph.md 1": ({ cluster }) => {
    const ceph = cluster.addCeph("store");
    const site = cluster.addVolume("site", { storage: ceph, size: "5GiB" });
    cluster.addService("web", {
      image: "nginx:stable",
      port: 80,
      volumes: [site.at("/usr/share/nginx/html")],
    });
  },
  "docs/systems/ceph.md 2": ({ cluster }) => {
    cluster.addCeph("store", {
      disks: {
        n1: ["/dev/disk/by-id/wwn-0x5000c500a1b2c3d4"],
        n2: ["/dev/disk/by-id/wwn-0x5000c500e5f60718", "/dev/disk/by-id/wwn-0x5000c500293a4b5c"],
        n3: ["/dev/disk/by-id/nvme-eui.0025388b91c2d3e4"],
      },
    });
  },
  "docs/systems/ceph.md 3": ({ ceph, cluster, password, image }) => {
    const bucket = ceph.addBucket("backups");
    cluster.addVolume("orders", {
      size: "20GiB",
      backup: { ...bucket.repository("orders"), password },
    });
    cluster.addService("app", { image, env: bucket.clientEnv(), secrets: bucket.clientSecrets() });
  },
  "docs/systems/ceph.md 4": ({ cluster, key }) => {
    const ceph = cluster.addExternalCeph("store", {
      monitors: ["10.0.0.1", "10.0.0.2", "10.0.0.3"],
      user: "covey",
      key,
    });
    return [ceph];
  },
  "docs/systems/hdfs.md 1": ({ cluster }) => {
    const zk = cluster.addZooKeeper("zk");
    const hdfs = cluster.addHdfs("data", { zookeeper: zk });
    cluster.addJob("look", {
      image: hdfs.image,
      memory: "384MiB",
      cpus: 1,
      env: hdfs.clientEnv(),
      files: hdfs.clientFiles(),
      command: ["hdfs", "dfs", "-ls", "/"],
    });
  },
  "docs/systems/hdfs.md 2": ({ cluster, password }) => {
    const repository = "s3:s3.example.org/backups";
    cluster.addHdfs("data", { backup: { repository, password, every: "1h" } });
  },
  "docs/systems/hdfs.md 3": ({ cluster, hdfs, password }) => {
    cluster.addLoadBalancer("front", {
      listeners: [{ port: 8080, service: hdfs.webPage, users: { ops: password } }],
    });
  },
  "docs/systems/postgres-recovery.md 1": ({ backupPassword, id, key, cluster }) => {
    const repository = {
      repository: "s3:s3.example.org/backups/orders",
      password: backupPassword, // keep it outside the cluster
      credentials: { AWS_ACCESS_KEY_ID: id, AWS_SECRET_ACCESS_KEY: key },
    };
    const orders = cluster.addPostgres("orders", {
      size: "50GiB",
      pointInTime: true,
      backup: {
        ...repository,
        every: "6h",
        drill: { every: "7d", database: "shop", query: "select count(*) from invoices" },
      },
    });
    orders.addDatabase("shop");
  },
  "docs/systems/postgres-recovery.md 2": ({ cluster, repository }) => {
    cluster.addPostgres("rescue", {
      members: 1,
      port: 5433, // orders has 5432
      size: "50GiB", // the backup and the archives must fit
      restoreFrom: { ...repository, volume: "orders", time: "2027-01-05T14:03:00Z" },
    });
  },
  "docs/systems/postgres-recovery.md 3": ({ cluster, repository }) => {
    cluster.addPostgres("events", {
      size: "50GiB",
      backup: repository,
      pointInTime: { archive: "15GiB" },
    });
  },
  "docs/systems/postgres.md 1": ({ backupPassword, id, key, cluster }) => {
    const repository = {
      repository: "s3:s3.example.org/backups/orders",
      password: backupPassword, // keep it outside the cluster
      credentials: { AWS_ACCESS_KEY_ID: id, AWS_SECRET_ACCESS_KEY: key },
    };
    const orders = cluster.addPostgres("orders", {
      size: "50GiB",
      parameters: { max_connections: "200" },
      backup: { ...repository, every: "6h" },
    });
    const shop = orders.addDatabase("shop", { extensions: ["pg_trgm"] });
    cluster.addService("shop", { image: "shop:7", uses: { DATABASE_URL: shop } });
  },
  "docs/systems/postgres.md 2": ({ cluster }) => {
    cluster.addPostgres("billing", { minorVersion: "18.7" });
  },
  "docs/systems/postgres.md 3": ({ orders }) => {
    orders.addDatabase("synapse", { locale: "C" });
  },
  "docs/systems/postgres.md 4": ({ cluster, repository }) => {
    cluster.addPostgres("rescue", {
      members: 1,
      port: 5433, // orders has 5432
      size: "50GiB", // the whole backup must fit
      restoreFrom: { ...repository, volume: "orders", backup: "ID" },
    });
  },
  "docs/systems/rabbitmq.md 1": ({ cluster }) => {
    const bus = cluster.addRabbitMQ("bus", { members: 3 });
    return [bus];
  },
  "docs/systems/rabbitmq.md 2": ({ cluster, bus }) => {
    cluster.addService("shop", {
      image: "shop:7",
      env: bus.clientEnv(),
      secrets: bus.clientSecrets(),
    });
  },
  "docs/systems/rabbitmq.md 3": ({ cluster }) => {
    cluster.addRabbitMQ("bus", {
      members: 3,
      settings: { consumer_timeout: 3_600_000 }, // lines of rabbitmq.conf
      plugins: ["rabbitmq_shovel"],
    });
  },
  "docs/systems/rabbitmq.md 4": ({ cluster, bus }) => {
    cluster.addLoadBalancer("front", { listeners: [{ port: 8080, service: bus.management }] });
  },
  "docs/systems/spark.md 1": ({ cluster }) => {
    const zk = cluster.addZooKeeper("zk", { members: 3 });
    const spark = cluster.addSpark("spark", { workers: "everywhere", zookeeper: zk });
    cluster.addJob(
      "pi",
      spark.submit({ application: "local:///opt/spark/examples/src/main/python/pi.py" }),
    );
  },
  "docs/systems/spark.md 2": ({ cluster, spark }, { Schedule }) => {
    cluster.addJob(
      "count",
      spark.submit({
        application: "local:///opt/jobs/count.py",
        args: ["--full"],
        image: "jobs:4",
        cores: 8,
        conf: { "spark.sql.shuffle.partitions": "16" },
        schedule: Schedule.cron("0 3 * * *", "Asia/Shanghai"),
        retries: 2,
      }),
    );
  },
  "docs/systems/spark.md 3": ({ cluster, zk }) => {
    const hdfs = cluster.addHdfs("data", { zookeeper: zk });
    const spark = cluster.addSpark("spark", { zookeeper: zk, storage: hdfs });
    cluster.addJob(
      "count",
      spark.submit({ application: "hdfs:///apps/count.jar", args: ["/logs/2026", "counts"] }),
    );
  },
  "docs/systems/spark.md 4": ({ cluster, spark, stack }) => {
    cluster.addLoadBalancer("front", { listeners: [{ port: 80, service: spark.webPage }] });
    new TerraformOutput(stack, "spark-password", { value: spark.webPassword, sensitive: true });
  },
  "docs/systems/storm.md 1": ({ cluster }) => {
    const zk = cluster.addZooKeeper("zk");
    const storm = cluster.addStorm("storm", { zookeeper: zk, supervisors: 3 });
    storm.addTopology("clicks", {
      jar: { url: "https://example.com/clicks-1.4.jar", sha256: "..." },
      mainClass: "org.example.Clicks",
      workers: 3,
    });
  },
  "docs/systems/storm.md 2": ({ cluster, zk, stack }) => {
    const storm = cluster.addStorm("storm", { zookeeper: zk, ui: true });
    cluster.addLoadBalancer("front", { listeners: [{ port: 80, service: storm.webPage }] });
    new TerraformOutput(stack, "storm-password", { value: storm.webPassword, sensitive: true });
  },
  "docs/systems/valkey.md 1": ({ cluster }) => {
    const queue = cluster.addValkey("queue", { memory: "1GiB" });
    cluster.addService("worker", { image: "shop:7", uses: { REDIS_URL: queue } });
  },
  "docs/systems/valkey.md 2": ({ cluster }) => {
    cluster.addValkey("cache", {
      settings: { "maxmemory-policy": "allkeys-lru", appendfsync: "everysec" },
    });
  },
  "docs/systems/yarn.md 1": ({ cluster }) => {
    const zk = cluster.addZooKeeper("zk");
    const hdfs = cluster.addHdfs("data", { zookeeper: zk });
    const yarn = cluster.addYarn("yarn", { storage: hdfs });
    cluster.addJob(
      "pi",
      yarn.submit({
        jar: "/opt/hadoop/share/hadoop/mapreduce/hadoop-mapreduce-examples-3.4.3.jar",
        args: ["pi", "4", "1000"],
      }),
    );
  },
  "docs/systems/yarn.md 2": ({ cluster, yarn }) => {
    cluster.addJob(
      "sessions",
      yarn.submit({
        jar: "hdfs:///jobs/sessions-4.jar",
        mainClass: "org.example.Sessions",
        args: ["/clicks", "/user/app/sessions"],
        output: "/user/app/sessions",
        settings: { "mapreduce.job.reduces": "8" },
        retries: 2,
      }),
    );
  },
  "docs/systems/yarn.md 3": ({ cluster, yarn }, { File }) => {
    cluster.addJob(
      "lengths",
      yarn.submit({
        mapper: "lengths.sh",
        reducer: "awk -f sum.awk",
        files: { "lengths.sh": File.from("./lengths.sh"), "sum.awk": File.from("./sum.awk") },
        input: "/books",
        output: "/user/app/lengths",
      }),
    );
  },
  "docs/systems/yarn.md 4": ({ cluster, yarn, password }) => {
    cluster.addLoadBalancer("front", {
      listeners: [{ port: 80, service: yarn.webPage, users: { admin: password } }],
    });
  },
  "docs/systems/zookeeper.md 1": ({ cluster }) => {
    const zk = cluster.addZooKeeper("zk", { members: 3 });
    cluster.addJob("look", {
      image: "zookeeper:3.9.6-jre-17",
      memory: "256MiB",
      cpus: 1,
      env: zk.clientEnv(),
      secrets: zk.clientSecrets(),
      command: ["sh", "-c", 'zkCli.sh -server "$ZOOKEEPER_CONNECT" ls /'],
    });
  },
  "docs/systems/zookeeper.md 2": ({ cluster, zk, password }) => {
    cluster.addLoadBalancer("front", {
      listeners: [{ port: 8080, service: zk.webPage, users: { ops: password } }],
    });
  },
};
