/** A shop on three hosts, in the words of the last release: HTTPS, domains, jobs, and volumes of each form. */
import type { ApiClient } from "../../agent/src/contract/index";
import { coveyApi } from "../../scripts/covey";
import { ensureHaproxyImage } from "../../scripts/images/haproxy-image";
import { ensureOldResticImage } from "../../scripts/images/restic-image";
import { AcmeServer, ensureCaddy } from "../../scripts/lab/acme-server";
import { demoImage, haproxyImage } from "../../scripts/paths";
import type { ReleasedVersion } from "../../scripts/released";
import { waitFor } from "../../scripts/wait";
import { LabCluster, type Program } from "./lab-cluster";

/** The load balancer names this one. */
export const shopDomain = "shop.example.test";
/** The service `blog` names this one, and only that service has the page. */
export const blog = { domain: "blog.example.test", page: "/post.html" } as const;
/** The host of each form's volume. The volume and the service that mounts it have the form's name. */
export const hostOfForm = { directory: "h1", image: "h2", btrfs: "h3" } as const;

export class ReleasedShop {
  readonly place = new LabCluster();
  /** The certificate of the ACME server's root. */
  root = "";
  /** The services that stay behind a bridge when the cluster gets its network. */
  readonly keepsBridge = new Set<string>();
  #directory = "";
  #restic = "";

  /** Starts the hosts and the ACME server. The project then has that release's provider. */
  async up(release: ReleasedVersion, moreImages: readonly string[] = []): Promise<void> {
    const { lab } = this.place;
    await ensureCaddy();
    await ensureHaproxyImage(() => undefined);
    this.#restic = await ensureOldResticImage(() => undefined);
    await this.place.up(3, [haproxyImage, this.#restic, ...moreImages], release);
    const volumes = "/var/lib/covey/lab/h3.volumes";
    await lab
      .host("h3")
      .shell(
        `truncate -s 2G /tmp/b && mkfs.btrfs -q /tmp/b && mkdir -p ${volumes} && mount -o loop /tmp/b ${volumes}`,
      );
    const line = `${lab.host("h2").address} ${shopDomain} ${blog.domain}`;
    for (const host of lab.hosts) await host.shell(`echo '${line}' >> /etc/hosts`);
    const authority = new AcmeServer(lab.host("h1"));
    this.#directory = authority.directory;
    this.root = await authority.start();
  }

  /** The load balancer is on h2: ports 443 and 8080 lead to `web`, 7000 to one instance by TCP. */
  program(greeting: string): Program {
    return (cluster, covey) => {
      const { Constraint, Health, Schedule, Size } = covey;
      const image = this.place.image(demoImage);
      const served = { image, port: 80, cpus: 0.25, health: Health.tcp() };
      const on = (node: string) => ({ constraints: [Constraint.like("node", node)] });
      const web = cluster.addService("web", {
        ...served,
        instances: 3,
        constraints: [Constraint.unique("node")],
        env: { GREETING: greeting },
      });
      cluster.addService("blog", {
        ...served,
        instances: 2,
        command: ["sh", "-c", `echo post > /www${blog.page}; exec httpd -f -p 80 -h /www`],
        domains: [blog.domain],
      });
      // The default, midnight, may fall into a test.
      const every = Schedule.cron("0 3 29 2 *", "UTC");
      const backup = { ...this.place.repository(this.#restic), every, memory: Size.mebibytes(256) };
      for (const form of ["directory", "image", "btrfs"] as const) {
        const volume = cluster.addVolume(form, {
          size: Size.mebibytes(64),
          form,
          ...on(hostOfForm[form]),
          ...(form === "image" && { backup }),
        });
        const command = ["sh", "-c", "echo up > /data/index.html; exec httpd -f -p 80 -h /data"];
        cluster.addService(form, {
          ...served,
          command,
          volumes: [volume.at("/data")],
          ...(this.keepsBridge.has(form) && { network: "bridge" }),
        });
      }
      const job = (script: string) => ({ image, cpus: 0.1, command: ["sh", "-c", script] });
      const report = cluster.addJob("report", {
        ...job("echo reported"),
        schedule: Schedule.cron("0 3 29 2 *", "Asia/Shanghai"),
      });
      cluster.addJob("mail", { ...job("echo mailed"), after: [report], parallel: 2 });
      cluster.addJob("broken", job("echo no; exit 3"));
      cluster.addJob("long", job("while :; do sleep 1; done"));
      cluster.addLoadBalancer("front", {
        image: this.place.image(haproxyImage),
        address: "any",
        servesDomains: true,
        ...on("h2"),
        listeners: [
          { port: 443, service: web },
          { port: 8080, service: web },
          { port: 7000, mode: "tcp", service: "directory" },
        ],
        https: { domains: [shopDomain], directory: this.#directory, directoryCa: this.root },
      });
    };
  }

  /** The configuration of h1's agent, which has the cluster's secrets. */
  async agentConfig(): Promise<AgentSecrets> {
    const text = await this.place.lab.host("h1").shell("cat /var/lib/covey/lab/h1/agent.json");
    return JSON.parse(text) as AgentSecrets;
  }

  /** The caller closes it. */
  async client(): Promise<ApiClient> {
    const { token, tls } = await this.agentConfig();
    const endpoints = this.place.lab.hosts.map(({ address }) => `https://${address}:7440`);
    return coveyApi({ endpoints, token, ca: tls.ca, timeoutMs: 30_000 });
  }

  /** Runs a script in the directory of a form's volume. */
  inVolume(form: string, script: string): Promise<string> {
    return this.place.covey("exec", form, "sh", "-c", `cd /data; ${script}`);
  }
}

interface AgentSecrets {
  readonly token: string;
  readonly tls: { readonly ca: string };
  readonly consul: { readonly token: string };
}

/** Waits until the job has this many runs in this state. */
export async function runsIn(
  client: ApiClient,
  job: string,
  state: string,
  count = 1,
): Promise<void> {
  await waitFor(
    { what: `${count} ${state} of ${job}`, deadlineMs: 120_000, everyMs: 500 },
    async () => {
      const states = (await client.runs(job)).map((run) => run.state);
      if (states.filter((one) => one === state).length < count) throw new Error(states.join(", "));
      return true;
    },
  );
}
