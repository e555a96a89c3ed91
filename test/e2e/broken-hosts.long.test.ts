/**
 * Breaks one host of three in many ways. Services go on working, or the node names the fault and its
 * remedy within a minute, and the remedy clears the problem.
 */
import { describeWith, dockerProbe } from "../../agent/test/needs";
import { findAgents, findSupervisors } from "../../scripts/lab/agents";
import { useContainerdStore } from "../../scripts/lab/docker-upgrade";
import { missingForLab } from "../../scripts/lab/lab-programs";
import { demoImage } from "../../scripts/paths";
import { waitToPass } from "../../scripts/wait";
import { LabCluster, type Program } from "./lab-cluster";
import { expectDone } from "./terraform-project";

jest.setTimeout(400_000);

const webPort = 31_900;
// `prepare` would mend the hosts that the test breaks.
const cluster = new LabCluster({ voters: 1, isStranger: true, encryption: false, prepare: false });
const host = (name = "h2") => cluster.lab.host(name);
const sh = (script: string) => host().shell(script);
const patience = { deadlineMs: 150_000, everyMs: 2000 };
const { covey } = cluster;

/** `web` has a fixed port, so its instance must end before the next can start. */
const program: Program = (on, { Constraint, Health, Size }) => {
  const server = (node: string, hostPort: number) => ({
    image: cluster.image(demoImage),
    command: ["sh", "-c", "echo started; exec httpd -f -h /www"],
    files: { "/www/node": `${node}\n` },
    memory: Size.mebibytes(32),
    killGraceMs: 0,
    ports: [{ name: "http", port: 80, hostPort }],
    health: Health.http("/node"),
    constraints: [Constraint.cluster("node", node)],
  });
  const far = on.addService("far", server("h1", webPort));
  const near = on.addService("near", server("h2", webPort + 1));
  on.addService("web", { ...server("h2", webPort), links: { far, near } });
};

const get = (place: string): string => `busybox timeout 5 busybox wget -qO- http://${place}/node`;
const web = "$(docker ps -q --filter name=^covey-web)";

/** Mounts, links to this node and to another, DNS, the published port from outside, and logs. */
async function expectServiceWorks(): Promise<void> {
  const places = ["near", "far", `far.service.consul:${webPort}`];
  await waitToPass("the service to work", patience, async () => {
    expect(await sh(`docker exec ${web} sh -c '${places.map(get).join("; ")}'`)).toBe(
      "h2\nh1\nh1\n",
    );
    const url = `http://${host().address}:${webPort}/node`;
    expect(await host("h1").shell(`timeout 5 busybox wget -qO- ${url}`)).toBe("h2\n");
    expect(await cluster.covey("logs", "web")).toContain("started");
  });
}

async function nodeProblems(): Promise<string> {
  const all = await cluster.covey.json("problems");
  const ofNodes = all.filter(({ kind }) => kind === "node");
  return ofNodes.map(({ name, cause, message }) => `${name} ${cause}: ${message}\n`).join("");
}

async function expectNamed(problem: RegExp): Promise<void> {
  const begunMs = performance.now();
  await waitToPass("the problem", { ...patience, deadlineMs: 60_000 }, async () =>
    expect(await nodeProblems()).toMatch(problem),
  );
  const seconds = Math.round((performance.now() - begunMs) / 1000);
  const said = await nodeProblems();
  process.stderr.write(`after ${seconds} s: ${said}`);
  expect(said).not.toMatch(/^h[13] /m);
  expect((await covey.tries("status", "--check")).code).toBe(3);
}

async function expectCleared(): Promise<void> {
  await waitToPass("the problem to end", patience, async () =>
    expect(await nodeProblems()).toBe(""),
  );
}

let usualSettings: object;

/** Removes Docker's rules in between, as a reboot would. */
async function restartDocker(settings: object = {}): Promise<void> {
  await sh(`pid=$(cat /var/run/docker.pid); kill "$pid"
    while [ -e /var/run/docker.pid ]; do sleep 0.2; done
    iptables -P FORWARD ACCEPT; iptables -F; iptables -t nat -F
    echo '${JSON.stringify({ ...usualSettings, ...settings })}' >/etc/docker/daemon.json`);
  await host().startEngine();
  await waitToPass("Docker", patience, () => host().engine("GET", "/version"));
}

function dropping(hook: string, rule: string): string {
  return `nft 'add table inet admin; add chain inet admin c { type filter hook ${hook} priority 0; }; add rule inet admin c ${rule} drop'`;
}
const remains = "docker ps -a --format '{{.Names}}'; docker images; nft list tables";
const undrop = "nft delete table inet admin";

describeWith("Docker", dockerProbe, "a node's self-test", () => {
  describeWith("a lab", missingForLab, "on a broken host", () => {
    let installed: string;

    beforeAll(async () => {
      await cluster.up(3, [demoImage]);
      await useContainerdStore(cluster.lab, "h3");
      usualSettings = JSON.parse(await sh("cat /etc/docker/daemon.json")) as object;
      await sh(dropping("input", 'iifname "docker0" ct state new'));
      const outcome = await cluster.deploy(() => undefined);
      expectDone(outcome);
      installed = outcome.text.replace(/\s+/g, " ");
      await sh(undrop);
      await expectCleared();
      expectDone(await cluster.deploy(program));
      await expectServiceWorks();
    }, 900_000);
    afterAll(() => cluster.down());

    it("is reported by the deploy that installs the node", () => {
      expect(installed).toMatch(/Node 'h2' fails its self-test.*input from the interface docker0/);
      expect(installed).not.toMatch(/Node 'h[13]' fails/);
    });

    it("passes each check on request, and leaves nothing", async () => {
      const { code, stdout } = await covey.tries("doctor");
      process.stderr.write(stdout);
      expect([code, stdout.match(/^h\d +\w+ +ok /gm)?.length]).toEqual([0, 3 * 10]);
      await waitToPass("no remains", patience, async () =>
        expect(await sh(remains)).not.toContain("self-test"),
      );
    });

    it("does not run for ordinary starts of tasks", async () => {
      await covey.tries("doctor", "h2");
      const [since, before] = [Date.now() / 1000, await sh(`echo ${web}`)];
      await sh(`docker run -d --rm --name other -p 8000:80 ${cluster.image(demoImage)}`);
      // Before this update stops the instance, the node compares its rules.
      await cluster.covey("restart", "web");
      await waitToPass("a successor", patience, async () =>
        expect(await sh(`echo ${web}`)).not.toBe(before),
      );
      await expectServiceWorks();
      const events = await sh(
        `docker events --since ${since} --until 0s -f event=create; docker rm -f other`,
      );
      expect(events).toContain("covey-web");
      expect(events).not.toContain("self-test");
    });

    it("keeps the healthy instance through a restart right after 'flush ruleset'", async () => {
      const before = await sh(`echo ${web}`);
      await sh("nft flush ruleset");
      await cluster.covey("restart", "web");
      await expectNamed(/h2 self-test-start: .*rules are gone.*systemctl restart docker/);
      await waitToPass("the update to wait", patience, async () => {
        expect(await cluster.covey("why", "web")).toContain("node 'h2' fails its self-test");
      });
      expect(await sh(`echo ${web}`)).toBe(before);
      await restartDocker();
      await expectCleared();
      await expectServiceWorks();
    });

    it.each([
      [
        "an input chain like ufw's",
        `iptables -N ufw-user-input; iptables -A INPUT -j ufw-user-input
         iptables -A INPUT -i docker0 -m conntrack --ctstate NEW -j DROP`,
        /self-test-dns: .*ufw allow in on docker0[^]*self-test-link/,
        "iptables -F INPUT; iptables -X ufw-user-input",
      ],
      [
        "a rule of legacy iptables against DNS",
        "iptables-legacy -A INPUT -p udp --dport 53 -j DROP",
        /self-test-dns: .*accept input from the interface docker0/,
        "iptables-legacy -F INPUT",
      ],
      [
        "forwarding that is switched off",
        "sysctl -w net.ipv4.ip_forward=0",
        /self-test-outbound: .*sysctl -w net.ipv4.ip_forward=1/,
        "sysctl -w net.ipv4.ip_forward=1",
      ],
      [
        "a forward chain that drops",
        dropping("forward", ""),
        /self-test-outbound: .*accept forwarding/,
        undrop,
      ],
      [
        "tasks' ports that are closed to other nodes",
        "iptables -I DOCKER-USER ! -i docker0 -m conntrack --ctstate NEW -j DROP",
        /self-test-inbound: .*DOCKER-USER/,
        "iptables -D DOCKER-USER 1",
      ],
      [
        "a closed port of the agent",
        dropping("input", "tcp dport 7441"),
        /self-test-peers: h1, h3 cannot connect to its TCP port 7441: allow/,
        undrop,
      ],
    ])("names %s", async (_, harm, problem, remedy) => {
      await sh(harm);
      await expectNamed(problem).finally(() => sh(remedy));
      await expectCleared();
    });

    it("names a wrong clock", async () => {
      await host().skew(8 * 86_400 + 60);
      await expectNamed(/h2 self-test-clock: its clock is 8 d ahead of .*set-ntp/).finally(() =>
        host().skew(0),
      );
      await expectCleared();
    });

    it.each([
      { icc: false },
      { dns: ["127.0.0.9"], "dns-search": ["example.invalid"] },
      { "log-driver": "none" },
      { "log-driver": "syslog", "log-opts": { "syslog-address": "tcp://127.0.0.1:9" } },
    ])("passes, and services work, with %j", async (settings) => {
      await restartDocker(settings);
      await expectServiceWorks();
      expect(await covey.tries("doctor", "h2")).toMatchObject({ code: 0 });
      expect(await nodeProblems()).toBe("");
    });

    it.each([
      [{ iptables: false }, /self-test-outbound: .*remove "iptables": false/],
      [{ "ip-masq": false }, /self-test-outbound: .*"ip-masq": false/],
      [{ bridge: "none", bip: undefined }, /self-test-\w+: .*remove "bridge": "none"/],
      [{ "userns-remap": "default" }, /self-test-\w+: .*remove "userns-remap"/],
      [
        { "default-runtime": "gone", runtimes: { gone: { path: "/bin/false" } } },
        /self-test-start: .*remove "default-runtime"/,
      ],
    ])("names the setting %j", async (settings, problem) => {
      await restartDocker(settings);
      await expectNamed(problem).finally(() => restartDocker());
      await expectCleared();
    });

    it("names the missing userland proxy, which breaks only links to the own node", async () => {
      await restartDocker({ "userland-proxy": false });
      try {
        await expectNamed(/self-test-link: .*remove "userland-proxy": false/);
        await waitToPass("the services", patience, () =>
          sh(`docker exec ${web} ${get("far")} && ${get(`${host().address}:${webPort + 1}`)}`),
        );
        await expect(sh(`docker exec ${web} ${get("near")}`)).rejects.toThrow();
      } finally {
        await restartDocker();
      }
      await expectCleared();
    });

    it("blames nobody for a dead peer, and needs no master", async () => {
      await host("h1").kill();
      await waitToPass("the verdict", patience, async () => {
        const { code, stdout } = await covey.tries(
          "doctor",
          "--api",
          `https://${host().address}:7440`,
        );
        expect(stdout).toMatch(/master +error[^]*h1 +agent +error +it is dead[^]*h2 +inbound +ok/);
        expect(stdout).not.toMatch(/^h[23] +(?!agent)\w+ +(error|warning)/m);
        expect(code).toBe(3);
      }).finally(() => cluster.lab.boot("h1"));
      await expectCleared();
      await expectServiceWorks();
    });

    it("leaves nothing after a kill in the middle of a test and a destroy", async () => {
      expectDone(await cluster.deploy(() => undefined));
      await sh(`agents="$(${findSupervisors}) $(${findAgents})"
        ${dropping("input", 'iifname "docker0"')}
        until docker ps -a | grep -q self-test; do sleep 0.2; done; kill -KILL $agents`);
      expect((await sh(remains)).match(/self-test/g)).toHaveLength(3);
      expectDone(await cluster.project.destroy());
      expect(await sh(remains)).not.toContain("self-test");
    });
  });
});
