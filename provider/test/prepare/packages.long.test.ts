/** `prepare` with the real apt and dnf, in containers without a network. The packages are stand-ins. */
import { join } from "node:path";
import { describeWith, dockerProbe } from "../../../agent/test/needs";
import { run } from "../../../scripts/command";
import { dockerSocket } from "../../../scripts/paths";
import { waitFor } from "../../../scripts/wait";
import type { Engine } from "../../src/connection/engine";
import { ShellConnection } from "../../src/connection/shell/shell-connection";
import { ProcessShell } from "../../src/connection/testing/process-shell";
import { PlanRecord } from "../../src/resources/plan/record";
import type { Context } from "../../src/resources/node/engine-of";
import { prepareMachine } from "../../src/resources/node/machine-needs";
import type { NodeModel } from "../../src/resources/node/schema/schema";
import { ensureServerImage } from "./server-image";

jest.setTimeout(900_000);

const engine = ["-H", `unix://${dockerSocket}`];
const docker = async (...words: string[]): Promise<string> =>
  (await run("docker", [...engine, ...words], { deadlineMs: 300_000 })).trim();
let id: string;

const shell = (script: string): Promise<string> => docker("exec", id, "sh", "-ec", script);
const shellSucceeds = (test: string): Promise<string> =>
  waitFor({ what: test, deadlineMs: 300_000, everyMs: 300 }, () => shell(test));
const configured = (): Promise<string> => shell("touch /configured; sort /configured | xargs");
const program = (name: string, body: string): Promise<string> =>
  shell(`printf '#!/bin/sh\\n%s\\n' '${body}' >/usr/local/bin/${name}; chmod +x /usr/local/bin/*`);
const system = (name: string, version: string): Promise<string> =>
  shell(`printf 'ID="${name}"\\nID_LIKE="fedora"\\nVERSION_ID="${version}"\\n' >/etc/os-release`);

const tools = (kind: string): string => `offer ${kind} nftables 1 nft; offer ${kind} rsync 1 rsync`;
const debian = `${tools("deb")}; offer deb docker.io 1 dockerd`;
const allOfDebian = "docker.io-1 nftables-1 rsync-1";

class Server extends ShellConnection {
  override engine(): Engine {
    const whyDown = () => shell("pgrep -x dockerd").then(() => undefined, String);
    return { whyDown } as Engine;
  }
}

/** @returns the warnings */
async function deploy({ prepare = true, isNew = true, user = "root" } = {}): Promise<string> {
  const warnings: string[] = [];
  const diagnostics = { warn: (_summary: string, detail: string) => warnings.push(detail) };
  const log = { info: () => undefined };
  const context = {
    diagnostics,
    log,
    providerData: { plan: new PlanRecord() },
  } as unknown as Context;
  const node = {
    name: "n1",
    address: "10.0.0.1",
    docker_socket: "/run/docker.sock",
    ssh: {},
    firewall: null,
    encryption: null,
    network: null,
    data_dir: "/srv/node",
    prepare,
  };
  const server = new Server(new ProcessShell(["docker", ...engine, "exec", "-u", user, id, "sh"]));
  await prepareMachine(context, server, node as NodeModel, isNew);
  return warnings.join("\n");
}

describeWith("Docker", dockerProbe, "preparing a machine", () => {
  beforeEach(async () => {
    const alone = ["--network=none", "--add-host=download.docker.com:127.0.0.1"];
    const offer = `--volume=${join(__dirname, "offer.sh")}:/usr/sbin/offer:ro`;
    // Its first process reaps orphans, and ends in time if the test is killed.
    const first = ["sh", "-c", "sleep 1800; exit"];
    id = await docker("run", "--rm", "-d", ...alone, offer, await ensureServerImage(), ...first);
    await shell(
      "mkdir -p /run/systemd/system; offer deb apparmor 1 apparmor_parser; dpkg -i /repo/*.deb; rm /configured",
    );
    const start = "pgrep -x dockerd || setsid -f dockerd >/dev/null 2>&1";
    const jobs = '[ "$1" != list-jobs ] || { touch /jobs; exec cat /jobs; }';
    const refusal = '[ "$*" = "enable --now docker" ] && modinfo xt_addrtype || exit 1';
    await program("systemctl", `${jobs}; ${refusal}; ${start}`);
    await program("modinfo", "true");
  });
  afterEach(() => docker("rm", "--force", id));

  it("names all that is missing without `prepare`, with commands that work", async () => {
    await shell(debian);
    const warning = await deploy({ prepare: false });
    expect(warning).toMatch(/Docker is not installed.*\n- nft is missing.*\n- rsync is missing/);
    expect(await configured()).toBe("");
    await shell(warning.split("as root there:")[1] ?? "false");
    expect(await deploy({ prepare: false })).toBe("");
  });

  it("installs docker-cli where it is a package, and needs no repository the second time", async () => {
    await shell(`${debian} 'Recommends: docker-cli'; offer deb docker-cli 1 docker`);
    expect(await deploy()).toBe("");
    await shell("rm -r /repo; pgrep -x dockerd");
    await deploy();
    expect(await configured()).toBe(`docker-cli-1 ${allOfDebian}`);
    expect(await shell("find /var /run -name 'covey*'")).toBe("");
  });

  it("does not wait for a cloud-init whose units are switched off", async () => {
    await shell(`${debian}; mkdir /run/cloud-init`);
    await program("cloud-init", "exit 124");
    await deploy();
    expect(await configured()).toBe(allOfDebian);
  });

  it("waits for cloud-init, and keeps the Docker that it installs", async () => {
    await shell("echo '131 cloud-final.service start waiting' >/jobs");
    await shell(`${debian}; offer deb docker-ce 1 dockerd; mkdir /run/cloud-init`);
    await program("cloud-init", '[ "$*" = "status --wait" ] && dpkg -i /repo/docker-ce*; exit 2');
    await deploy();
    expect(await configured()).toBe("docker-ce-1 nftables-1 rsync-1");
  });

  it("waits while another installation has the lock", async () => {
    await shell(`${debian}; offer deb other 1 other; touch /hold-other; apt-get update`);
    const other = shell("apt-get install -y other");
    await shellSucceeds("test -e /held");
    const freed = shellSucceeds("grep lock /var/log/covey-prepare.log").then(() =>
      shell("rm /hold-other"),
    );
    await Promise.all([deploy(), other, freed]);
    expect(await configured()).toBe("docker.io-1 nftables-1 other-1 rsync-1");
  });

  it("goes on when its connection ends, and the next deploy waits for it", async () => {
    await shell(`${debian}; touch /hold-docker.io`);
    const first = deploy().catch(() => "failed");
    await shellSucceeds("test -e /held");
    await shell("kill -HUP -$(pgrep -o -f 'covey-prepare[.]log')");
    expect(await first).toBe("failed");
    await Promise.all([
      deploy(),
      shellSucceeds("pgrep -x flock").then(() => shell("rm /hold-docker.io")),
    ]);
    expect(await configured()).toBe(allOfDebian);
  });

  it("finishes an installation that a power cut has ended", async () => {
    await shell(`${debian}; touch /hold-docker.io`);
    const first = deploy().catch(() => "failed");
    await shellSucceeds("test -e /held");
    await docker("restart", "-t", "0", id);
    expect(await first).toBe("failed");
    await shell("rm /hold-docker.io");
    await deploy();
    expect(await configured()).toBe(allOfDebian);
    expect(await shell("dpkg --audit")).toBe("");
  });

  it.each([
    [
      "apt",
      "deb",
      "docker.io",
      "Depends: docker.io (>= 2)",
      /would also change the running Docker/,
    ],
    ["dnf", "rpm", "docker-ce", "Requires: docker-ce >= 2", /filtered out by exclude/],
  ])("never lets %s upgrade a running Docker", async (...row) => {
    const [installer, kind, name, needs, refusal] = row;
    if (installer === "dnf") await system("rocky", "9.5");
    await shell(`${tools(kind)}; offer ${kind} ${name} 1 dockerd`);
    await deploy();
    const remove = `${installer} remove -y rsync; rm /configured`;
    await shell(`offer ${kind} ${name} 2 dockerd; ${remove}`);
    await deploy();
    expect(await configured()).toBe("rsync-1");
    await shell(
      `find /repo -name 'rsync*' -delete; offer ${kind} rsync 2 rsync '${needs}'; ${remove}`,
    );
    await expect(deploy()).rejects.toThrow(refusal);
    expect(await configured()).toBe("");
  });

  describe("with a kernel that lacks Docker's modules", () => {
    const offerModules = (kernel: string): Promise<string> =>
      shell(`offer rpm kernel-modules-extra ${kernel} modules-${kernel}-1`);
    const boot = (kernel: string): Promise<string> =>
      program("uname", `[ "$1" = -r ] && echo ${kernel}-1 || exec /bin/uname "$@"`);

    beforeEach(async () => {
      await system("almalinux", "10.1");
      await shell(`${tools("rpm")}; offer rpm docker-ce 1 dockerd`);
      await program("modinfo", "test -e /usr/bin/modules-$(uname -r)");
      await boot("6");
    });

    it("names them without `prepare`, and installs them although Docker is installed", async () => {
      await shell("dnf install -y docker-ce");
      await offerModules("6");
      expect(await deploy({ prepare: false })).toContain(
        "\n  dnf install -y kernel-modules-extra-6-1\n",
      );
      expect(await deploy()).toBe("");
      expect(await configured()).toContain("kernel-modules-extra-6");
    });

    it("leads to a new kernel if the repositories have dropped the running one", async () => {
      await offerModules("7");
      await shell("offer rpm kernel 7 vmlinuz");
      const error = await deploy().catch(String);
      await shell(/run '([^']+)' and 'reboot' there/.exec(error)?.[1] ?? "false");
      await boot("7");
      expect(await deploy()).toBe("");
    });
  });

  it("takes Amazon Linux's own Docker", async () => {
    await system("amzn", "2023");
    await shell(`${tools("rpm")}; offer rpm docker 1 dockerd`);
    await deploy();
    expect(await configured()).toBe("docker-1 nftables-1 rsync-1");
  });

  it("asks Docker's repository for a clone of RHEL, and removes it if it does not answer", async () => {
    await system("almalinux", "9.5");
    await shell(tools("rpm"));
    await expect(deploy()).rejects.toThrow(/docker\.com\/linux\/rhel\/9\/\w+\/stable\/repodata/);
    expect(await shell("ls /etc/yum.repos.d")).toBe("own.repo");
  });

  it("refuses what it cannot mend before it installs anything", async () => {
    await shell(debian);
    await expect(deploy({ user: "nobody" })).rejects.toThrow("'prepare' needs root");
    await program("docker", "echo podman version 5.2.2");
    await expect(deploy()).rejects.toThrow("apt-get remove podman-docker");
    await shell("mkdir -p /snap/bin; mv /usr/local/bin/docker /snap/bin");
    await expect(deploy()).rejects.toThrow("snap remove docker");
    await shell("rm -r /snap; echo ID=arch >/etc/os-release");
    await expect(deploy()).rejects.toThrow(/'arch' uses neither apt nor dnf.*rsync/);
    expect(await configured()).toBe("");
  });

  it("refuses SELinux labels for a new node, and warns a node that runs", async () => {
    await shell(debian);
    await deploy();
    await program("docker", 'echo "[name=seccomp,profile=builtin name=selinux name=cgroupns]"');
    expect(await deploy()).toBe("");
    await program("getenforce", "echo Enforcing");
    await expect(deploy()).rejects.toThrow("selinux-enabled");
    expect(await deploy({ isNew: false })).toContain("selinux-enabled");
  });
});
