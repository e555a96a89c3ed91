/** Managed Consul servers whose raft log is damaged, as by a full disk or a power cut. */
import {
  existsSync,
  mkdirSync,
  readFileSync,
  readdirSync,
  truncateSync,
  writeFileSync,
} from "node:fs";
import { createServer } from "node:http";
import { join } from "node:path";
import { waitFor } from "../../../scripts/wait";
import type { ConsulProcess } from "../../src/adapters/consul/process/consul-process";
import { createConsulCall } from "../../src/adapters/consul/http";
import { describeWith } from "../needs";
import { consulProbe } from "./consul-binary";
import { ManagedServers, httpPort, net } from "./managed-servers";
import { makeHole, overwriteStart } from "./raft-hole";

jest.setTimeout(60_000);

describeWith("consul", consulProbe, "a managed server whose raft log is damaged", () => {
  const servers = new ManagedServers([`${net}.11`, `${net}.12`, `${net}.13`]);
  let processes: ConsulProcess[] = [];
  const call = (index: number, method: "GET" | "PUT", path: string, body?: unknown) =>
    createConsulCall({ address: servers.url(index), token: servers.token })({
      method,
      path,
      body,
      deadlineMs: 5000,
    });
  const write = (index: number, value: string) =>
    waitFor(`"${value}" is written`, async () => {
      return (await call(index, "PUT", "/v1/kv/kept", value)).status === 200;
    });
  const raft = (node: string): string => join(servers.root, node, "data/raft");
  const voters = async (): Promise<string[]> => {
    const answer = await call(0, "GET", "/v1/operator/raft/configuration");
    const { Servers } = JSON.parse(answer.text) as { Servers: { Node: string; Voter: boolean }[] };
    return Servers.filter(({ Voter }) => Voter).map(({ Node }) => Node);
  };

  beforeAll(async () => {
    processes = await servers.startAll();
    await write(0, "before");
    await waitFor("three voters", async () => (await voters()).length === 3);
  });
  afterAll(() => servers.close());

  test("joins again with the others' data if they have a leader; the damaged log is kept", async () => {
    await processes[2]?.stop({ leave: false });
    makeHole(join(raft("n3"), "raft.db"));
    mkdirSync(join(`${raft("n3")}.damaged`, "of an earlier time"), { recursive: true });
    // The stopped server may have been the leader.
    await write(0, "while it was away");
    processes[2] = await servers.start(await servers.options(2));

    const read = await waitFor("the key on n3 itself", async () => {
      const answer = await call(2, "GET", "/v1/kv/kept?raw&stale");
      return answer.status === 200 && answer.text;
    });
    expect(read).toBe('"while it was away"');
    await waitFor("its vote", async () => (await voters()).includes("n3"));
    const aside = readdirSync(`${raft("n3")}.damaged`);
    expect(aside).toContain("raft.db");
    expect(aside).not.toContain("of an earlier time");
    expect(servers.recorded.text).toMatch(
      /panic: log not found.*n3\/data\/raft\.damaged.*was put aside/,
    );
  });

  test.each([
    ["was overwritten", overwriteStart, "invalid database"],
    // The page that Consul reads first decides how it ends.
    ["was cut", (path: string) => truncateSync(path, 9000), "(fatal error: fault|BoltDB: panic)"],
    ["has only zeros after its header", zeroPages, "BoltDB: panic"],
  ])("is taken in again too where its file %s", async (_, damage, lastWords) => {
    await processes[2]?.stop({ leave: false });
    damage(join(raft("n3"), "raft.db"));
    await write(0, lastWords);
    processes[2] = await servers.start(await servers.options(2));
    await waitFor("the key on n3 itself", async () => {
      const answer = await call(2, "GET", "/v1/kv/kept?raw&stale");
      return answer.text === JSON.stringify(lastWords);
    });
    await waitFor("its vote", async () => (await voters()).includes("n3"));
    expect(servers.recorded.text).toMatch(new RegExp(`${lastWords}.*was put aside`));
  });

  test("counts as a server again: after the loss of another, the remaining two accept writes", async () => {
    await processes[1]?.stop({ leave: false });
    await write(2, "after");
    expect((await call(0, "GET", "/v1/kv/kept?raw&consistent")).text).toBe('"after"');
  });

  test("stays unchanged if the others have no leader, and the error names the way out", async () => {
    await Promise.all(processes.map((consul) => consul.stop({ leave: false })));
    makeHole(join(raft("n2"), "raft.db"));
    await expect(servers.options(1).then((options) => servers.start(options))).rejects.toThrow(
      /n2\/data\/raft is damaged \(panic: log not found\) and was not changed: .*covey recover/,
    );
    expect(existsSync(join(raft("n2"), "raft.db"))).toBe(true);
    expect(existsSync(`${raft("n2")}.damaged`)).toBe(false);
  });

  test("joins the last intact server after that was told to continue alone", async () => {
    makeHole(join(raft("n3"), "raft.db"));
    const whole = await servers.start(await servers.options(0));
    processes = [whole];
    expect(await whole.recover()).toMatch(/^Consul had no leader: its server here continues alone/);
    await waitFor("what was written", async () => {
      return (await call(0, "GET", "/v1/kv/kept?raw&consistent")).text === '"after"';
    });
    expect(await whole.recover()).toMatch(/has a leader, so nothing was changed/);
    for (const index of [1, 2]) processes.push(await servers.start(await servers.options(index)));
    await waitFor("three voters", async () => (await voters()).length === 3);
  });

  test("does not continue alone while most servers run and only elect a leader", async () => {
    await Promise.all(processes.map((consul) => consul.stop({ leave: false })));
    const alone = await servers.start(await servers.options(0));
    const other = createServer((_, answer) => answer.end('""'));
    await new Promise<void>((resolve) => other.listen(httpPort, `${net}.12`, resolve));
    try {
      expect(await alone.recover()).toMatch(/has no leader, but its servers at \S+\.12 run/);
    } finally {
      other.closeAllConnections();
      await new Promise((resolve) => other.close(resolve));
    }
  });
});

/** BoltDB has a checksum only for its first two pages. */
function zeroPages(path: string): void {
  writeFileSync(path, readFileSync(path).fill(0, 2 * 4096));
}
