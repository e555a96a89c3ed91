/**
 * Aliases, links in DNS and undeclared ports on two hosts of the lab, with a firewall. The clients
 * run on h2, which is not the master. The steps build on each other.
 */
import { describeWith, dockerProbe } from "../../agent/test/needs";
import { findAgents, findSupervisors, startAgents } from "../../scripts/lab/agents";
import { missingForLab } from "../../scripts/lab/lab-programs";
import { waitFor } from "../../scripts/wait";
import { LabCluster, type Program } from "./lab-cluster";
import { buildProbeImage, probeImage } from "./links/probe-image";
import { expectDone } from "./terraform-project";

jest.setTimeout(400_000);

const cluster = new LabCluster({ voters: 1, isStranger: true, encryption: false });
const patience = { deadlineMs: 90_000, everyMs: 1000 };
const shell = async (command: string) => (await cluster.lab.host("h2").shell(command)).trim();
const containerOf = (name: string) => `$(docker ps -q --filter 'name=^covey-${name}\\.')`;
const inside = (name: string, command: string) =>
  shell(`docker exec ${containerOf(name)} ${command}`);
const inspect = (name: string, format: string) =>
  shell(`docker inspect -f '${format}' ${containerOf(name)}`);
const addressOf = (name: string) =>
  inspect(name, "{{range .NetworkSettings.Networks}}{{.IPAddress}}{{end}}");
const linkOf = async (name: string) =>
  /^(\S+)\s+db$/m.exec(await inside(name, "cat /etc/hosts"))?.[1] ?? "none";

async function dig(name: string, question: string, server = "127.0.0.11"): Promise<string> {
  return shell(`nsenter -n -t ${await inspect(name, "{{.State.Pid}}")} dig @${server} ${question}`);
}

function program(isMended: boolean): Program {
  return (on, { Constraint, Health, Size }) => {
    const task = (name: string, node = "h2") => ({
      image: cluster.image(probeImage),
      memory: Size.mebibytes(64),
      killGraceMs: 0,
      env: { NAME: name },
      constraints: [Constraint.cluster("node", node)],
    });
    const first = "nslookup db >/tmp/first && nslookup me >>/tmp/first; exec probe serve";
    const app = (name: string, links: Record<string, string>) =>
      on.addService(name, {
        ...task(name),
        command: ["sh", "-c", first],
        container: { aliases: ["me", "My_Api.local"] },
        health: Health.command(["ask-musl", "tcp", "me", "80"]),
        links,
      });
    app("shop", { db: "db", "db.example": "db", worker: "worker", idle: "idle" });
    app("blog", { db: "blog-db" });
    on.addService("db", { ...task("db", "h1"), port: 80 });
    const container = { hostname: "db", aliases: ["db"] };
    on.addService("blog-db", { ...task("blog-db"), port: 80, container });
    on.addService("worker", { ...task("worker", "h1"), ...(isMended && { port: 80 }) });
    on.addService("idle", { ...task("idle"), port: 80, instances: 0 });
    on.addService("plain", { ...task("plain"), links: { db: "blog-db", "db.example": "db" } });
    for (const db of ["db", "blog-db"])
      on.addJob(`ask-${db}`, {
        ...task("job"),
        command: ["sh", "-c", "nslookup db && nslookup me"],
        container: { aliases: ["me"] },
        links: { db },
      });
  };
}

async function problems(): Promise<Record<string, string>> {
  const all = await cluster.covey.json("problems");
  const own = all.filter(({ cause }) => cause === "undeclared-port");
  return Object.fromEntries(own.map(({ name, message }) => [name, message]));
}

describeWith("Docker", dockerProbe, "the names of a container", () => {
  describeWith("a lab", missingForLab, "on two hosts", () => {
    beforeAll(async () => {
      await buildProbeImage();
      await cluster.up(2, [probeImage]);
      expectDone(await cluster.deploy(program(false)));
    }, 900_000);
    afterAll(() => cluster.down());

    it.each(["shop", "blog"])("resolve from the first instruction of %s on", async (name) => {
      const found = (await inside(name, "cat /tmp/first")).match(/(?<=^Address: )\S+/gm);
      expect(found).toEqual([await linkOf(name), await addressOf(name)]);
    });

    it.each(["ask-glibc", "ask-musl", "probe ask"])(
      "lead '%s' to itself and to its own db",
      async (ask) => {
        expect(await inside("shop", `${ask} tcp MY_API.local 80`)).toBe("shop h2");
        expect(await inside("blog", `${ask} udp me 53`)).toBe("blog h2");
        expect(await inside("blog-db", `${ask} udp db 53`)).toBe("blog-db h2");
        expect(await inside("shop", `${ask} tcp db 80`)).toBe("db h1");
        expect(await inside("blog", `${ask} tcp db 80`)).toBe("blog-db h2");
      },
    );

    it.each(["+notcp", "+tcp"])("are answered at 127.0.0.11 with %s", async (how) => {
      for (const name of ["db", "dB.Example"])
        expect(await dig("shop", `+short ${how} ${name}`)).toBe(await linkOf("shop"));
      for (const name of ["db", "me", "ME"])
        expect(await dig("shop", `${how} ${name} AAAA`)).toMatch(/NOERROR[^]*ANSWER: 0/);
      expect(await dig("blog", `+short ${how} db.example`)).toBe("");
      expect(await dig("shop", `+short ${how} db.service.consul`)).toBe(
        cluster.lab.host("h1").address,
      );
    });

    it("are answered without aliases too, also with a dot", async () => {
      const { address } = cluster.lab.host("h2");
      expect(await dig("plain", "+short db", address)).toBe(await linkOf("plain"));
      expect(await dig("plain", "+short db.example", address)).toMatch(/^\d+(\.\d+){3}$/);
    });

    it("do not pass to the next container with the same address", async () => {
      const run = async (job: string) =>
        (await cluster.covey("run", job)).match(/(?<=Address: )\S+/g) ?? [];
      const [link, own] = await run("ask-db");
      expect(link).toBe(await linkOf("shop"));
      expect(await run("ask-blog-db")).toEqual([await linkOf("blog"), own]);
    });

    it("keep their network behind the firewall", async () => {
      expect(await shell("nft list set inet covey_lab_h2 task_bridges")).toContain("br-covey");
    });

    it("raise a problem for an undeclared port, until it is declared", async () => {
      await shell(`ip route add default via ${cluster.lab.host("h1").address}`);
      // A table that is set again gets another handle.
      const handle = () => shell("nft -a list table inet covey_lab_h2_links | sed -n 1p");
      const before = await handle();
      for (const target of ["tcp idle 80", "tcp worker 80", "udp db 53"])
        expect(await inside("shop", `probe ask ${target}`)).toContain("refused");
      await inside(
        "blog",
        "busybox sh -c 'for p in $(seq 100 199); do ask-musl tcp db $p; done; true'",
      );
      await waitFor("three problems", patience, async () => {
        expect(await problems()).toEqual({
          worker: expect.stringMatching(/from shop .* 80\/tcp, .*'ports'/) as string,
          db: expect.stringContaining("53/udp") as string,
          "blog-db": expect.stringMatching(/from blog .* and more,/) as string,
        });
        return true;
      });
      expect(await handle()).toBe(before);
      expectDone(await cluster.deploy(program(true)));
      expect(await problems()).not.toHaveProperty("worker");
    });

    it("resolve while the agent is down", async () => {
      await shell(`kill -KILL $(${findSupervisors}) $(${findAgents})`);
      expect(await dig("blog", "+short db")).toBe(await linkOf("blog"));
      expect(await dig("blog", "+short me")).toBe(await addressOf("blog"));
      await shell(startAgents());
    });

    it("leave no network after a destroy", async () => {
      await waitFor("a whole cluster", patience, async () => {
        expectDone(await cluster.project.plan());
        return true;
      });
      expectDone(await cluster.project.destroy());
      expect(await shell("docker network ls")).not.toContain("covey");
    });
  });
});
