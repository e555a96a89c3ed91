import { chownSync, mkdirSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Cluster, Host } from "@covey/constructs";
import { App, TerraformStack } from "cdktf";
import { Size } from "../../constructs/src/size";
import { settingsFile } from "../../constructs/src/systems/mariadb/settings";
import { type Outcome, TerraformProject } from "../../test/e2e/terraform-project";
import { attempt, run } from "../command";
import { type Covey, coveyCli } from "../covey";
import { ensureMariaDbImage } from "../images/mariadb-image";
import { ensureSysbenchImage } from "../images/sysbench-image";
import { waitFor, waitToPass } from "../wait";
import type { Figure } from "./figure";
import { withScratch } from "./scratch";

const net = "127.89.108";
/** The default of `addMariaDb`. */
const memory = Size.mebibytes(512);
const password = "a password";
/** Longer than the standby copy's usual interval, so that each run has an update. */
const seconds = 35;
const tables = "--tables=2 --table-size=50000 --threads=8";
const patience = { deadlineMs: 240_000, everyMs: 1000 };

interface Sample {
  readonly rate: number;
  readonly longestMs: number;
}

/** Two nodes of this machine run MariaDB on defaults. The peer has the same image and options, on a plain folder. */
export async function runMariaDbBench(rounds: number): Promise<Figure[]> {
  const image = await ensureMariaDbImage(console.error);
  const client = await ensureSysbenchImage(console.error);
  return withScratch(async (signal) => {
    const project = new TerraformProject();
    const covey = coveyCli({ env: { COVEY_CONFIG: join(tmpdir(), "n1/agent.json") } });
    const byHand = `covey-bench-mariadb-${process.pid}`;
    try {
      const hosts = [await deploy(project, covey, image), await startByHand(byHand, image)];
      const sysbench = (host: string, command: string) => sysbenchOn(client, host, command, signal);
      for (const host of hosts) await sysbench(host, "prepare");
      const standby = async () => (await covey.json("volumes why", "db")).members[0]?.standby;
      await waitFor("a standby copy", { ...patience, signal }, async () => (await standby())?.copy);
      const samples = new Map(hosts.map((host) => [host, [] as Sample[]]));
      const intervals: number[] = [];
      for (let round = 0; round < rounds; round++)
        // The order changes, so that a drift of the machine favours neither.
        for (const host of round % 2 === 0 ? hosts : hosts.toReversed()) {
          samples.get(host)?.push(sampleOf(await sysbench(host, "run")));
          if (host === hosts[0]) intervals.push(((await standby())?.everyMs ?? NaN) / 1000);
        }
      const [own = [], peer = []] = samples.values();
      return figuresOf(own, peer, intervals);
    } finally {
      await attempt("docker", ["rm", "--force", byHand]);
      await project.destroy();
    }
  });
}

function done({ code, text }: Outcome): void {
  if (code !== 0) throw new Error(text);
}

/** Resolves to the member's address. */
async function deploy(project: TerraformProject, covey: Covey, image: string): Promise<string> {
  const stack = new TerraformStack(new App({ outdir: join(tmpdir(), "out") }), "bench");
  const cluster = new Cluster(stack, "bench-mariadb", { voters: 1, mesh: "lan" });
  for (const end of [1, 2])
    cluster.addNode(`n${end}`, Host.local({ address: `${net}.${end}` }), {
      dataDir: join(tmpdir(), `n${end}`),
    });
  const disposable = { size: "1GiB", onDestroy: "delete", deleteAfter: "0m" } as const;
  cluster.addMariaDb("db", { image, password, ...disposable });
  project.write((stack.toTerraform() as { resource: Record<string, unknown> }).resource);
  done(await project.init());
  done(await project.apply());
  // The service of `addDatabase` could not reach a member on a loopback address.
  await covey("exec", "db", "mariadb", "--execute", "CREATE DATABASE sbtest");
  const { node = "" } = (await covey.json("volumes why", "db")).members[0] ?? {};
  return `${net}.${node.slice(1)}`;
}

/** Resolves to the server's address. */
async function startByHand(name: string, image: string): Promise<string> {
  const [folder, address] = [join(tmpdir(), "by-hand"), `${net}.3`];
  mkdirSync(folder);
  chownSync(folder, 999, 999);
  writeFileSync(join(folder, "server.cnf"), settingsFile("MariaDB", memory, {}));
  const login = `CREATE USER root IDENTIFIED BY '${password}';\nGRANT ALL ON *.* TO root;`;
  writeFileSync(join(folder, "init.sql"), `CREATE DATABASE sbtest;\n${login}\n`);
  const container = ["--user=mysql", "--network=host", `--volume=${folder}:/data`, image];
  const options = ["--defaults-file=/data/server.cnf", "--datadir=/data/mariadb"];
  await run("docker", ["run", "--rm", ...container, "mariadb-install-db", ...options]);
  const socket = "--socket=/tmp/socket";
  const more = [socket, "--init-file=/data/init.sql", `--bind-address=${address}`];
  const server = ["mariadbd", ...options, ...more];
  await run("docker", ["run", "--detach", `--name=${name}`, ...container, ...server]);
  await waitToPass("the peer", patience, () =>
    run("docker", ["exec", name, "mariadb-admin", socket, "ping"]),
  );
  return address;
}

function sysbenchOn(image: string, host: string, command: string, signal: AbortSignal) {
  const login = [`--mysql-host=${host}`, "--mysql-user=root", `--mysql-password=${password}`];
  const load = [...tables.split(" "), `--time=${seconds}`, "--mysql-ignore-errors=1020,1205,1213"];
  const words = ["sysbench", "oltp_read_write", ...login, ...load, command];
  const container = ["run", "--rm", "--init", "--network=host", image];
  return run("docker", [...container, ...words], { deadlineMs: 600_000, signal });
}

function sampleOf(output: string): Sample {
  return {
    rate: Number(/transactions:.*\(([\d.]+) per sec/.exec(output)?.[1]),
    longestMs: Number(/max: +([\d.]+)/.exec(output)?.[1]),
  };
}

function figuresOf(own: Sample[], peer: Sample[], intervals: readonly number[]): Figure[] {
  const beside = (name: string, unit: string, key: keyof Sample): Figure => ({
    name,
    unit,
    samples: own.map((one) => one[key]),
    peer: { name: "by hand", samples: peer.map((one) => one[key]) },
  });
  return [
    beside("sysbench, transactions a second", "", "rate"),
    {
      name: "the same, as a part of the rate by hand",
      unit: "",
      samples: own.map(({ rate }, round) => rate / (peer[round]?.rate ?? NaN)),
      least: 0.9,
    },
    beside("the longest transaction", "ms", "longestMs"),
    { name: "the standby copy's interval under this load", unit: "s", samples: intervals },
  ];
}
