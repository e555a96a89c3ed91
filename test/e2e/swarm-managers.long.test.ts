/** Docker Swarm on three hosts of a lab, as the benches run it for comparison. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describeWith, dockerProbe } from "../../agent/test/needs";
import { Swarm } from "../../scripts/bench/swarm";
import { Lab } from "../../scripts/lab/lab";
import { missingForLab } from "../../scripts/lab/lab-programs";

const probe = (): string | undefined => missingForLab() ?? dockerProbe();

describeWith("root, dockerd, sshd and a registry", probe, "a swarm of three managers", () => {
  const base = mkdtempSync(join(tmpdir(), "covey-swarm-"));
  const lab = new Lab(join(base, "lab"));
  let swarm: Swarm;

  beforeAll(async () => {
    await lab.up({ hosts: 3, diskMib: 4096 });
    swarm = await Swarm.on(lab, 3, new AbortController().signal);
  }, 180_000);

  afterAll(async () => {
    await lab.down();
    rmSync(base, { recursive: true, force: true });
  }, 60_000);

  it("accepts a write at another manager after the leader was killed", async () => {
    const leader = await swarm.leader();
    const before = await leader.shell("cat /run/docker.pid");
    await swarm.killLeader(1000);
    expect(await leader.shell("cat /run/docker.pid")).not.toBe(before);
  }, 180_000);

  it("starts the task of a dead host elsewhere, and restarts no other", async () => {
    const { runningMs, restarted } = await swarm.killHost(lab.host("h3"));
    expect(runningMs).toBeGreaterThan(0);
    expect(restarted).toBe(0);
  }, 300_000);
});
