import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import type { ConsulAnswer, ConsulCall } from "../http";
import { takeOverAlone } from "./recovery";

const address = "127.77.12.1";
const [second, third] = ["127.77.12.2", "127.77.12.3"] as const;
const httpPort = 18_512;

/** A server that Consul 1.20 or newer started first has no raft.db. */
describe.each(["raft.db", "wal/wal-meta.db"])("a Consul server (%s) without a leader", (log) => {
  const dataDir = mkdtempSync(join(tmpdir(), "covey-recovery-"));
  const peersFile = join(dataDir, "data/raft/peers.json");
  const options = { dataDir, address, httpPort, servers: [address, second, third] };
  const running = createServer((_, answer) => answer.end('""'));

  beforeAll(async () => {
    mkdirSync(dirname(join(dataDir, "data/raft", log)), { recursive: true });
    writeFileSync(join(dataDir, "data/raft", log), "");
    writeFileSync(join(dataDir, "data/node-id"), "its-id\n");
    await new Promise<void>((resolve) => running.listen(httpPort, second, resolve));
  });
  afterEach(() => rmSync(peersFile, { force: true }));
  afterAll(async () => {
    rmSync(dataDir, { recursive: true, force: true });
    running.closeAllConnections();
    await new Promise((resolve) => running.close(resolve));
  });

  it("waits where the other one that runs has a vote: they elect one", async () => {
    const outcome = await takeOverAlone(options, knowing(voter(address), voter(second)));
    expect(outcome.restart).toBe(false);
    expect(outcome.said).toContain(`its servers at ${second} run and form a majority`);
    expect(existsSync(peersFile)).toBe(false);
  });

  it("waits where it does not say who votes, and most of the declared servers run", async () => {
    const silent: ConsulCall = () => Promise.reject(new Error("it hangs"));
    expect((await takeOverAlone(options, silent)).restart).toBe(false);
  });

  it("goes on alone where the other one runs without a vote, as after it was unavailable: no majority can come", async () => {
    const call = knowing(voter(address), voter(third), `{Suffrage:Nonvoter ${of(second)}}`);
    expect(await takeOverAlone(options, call)).toEqual({
      said: "Consul had no leader: its server here continues alone",
      restart: true,
    });
    expect(JSON.parse(readFileSync(peersFile, "utf8"))).toEqual([
      { id: "its-id", address: `${address}:8300`, non_voter: false },
    ]);
  });
});

describe("a Consul client without a leader", () => {
  it("is left as it is, and the way out is told: it has no data to go on with", async () => {
    const dataDir = mkdtempSync(join(tmpdir(), "covey-recovery-"));
    const options = { dataDir, address, httpPort, servers: [second, third] };
    const { said, restart } = await takeOverAlone(options, knowing(voter(second)));
    rmSync(dataDir, { recursive: true });
    expect(restart).toBe(false);
    expect(said).toContain(`no server runs here: the servers are at ${second}, ${third}`);
  });
});

describe("a Consul server whose log has an unknown form", () => {
  it("is left as it is, and its data is not called lost", async () => {
    const dataDir = mkdtempSync(join(tmpdir(), "covey-recovery-"));
    const raft = join(dataDir, "data/raft");
    mkdirSync(join(raft, "log.v3"), { recursive: true });
    const options = { dataDir, address, httpPort, servers: [address, second, third] };
    const { said, restart } = await takeOverAlone(options, knowing(voter(address)));
    const wrote = existsSync(join(raft, "peers.json"));
    rmSync(dataDir, { recursive: true });
    expect({ restart, wrote }).toEqual({ restart: false, wrote: false });
    expect(said).toContain(`${raft} has no log in a form that Covey knows`);
  });
});

function of(server: string): string {
  return `ID:id-of-${server} Address:${server}:8300`;
}

function voter(server: string): string {
  return `{Suffrage:Voter ${of(server)}}`;
}

/** As Consul 1.8 answers. */
function knowing(...servers: readonly string[]): ConsulCall {
  const self = { Stats: { raft: { latest_configuration: `[${servers.join(" ")}]` } } };
  const answers: Record<string, unknown> = { "/v1/status/leader": "", "/v1/agent/self": self };
  return ({ path }): Promise<ConsulAnswer> =>
    Promise.resolve({ status: 200, index: 0, text: JSON.stringify(answers[path]) });
}
