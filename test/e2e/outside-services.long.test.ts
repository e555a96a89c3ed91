/** `covey scheduler`: the services framework as a separate process, with a principal's token. */
import { spawn, type ChildProcess } from "node:child_process";
import { createHash, randomBytes } from "node:crypto";
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { consulProbe } from "../../agent/test/consul/consul-binary";
import { docker } from "../../agent/test/docker/engine";
import { describeWith, dockerProbe } from "../../agent/test/needs";
import type { ServiceInput, TaskView } from "../../agent/src/contract/index";
import { LocalAgents } from "../../scripts/lab/local-agents";
import { agentBundle, demoImage } from "../../scripts/paths";
import { waitFor } from "../../scripts/wait";

jest.setTimeout(180_000);

const word = "by a secret";

const web = (instances: number): ServiceInput => ({
  name: "web",
  image: demoImage,
  instances,
  cpus: 0.1,
  memMiB: 16,
  ports: [{ name: "http", containerPort: 80 }],
  command: [
    "sh",
    "-c",
    "cat /run/secrets/word > /www/index.html; exec busybox httpd -f -p 80 -h /www",
  ],
  readiness: { kind: "http", port: "http" },
  provision: { secrets: { word } },
});

/** The process of `covey scheduler` and its output. */
class Outside {
  readonly said: string[] = [];
  readonly #folder = mkdtempSync(join(tmpdir(), "covey-outside-"));
  readonly #token = randomBytes(24).toString("hex");
  #process: ChildProcess | undefined;

  constructor(private readonly cluster: LocalAgents) {}

  get principal(): { name: string; tokens: string[] } {
    const digest = createHash("sha256").update(this.#token).digest("hex");
    return { name: "team", tokens: [digest] };
  }

  want(...services: ServiceInput[]): void {
    writeFileSync(this.#file("services.json"), JSON.stringify(services));
  }

  start(role = "eng"): void {
    writeFileSync(this.#file("token"), this.#token, { mode: 0o600 });
    writeFileSync(this.#file("ca.pem"), this.cluster.ca);
    const apis = this.cluster.agents.flatMap(({ name }) => ["--api", this.cluster.apiOf(name)]);
    const files = ["--token-file", this.#file("token"), "--ca-file", this.#file("ca.pem")];
    const words = ["scheduler", this.#file("services.json"), "--name", "team", "--role", role];
    const started = spawn(process.execPath, [agentBundle, ...words, ...apis, ...files], {
      stdio: ["ignore", "pipe", "inherit"],
    });
    this.#process = started;
    this.said.length = 0;
    createInterface({ input: started.stdout }).on("line", (line) => this.said.push(line));
  }

  async stop(signal: "SIGKILL" | "SIGTERM" = "SIGKILL"): Promise<void> {
    const running = this.#process;
    if (running?.exitCode !== null) return;
    running.kill(signal);
    await once(running, "exit");
  }

  async close(): Promise<void> {
    await this.stop();
    rmSync(this.#folder, { recursive: true, force: true });
  }

  #file(name: string): string {
    return join(this.#folder, name);
  }
}

describeWith("Docker", dockerProbe, "the services framework in a process of its own", () => {
  describeWith("Consul", consulProbe, "on a cluster of three", () => {
    const cluster = new LocalAgents({ title: "outside", net: "127.77.34" });
    const outside = new Outside(cluster);

    beforeAll(async () => {
      await cluster.startAll();
      await cluster.withClient((client) =>
        client.putPrincipal({
          ...outside.principal,
          rights: { register: ["eng"], launch: ["eng"] },
          certificates: [],
        }),
      );
    });
    afterAll(async () => {
      await outside.close();
      await cluster.close();
    });

    /** Waits until exactly this many instances run and are ready. */
    const served = async (instances: number): Promise<readonly TaskView[]> =>
      waitFor({ what: `${instances} instances to serve`, deadlineMs: 60_000 }, () =>
        cluster.withClient(async (client) => {
          const tasks = (await client.tasks()).filter(({ state }) => state === "TASK_RUNNING");
          const ready = tasks.filter(({ healthy }) => healthy === true);
          const whole = ready.length === instances && tasks.length === instances;
          return whole && cluster.containers().length === instances ? tasks : undefined;
        }),
      ).catch((error: unknown) => {
        throw new Error(`heard last: ${outside.said.slice(-5).join("\n")}`, { cause: error });
      });

    it("runs a service, including settings for which Mesos' messages have no field", async () => {
      outside.want(web(2));
      outside.start();
      const tasks = await served(2);
      expect(tasks.map(({ framework, role }) => ({ framework, role }))).toEqual(
        tasks.map(() => ({ framework: "team", role: "eng" })),
      );
      const pages = tasks.map(async ({ address, ports }) => {
        const answer = await fetch(`http://${address}:${ports[0]?.hostPort ?? 0}/`);
        return answer.text();
      });
      expect(await Promise.all(pages)).toEqual([word, word]);
    });

    it("scales it, and replaces an instance that is killed", async () => {
      outside.want(web(3));
      const [first] = await served(3);
      docker("kill", first?.containerId ?? "");
      const three = await waitFor({ what: "its replacement", deadlineMs: 60_000 }, async () => {
        const tasks = await served(3);
        return tasks.every(({ id }) => id !== first?.id) ? tasks : undefined;
      });
      expect(three).toHaveLength(3);
    });

    it("says where a service will run, or why each node refuses it", async () => {
      const [one, two, drained] = cluster.agents.map(({ name }) => name);
      const said = async (what: string, ...parts: string[]): Promise<string> =>
        waitFor({ what, deadlineMs: 30_000 }, () =>
          outside.said.find((line) => parts.every((part) => line.includes(part))),
        );
      await cluster.withClient((client) => client.drain(drained ?? "", 60_000));
      await waitFor({ what: "the drained node to be left", deadlineMs: 60_000 }, async () => {
        const tasks = await served(3);
        return tasks.every(({ node }) => node !== drained);
      });
      outside.want(web(3), { ...web(2), name: "big", cpus: 1000 });
      const foreseen = await said("where it will go", '"service":"big"', '"outlook"');
      const found = await said("why it is nowhere", '"service":"big"', '"phase":"unplaceable"');
      for (const line of [foreseen, found]) {
        expect(line).toContain("no node takes an instance of 'big'");
        for (const name of [one, two])
          expect(line).toMatch(new RegExp(`${name}: needs 1000 cpus, [0-9.]+ free`));
        expect(line).toContain(`${drained}: it is being drained`);
      }
      await cluster.withClient((client) => client.undrain(drained ?? ""));
      outside.want(web(3));
    });

    it("finds its containers again after a change of master, and after its own death", async () => {
      const before = cluster.containers();
      const { name } = await cluster.withClient((client) => client.transfer());
      await cluster.attached(name);
      await served(3);
      await outside.stop();
      outside.start();
      await waitFor({ what: "it to know them", deadlineMs: 30_000 }, () =>
        outside.said.at(-1)?.includes('"phase":"running","wanted":3'),
      );
      expect(cluster.containers()).toEqual(before);
      outside.want(web(1));
      await served(1);
    });

    it("may use only the roles of its principal", async () => {
      await outside.stop("SIGTERM");
      outside.start("ads");
      const refusal = await waitFor({ what: "a refusal", deadlineMs: 20_000 }, () =>
        outside.said.find((line) => line.includes("refused the framework")),
      );
      expect(refusal).toContain("principal 'team' may not register a framework in role 'ads'");
      expect(cluster.containers()).toHaveLength(1);
    });
  });
});
