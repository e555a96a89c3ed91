import { chownSync, cpSync, mkdirSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { dataOf, type Held, round, startNodes } from "../../agent/test/volumes/standby-node";
import type { StandbyNode } from "../../agent/test/volumes/standby-node";
import { Size } from "../../constructs/src/size";
import { settingsFile } from "../../constructs/src/systems/mariadb/settings";
import { attempt, run } from "../command";
import { engine } from "../engine";
import { ensureMariaDbImage } from "../images/mariadb-image";
import { ensureSysbenchImage } from "../images/sysbench-image";
import { repository } from "../paths";
import { waitToPass } from "../wait";
import type { Figure } from "./figure";
import { withScratch } from "./scratch";

const net = "127.89.108";
/** The default of `addMariaDb`. */
const memory = Size.mebibytes(512);
const password = "a password";
/** The usual interval of a standby copy. Each run has one update, even if its pause would make that rarer. */
const seconds = 30;
const tables = "--tables=2 --table-size=50000 --threads=8";
const patience = { deadlineMs: 120_000, everyMs: 1000 };
const names = {
  member: `covey-bench-member-${process.pid}`,
  peer: `covey-bench-peer-${process.pid}`,
};

interface Sample {
  readonly rate: number;
  readonly longestMs: number;
}

type Pair = readonly [Held, Held];

/**
 * The member's program runs on a volume of the usual form, and two keepers in this process update its
 * standby copy. The peer has the same image and options, on a plain folder.
 */
export async function runMariaDbBench(rounds: number): Promise<Figure[]> {
  const image = await ensureMariaDbImage(console.error);
  const client = await ensureSysbenchImage(console.error);
  return withScratch(async (signal) => {
    const roots = ["n1", "n2"].map((name) => join(tmpdir(), name));
    const started = await startNodes(`${net}.1`, roots);
    const [first, second] = started.nodes as [StandbyNode, StandbyNode];
    try {
      const source = await first.make("db", "image", { sizeMiB: 1024 });
      const copy = await second.make("db", "image", { sizeMiB: 1024, isStandby: true });
      const hosts = [
        await startMember(source, image),
        await startByHand(names.peer, image),
      ] as const;
      const sysbench = (host: string, command: string) => sysbenchOn(client, host, command, signal);
      for (const host of hosts) await sysbench(host, "prepare");
      await update([source, copy]);
      const [own, peer, pauses]: [Sample[], Sample[], number[]] = [[], [], []];
      const turns = [
        async () => {
          const updated = sleep(5000).then(() => update([source, copy]));
          const [output, pauseMs] = await Promise.all([sysbench(hosts[0], "run"), updated]);
          own.push(sampleOf(output));
          pauses.push(pauseMs);
        },
        async () => void peer.push(sampleOf(await sysbench(hosts[1], "run"))),
      ];
      for (let count = 0; count < rounds; count++)
        // The order changes, so that a drift of the machine favours neither.
        for (const turn of count % 2 === 0 ? turns : turns.toReversed()) await turn();
      return figuresOf(own, peer, pauses);
    } finally {
      await attempt("docker", ["rm", "--force", ...Object.values(names)]);
      for (const node of started.nodes) await node.removeAll();
      await started.close();
    }
  });
}

/** Resolves to the pause in milliseconds. */
async function update(pair: Pair): Promise<number> {
  const { failure, pauseMs = 0 } = await round([pair]);
  if (failure !== undefined) throw new Error(failure);
  return pauseMs;
}

/** Resolves to the member's address. */
async function startMember(source: Held, image: string): Promise<string> {
  const [folder, address] = [join(tmpdir(), "member"), `${net}.2`];
  const program = join(repository, "constructs/src/systems/mariadb/program");
  cpSync(join(program, "member"), folder, { recursive: true });
  cpSync(join(program, "logins.sh"), join(folder, "logins.sh"));
  writeFileSync(join(folder, "server.cnf"), settingsFile("MariaDB", memory, {}));
  writeFileSync(join(folder, "password"), password);
  const mounts = [`${folder}:/program`, `${folder}:/run/secrets`, `${await dataOf(source)}:/data`];
  const env = [`HOST=${address}`, "MYSQL_TCP_PORT=3306", "MARIADB_HOME=/program"];
  const id = names.member;
  await run("docker", [
    ...["run", "--detach", "--init", `--name=${id}`, "--user=mysql", "--network=host"],
    ...[...mounts.map((one) => `--volume=${one}`), ...env.map((one) => `--env=${one}`)],
    ...[image, "sh", "/program/start.sh"],
  ]);
  await waitToPass("the member", patience, () =>
    run("docker", ["exec", id, "mariadb", "--execute", "CREATE DATABASE sbtest"]),
  );
  const spec = { id, volumes: [{ volume: "db", member: 0 }] };
  source.node.tasks = {
    list: () => Promise.resolve([{ id, state: "running", spec } as never]),
    pause: async (_, isPaused) => {
      await engine("POST", `/containers/${id}/${isPaused ? "pause" : "unpause"}`);
    },
  };
  return address;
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

function figuresOf(own: Sample[], peer: Sample[], pauses: readonly number[]): Figure[] {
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
    { name: "the pause for the standby copy", unit: "ms", samples: pauses },
  ];
}
