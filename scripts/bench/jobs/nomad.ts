/** The peer of the jobs bench: three Nomad servers on loopback, without clients. */
import { type ChildProcess, spawn } from "node:child_process";
import { once, setMaxListeners } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { Agent, type IncomingMessage, request } from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { timeLimit } from "../../../agent/src/contract/index";
import { fromCondaForge } from "../../program-checks/tools";
import { waitFor } from "../../wait";
import { numbers } from "./timetable";

/** Its licence is MPL-2.0, unlike that of later releases. */
export const nomadVersion = "1.3.14";
const servers = [1, 2, 3].map((number) => `127.79.5.${number}`);
const httpPort = 4646;
/** Nomad takes 100 connections from one address. */
const connections = 64;
const readyWithinMs = 60_000;

const task = {
  Name: "run",
  Driver: "docker",
  Config: { image: "bench:1" },
  Resources: { CPU: 100, MemoryMB: 32 },
};
const job = {
  ID: "due",
  Type: "batch",
  Datacenters: ["dc1"],
  ParameterizedJob: {},
  TaskGroups: [{ Name: "run", Tasks: [task] }],
};

/**
 * Dispatches a parameterized batch job `count` times at once, and returns the time from the common
 * start to each answer. By then Nomad has stored the run. It has not placed it or told a node, which
 * Covey's figure includes: that would need Nomad's clients, and they cannot be simulated.
 */
export async function dispatchInNomad(count: number, stopped: AbortSignal): Promise<number[]> {
  const program = await fromCondaForge("nomad", nomadVersion);
  const signal = timeLimit(2 * readyWithinMs, stopped);
  setMaxListeners(0, signal);
  const folder = mkdtempSync(join(tmpdir(), "nomad-"));
  const running = servers.map((address) => startServer(program, folder, address));
  const agent = new Agent({ keepAlive: true, maxSockets: connections });
  const call = async (host: string, path: string, body?: object): Promise<string> => {
    const method = body ? "POST" : "GET";
    const sent = request({ host, port: httpPort, path, method, agent });
    const [answer] = (await once(sent.end(JSON.stringify(body)), "response", { signal })) as [
      IncomingMessage,
    ];
    const said = await text(answer);
    if (answer.statusCode === 200) return said;
    throw new Error(`Nomad answered ${path} with ${answer.statusCode}: ${said}`);
  };
  try {
    const what = "three Nomad servers to vote";
    const leader = await waitFor({ what, deadlineMs: readyWithinMs, everyMs: 200, signal }, () =>
      call(servers[0] ?? "", "/v1/operator/raft/configuration").then(leaderOfAll),
    );
    await call(leader, "/v1/jobs", { Job: job });
    // Opens the connections, because Covey's agents are connected before the runs are due, too.
    await Promise.all(numbers(connections).map(() => call(leader, "/v1/status/leader")));
    const beganMs = performance.now();
    const answers = numbers(count).map(async () => {
      await call(leader, `/v1/job/${job.ID}/dispatch`, {});
      return performance.now() - beganMs;
    });
    return await Promise.all(answers);
  } finally {
    agent.destroy();
    await Promise.all(running.map(stop));
    rmSync(folder, { recursive: true, force: true });
  }
}

function leaderOfAll(configuration: string): string | undefined {
  const { Servers } = JSON.parse(configuration) as {
    Servers: { Address: string; Leader: boolean; Voter: boolean }[];
  };
  const voters = Servers.filter(({ Voter }) => Voter);
  if (voters.length < servers.length) return undefined;
  return voters.find(({ Leader }) => Leader)?.Address.split(":")[0];
}

/** The server talks only to the other two: it checks for no update, and has no Consul. */
function startServer(program: string, folder: string, address: string): ChildProcess {
  const config = {
    name: address.replaceAll(".", "-"),
    data_dir: join(folder, address),
    bind_addr: address,
    advertise: { http: address, rpc: address, serf: address },
    disable_update_check: true,
    consul: {
      // Nomad asks a Consul for its version even if it joins and registers nothing.
      address: `unix://${join(folder, "no-consul")}`,
      auto_advertise: false,
      server_auto_join: false,
      client_auto_join: false,
    },
    server: {
      enabled: true,
      bootstrap_expect: servers.length,
      server_join: { retry_join: servers, retry_interval: "1s" },
    },
  };
  const file = join(folder, `${address}.json`);
  writeFileSync(file, JSON.stringify(config));
  // An empty environment, because variables could name a Consul, a Vault or a proxy.
  return spawn(program, ["agent", "-config", file], { env: {}, stdio: "ignore" });
}

async function stop(server: ChildProcess): Promise<void> {
  if (server.kill("SIGKILL")) await once(server, "exit");
}
