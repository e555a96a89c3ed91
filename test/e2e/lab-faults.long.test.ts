/**
 * Faults of a lab's hosts: cut cables, frozen processes, full disks and wrong clocks. Also a lab
 * that is interrupted while it starts.
 */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdtempSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describeWith, dockerProbe } from "../../agent/test/needs";
import { attempt } from "../../scripts/command";
import { processes } from "../../scripts/demo/processes";
import { Lab } from "../../scripts/lab/lab";
import { synthesizeExample } from "../../scripts/lab/lab-example";
import { missingForLab } from "../../scripts/lab/lab-programs";
import { greeting } from "../../scripts/lab/ssh-greeting";
import { repository } from "../../scripts/paths";
import { projectEnvironment } from "../../scripts/project-environment";
import { waitFor } from "../../scripts/wait";
import { overSsh } from "./lab-shell";
import { expectDone, TerraformProject } from "./terraform-project";

const probe = (): string | undefined => missingForLab() ?? dockerProbe();

/** All network interfaces of this machine. Other labs may add and remove some. */
const interfaces = (): readonly string[] => readdirSync("/sys/class/net");

describeWith("root, dockerd, sshd and a registry", probe, "a lab with faults", () => {
  const base = mkdtempSync(join(tmpdir(), "covey-lab-"));
  const lab = new Lab(join(base, "lab"));
  const project = new TerraformProject();

  beforeAll(() => lab.up({ hosts: 3, diskMib: 4096 }), 90_000);
  afterAll(async () => {
    await lab.down();
    project.remove();
    rmSync(base, { recursive: true, force: true });
  }, 60_000);

  const reached = (name: string): Promise<boolean> =>
    greeting(lab.host(name).address).then(
      () => true,
      () => false,
    );

  it("keeps a host's files on its own disk", async () => {
    const file = `/etc/covey-lab-${process.pid}`;
    await overSsh(lab, "h1", `echo mine > ${file}`);
    expect(await overSsh(lab, "h1", `cat ${file}`)).toBe("mine\n");
    expect(await overSsh(lab, "h2", `ls ${file} 2>&1 || true`)).toMatch(/No such file/);
    expect(existsSync(file)).toBe(false);
  }, 60_000);

  it("cuts some hosts off from the others, but not from each other, and heals", async () => {
    lab.cut(["h1", "h2"]);
    expect([await reached("h1"), await reached("h3")]).toEqual([false, true]);
    const askH2 = ["timeout", "2", "bash", "-c", "exec 3<>/dev/tcp/h2/22 && head -c 4 <&3"];
    expect((await lab.host("h1").exec(askH2)).stdout).toBe("SSH-");
    expect((await lab.host("h3").exec(askH2)).code).not.toBe(0);
    lab.heal();
    expect(await reached("h1")).toBe(true);
    for (const direction of ["in", "out"] as const) {
      lab.cut(["h1"], direction);
      expect(await reached("h1")).toBe(false);
      lab.heal();
      expect(await reached("h1")).toBe(true);
    }
  }, 60_000);

  it("freezes and thaws all processes of a host", async () => {
    const host = lab.host("h2");
    await host.freeze();
    expect(await reached("h2")).toBe(false);
    host.thaw();
    expect(await reached("h2")).toBe(true);
  }, 60_000);

  it("slows one host's cable down, and heals it", async () => {
    const shaped = async (name: string): Promise<boolean> =>
      (await lab.host(name).exec(["tc", "qdisc", "show", "dev", "eth0"])).stdout.includes("tbf");
    lab.host("h1").slow(4);
    expect([await shaped("h1"), await shaped("h2")]).toEqual([true, false]);
    expect(await overSsh(lab, "h1", "head -c 1000000 /dev/zero | tr '\\0' x")).toHaveLength(
      1_000_000,
    );
    lab.heal();
    expect(await shaped("h1")).toBe(false);
  }, 60_000);

  it("fills one host's disk, and no other's", async () => {
    const write = "dd if=/dev/zero of=/root/probe bs=1k count=8 2>&1; rm -f /root/probe";
    expect(await lab.host("h1").fillDisk()).toBe(0);
    expect(await overSsh(lab, "h1", write)).toMatch(/No space left on device/);
    expect(await overSsh(lab, "h2", write)).not.toMatch(/No space/);
    await lab.host("h1").freeDisk();
    expect(await overSsh(lab, "h1", write)).not.toMatch(/No space/);
  }, 60_000);

  /** How many seconds the clock of a host's agent is ahead, by the date header of its answers. */
  async function agentAheadS(name: string): Promise<number> {
    const url = `https://${lab.host(name).address}:7440/v1/agent`;
    const { stdout, code } = await attempt("curl", ["-skI", "--max-time", "5", url]);
    const date = /^date: (.*)$/im.exec(stdout)?.[1];
    if (code !== 0 || date === undefined) throw new Error(`the agent of ${name} does not answer`);
    return (Date.parse(date) - Date.now()) / 1000;
  }

  it("moves the clock of one host's agent, which stays in the cluster", async () => {
    await synthesizeExample(project.dir, lab.folder, 3);
    expectDone(await project.init());
    expectDone(await project.apply());
    const options = { deadlineMs: 60_000, everyMs: 500 };
    for (const seconds of [3600, -3600, 0]) {
      await lab.host("h2").skew(seconds);
      await waitFor(
        { ...options, what: `an agent ${seconds} s ahead` },
        async () => Math.abs((await agentAheadS("h2")) - seconds) < 30,
      );
      expect(Math.abs(await agentAheadS("h1"))).toBeLessThan(30);
      await waitFor(
        { ...options, what: "an empty plan" },
        async () => (await project.plan()).code === 0,
      );
    }
  }, 240_000);

  it("can be taken down twice", async () => {
    await lab.down();
    expect(lab.remains()).toEqual([]);
    await lab.down();
  }, 60_000);

  it.each(["SIGKILL", "SIGINT"] as const)(
    "leaves nothing behind if `up` is ended half-way by %s",
    async (signal) => {
      const cli = ["--import", "tsx", "scripts/lab/main.ts", "--folder", lab.folder];
      const child = spawn(process.execPath, [...cli, "up", "--hosts", "2"], {
        cwd: repository,
        env: projectEnvironment(),
        detached: true,
        stdio: "ignore",
      });
      const ended = once(child, "close");
      const cable = await waitFor({ what: "a host to be on its way", deadlineMs: 30_000 }, () =>
        processes().some(({ command }) => command.includes(`${lab.folder}/hosts/h2`))
          ? lab.plan.interface
          : undefined,
      );
      expect(interfaces()).toContain(cable);
      process.kill(-(child.pid ?? 0), signal);
      await ended;
      if (signal === "SIGKILL") {
        expect(lab.remains()).not.toEqual([]);
        await lab.down();
      }
      expect(lab.remains()).toEqual([]);
      expect(interfaces()).not.toContain(cable);
    },
    90_000,
  );
});
