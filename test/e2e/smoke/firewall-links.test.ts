/**
 * A firewall, encryption, an isolating network and a link on two hosts of the lab, with the current
 * Docker. The machine that runs the test is a stranger.
 */
import { describeWith, dockerProbe } from "../../../agent/test/needs";
import { currentDockerIfThere } from "../../../scripts/lab/current-docker";
import { missingForLab } from "../../../scripts/lab/lab-programs";
import { demoImage } from "../../../scripts/paths";
import { waitFor, waitToPass } from "../../../scripts/wait";
import { LabCluster, type Program } from "../lab-cluster";
import { accepts, openToStrangers } from "../open-ports";
import { expectDone } from "../terraform-project";

jest.setTimeout(420_000);

const [privatePort, publicPort] = [31_100, 31_200];
/** `web` does not declare it, and logs the address of each client there. */
const undeclaredPort = 82;
const patience = { deadlineMs: 120_000, everyMs: 500 };
const nodes = ["h1", "h2"];
const page = "hello from h2";

describeWith("Docker", dockerProbe, "a cluster with a firewall", () => {
  describeWith("a lab", missingForLab, "on two hosts", () => {
    const cluster = new LabCluster({
      voters: 1,
      isStranger: true,
      network: { isolation: "enforce" },
    });

    const program: Program = (on, { Constraint, Health, Size }) => {
      const small = { image: cluster.image(demoImage), memory: Size.mebibytes(32), killGraceMs: 0 };
      const web = on.addService("web", {
        ...small,
        files: { "/pages/index.html": page },
        command: [
          "sh",
          "-c",
          `httpd -p 81 -h /pages; httpd -f -v -p 0.0.0.0:${undeclaredPort} -h /pages & httpd -f -p 80 -h /pages`,
        ],
        ports: [
          { name: "main", port: 80, hostPort: privatePort },
          { name: "open", port: 81, hostPort: publicPort, public: true },
        ],
        health: Health.http("/"),
        constraints: [Constraint.cluster("node", "h2")],
      });
      on.addService("client", {
        ...small,
        command: ["sleep", "1d"],
        links: { backend: web },
        constraints: [Constraint.cluster("node", "h1")],
      });
      for (const node of nodes)
        on.addService(`unlinked-${node}`, {
          ...small,
          command: ["sleep", "1d"],
          constraints: [Constraint.cluster("node", node)],
        });
    };

    const fetching = (address: string): string[] => [
      "busybox",
      "timeout",
      "10",
      "wget",
      "-qO-",
      `http://${address}/`,
    ];

    const pageForClient = (address: string): Promise<string> =>
      waitFor({ what: `an answer from ${address}`, ...patience }, () =>
        cluster.covey("exec", "client", ...fetching(address)),
      );

    const addressOf = async (service: string): Promise<string> =>
      (await cluster.covey("exec", service, "hostname", "-i")).trim();

    beforeAll(async () => {
      cluster.options = { ...cluster.options, docker: await currentDockerIfThere() };
      await cluster.up(2, []);
      expectDone(await cluster.deploy(program));
    });
    afterAll(() => cluster.down());

    it("leads a link to a service on the other host", async () => {
      expect(await pageForClient("backend")).toBe(page);
    });

    it("carries an undeclared port through the link, with the client's own address", async () => {
      expect(await pageForClient(`backend:${undeclaredPort}`)).toBe(page);
      const client = await addressOf("client");
      await waitToPass("the client's address in the log", patience, async () => {
        const { stdout, stderr } = await cluster.covey.tries("logs", "web");
        expect(stdout + stderr).toContain(`${client}:`);
      });
    });

    it("refuses clients without a link on both hosts, and names them", async () => {
      const targets = [await addressOf("web"), `${cluster.lab.host("h2").address}:${privatePort}`];
      for (const target of targets) {
        expect(await pageForClient(target)).toBe(page);
        for (const node of nodes) {
          const { stderr } = await cluster.covey.tries(
            "exec",
            `unlinked-${node}`,
            ...fetching(target),
          );
          expect(stderr).toContain("Connection refused");
        }
      }
      await waitToPass("the problem 'not-linked'", patience, async () => {
        const problems = JSON.stringify(await cluster.covey.json("problems"));
        for (const text of ["not-linked", "unlinked-h1", "unlinked-h2"])
          expect(problems).toContain(text);
      });
    });

    it("has sealed both nodes, and routes their traffic through WireGuard", async () => {
      expect((await cluster.covey.json("status")).encryption?.state).toBe("encrypted");
      const route = `ip route get ${cluster.lab.host("h2").address} ipproto tcp dport ${privatePort}`;
      expect(await cluster.lab.host("h1").shell(route)).toContain("dev covey-wg");
    });

    it("refuses a stranger at a port that the other node reaches", async () => {
      const { address } = cluster.lab.host("h2");
      expect(await pageForClient(`${address}:${privatePort}`)).toBe(page);
      expect(await accepts(address, privatePort)).toBe(false);
    });

    it("opens only the public port to strangers, besides SSH and the API", async () => {
      expect(await openToStrangers(cluster.lab)).toEqual([`h2:${publicPort}`]);
    });
  });
});
