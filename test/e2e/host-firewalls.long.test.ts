/** `prepare` with the real ufw (h1, and h3, which joins later) and firewalld (h2) on hosts of the lab. */
import { describeWith } from "../../agent/test/needs";
import { run } from "../../scripts/command";
import { ensureHaproxyImage } from "../../scripts/images/haproxy-image";
import { upgradeDocker } from "../../scripts/lab/docker-upgrade";
import { missingForLab } from "../../scripts/lab/lab-programs";
import { demoImage, haproxyImage } from "../../scripts/paths";
import { waitFor, waitToPass } from "../../scripts/wait";
import { installOnHosts } from "./host-packages";
import { LabCluster, type Program } from "./lab-cluster";
import { accepts } from "./open-ports";
import { expectDone } from "./terraform-project";

jest.setTimeout(900_000);

/** Without Covey's own firewall, only that of the machine keeps strangers out. */
const open = { voters: 1, survives: 0, firewall: false };
const cluster = new LabCluster({ ...open, prepare: false });
const host = (name: string) => cluster.lab.host(name);
const patiently = { deadlineMs: 600_000 };
const patience = { deadlineMs: 180_000, everyMs: 1000 };
const all = ["h1", "h2", "h3"];
/** The administrator of h1 has opened the second, and closed the third. */
const listeners = [80, 8080, 8081];
let hasBalancer = false;
let rulesBefore: string[];

const program: Program = (on, { Size }) => {
  const small = { image: cluster.image(demoImage), memory: Size.mebibytes(32), killGraceMs: 0 };
  // Published ports would bypass both firewalls.
  const command = ["sh", "-c", "httpd -f -p $PORT_MAIN -h /www"];
  const ports = [{ name: "main", port: 0, hostPort: 31_100 }];
  const web = on.addService("web", { ...small, everywhere: true, network: "host", command, ports });
  const page = on.addService("page", { ...small, everywhere: true, port: 80 });
  on.addService("client", { ...small, everywhere: true, links: { page }, secrets: { key: "k" } });
  if (hasBalancer)
    on.addLoadBalancer("front", {
      image: cluster.image(haproxyImage),
      instances: 3,
      cpus: 1,
      listeners: listeners.map((port) => ({ port, service: web })),
    });
};

function on(name: string, script: string): Promise<string> {
  const [first, ...words] = host(name).enterCommand(["sh", "-ec", script]);
  return run(first, words, patiently);
}

/** As at a real boot, Docker starts after firewalld. */
async function startFirewalld(): Promise<void> {
  await on(
    "h2",
    `pid=$(cat /run/docker.pid); kill $pid; while [ -e /run/docker.pid ]; do sleep 0.2; done
      [ -S /run/dbus/system_bus_socket ] || service dbus start >/dev/null 2>&1; firewalld`,
  );
  await waitToPass("firewalld", patience, () => on("h2", "firewall-cmd --state"));
  await host("h2").startEngine();
  await waitToPass("Docker", patience, () => on("h2", "docker ps"));
}

function rulesOf(name: string): Promise<string> {
  const zones = "firewall-cmd --list-all-zones";
  return on(name, name === "h2" ? `${zones}; ${zones} --permanent` : "ufw show added");
}

function fetchFrom(name: string, urls: readonly string[]): Promise<string> {
  const gets = urls.map((url) => `busybox timeout 5 wget -q -O - http://${url}/`).join(" && ");
  return on(name, `docker exec $(docker ps -q --filter name=^covey-client) sh -c '${gets}'`);
}

/** Each node's container resolves a name, follows a link, and reaches a task on every node. */
function whole(nodes: readonly string[]): Promise<unknown> {
  const urls = [
    "page",
    "web.service.consul:31100",
    ...nodes.map((one) => `${host(one).address}:31100`),
  ];
  return waitToPass("all nodes to reach each other", patience, async () => {
    for (const name of nodes) await fetchFrom(name, urls);
    await cluster.covey("status", "--check");
  });
}

/** Each node's client reaches each node's `page` at the task's own address. */
function everyPortIsReached(): Promise<unknown> {
  return waitToPass("all tasks to reach each other", patience, async () => {
    const pages = (await cluster.covey.json("tasks")).filter(({ service }) => service === "page");
    expect(pages).toHaveLength(all.length);
    const urls = ["page", ...pages.map(({ networkAddress }) => networkAddress ?? "")];
    for (const name of all) await fetchFrom(name, urls);
    await cluster.covey("doctor");
  });
}

async function openToStranger(name: string): Promise<number[]> {
  const ports = [...listeners, 53, 7441, 8500, 31_100];
  const accepted = await Promise.all(ports.map((port) => accepts(host(name).address, port)));
  return ports.filter((_, index) => accepted[index]);
}

describeWith(
  "a lab",
  () => missingForLab(),
  "machines with their own firewall",
  () => {
    beforeAll(async () => {
      await ensureHaproxyImage(() => undefined);
      await cluster.up(3, [demoImage, haproxyImage]);
      await installOnHosts("ufw", [host("h1"), host("h3")]);
      await installOnHosts("firewalld", [host("h2")]);
      for (const name of ["h1", "h3"])
        await on(name, "ufw allow 22/tcp; ufw logging off; ufw --force enable");
      await on("h1", "ufw allow 8080 comment mine; ufw deny log 8081");
      await startFirewalld();
      // A reload by Covey would drop this rule.
      await on("h2", "firewall-cmd --add-port=9999/tcp");
      rulesBefore = await Promise.all(all.map(rulesOf));
    });
    afterAll(() => cluster.down());

    it("are named in the plan without `prepare`, with the commands", async () => {
      cluster.write(program);
      const { text } = await cluster.project.plan();
      expect(text).toContain(`ufw allow in on docker0 to ${host("h1").address}`);
      expect(text).toMatch(/node 'h2'.*firewalld is active.*firewall-cmd --reload/s);
    });

    it("are opened for nodes and containers, and not for strangers", async () => {
      cluster.options = open;
      expectDone(await cluster.deploy(program, ["h3"]));
      await whole(["h1", "h2"]);
      for (const name of ["h1", "h2"]) expect(await openToStranger(name)).toEqual([]);
      expectDone(await cluster.project.plan());
    });

    it("are opened for a later node and load balancer, unless the administrator denies it", async () => {
      hasBalancer = true;
      expectDone(await cluster.deploy(program));
      await whole(all);
      expect(await Promise.all(all.map(openToStranger))).toEqual([
        [80, 8080],
        listeners,
        listeners,
      ]);
    });

    it("are opened again after a reset, and stay open after a reload", async () => {
      await on("h3", "ufw --force reset; ufw allow 22/tcp; ufw --force enable");
      await on(
        "h2",
        "firewall-cmd --query-port=9999/tcp; firewall-cmd --reload; firewall-cmd --add-port=9999/tcp",
      );
      expect(await openToStranger("h2")).toEqual(listeners);
      await whole(all);
    });

    it("let the cluster network through, with Docker 20.10 after the doctor's advice", async () => {
      cluster.options = {
        voters: 1,
        survives: 0,
        firewall: { closeAnyway: true },
        network: { isolation: "enforce" },
      };
      cluster.project.deadlineMs = patiently.deadlineMs;
      // The deploy waits to replace the instances on h2, until that node passes its self-test.
      const deployed = cluster.deploy(program);
      const advice = await waitFor("the advice", patience, async () => {
        const said = (await cluster.covey.tries("doctor", "--json")).stdout;
        return said.match(/(?<=')firewall-cmd [^']+/g) ?? undefined;
      });
      await on("h2", advice.join("; "));
      expectDone(await deployed);
      await everyPortIsReached();
    });

    it("let the cluster network through with a current Docker, without further rules", async () => {
      await on("h2", "firewall-cmd --permanent --zone=trusted --remove-interface=covey-wg");
      await upgradeDocker(cluster.lab, "h2");
      await startFirewalld();
      await everyPortIsReached();
      await on("h2", "firewall-cmd --reload; firewall-cmd --add-port=9999/tcp");
      await everyPortIsReached();
      cluster.options = open;
      expectDone(await cluster.deploy(program));
      await whole(all);
    });

    it("are closed for a node and a load balancer that are removed", async () => {
      hasBalancer = false;
      expectDone(await cluster.deploy(program, ["h3"]));
      await waitToPass("the rules to go", patience, async () => {
        for (const rules of await Promise.all(["h1", "h2"].map(rulesOf))) {
          expect(rules).not.toContain(host("h3").address);
          expect(rules).not.toMatch(/\b80\b/);
        }
      });
    });

    it("have exactly their former rules after a destroy, even if they are switched off", async () => {
      await on("h1", "ufw disable");
      await on(
        "h2",
        "pid=$(cat /run/firewalld.pid); kill $pid; while [ -e /proc/$pid ]; do sleep 0.2; done",
      );
      expectDone(await cluster.project.destroy());
      await startFirewalld();
      await on("h2", "firewall-cmd --add-port=9999/tcp");
      expect(await Promise.all(all.map(rulesOf))).toEqual(rulesBefore);
      for (const name of all) await on(name, "test ! -e /run/covey");
    });
  },
);
