/** Port 80 of every node through an update, memory above the reservation, and a secret variable. */
import { type Cluster, Health, Size } from "@covey/constructs";
import { demoImage } from "../../scripts/paths";
import { LabCluster } from "./lab-cluster";
import { expectDone } from "./terraform-project";

jest.setTimeout(600_000);

const place = new LabCluster();
const hosts = ["h1", "h2", "h3"];
const unseen = "unseen-8812";
const password = (version: string): string => `${unseen}-${version}\n$2y$05$a=b`;

const program = (version: string) => (cluster: Cluster) => {
  const common = {
    image: place.image(demoImage),
    memory: Size.mebibytes(32),
    memoryLimit: Size.mebibytes(96),
    secretEnv: { PASSWORD: password(version) },
  };
  const serve = 'mkdir /site; printf %s "$PASSWORD" > /site/index.html; httpd -f -p 8080 -h /site';
  cluster.addService("web", {
    ...common,
    instances: 3,
    command: ["sh", "-c", serve],
    ports: [{ name: "http", port: 8080, hostPort: 80 }],
    health: Health.tcp({ intervalMs: 500 }),
  });
  for (const [name, amount] of Object.entries({ modest: "64M", greedy: "128M" })) {
    const use = `test -n "$PASSWORD" && exec dd if=/dev/zero of=/dev/null bs=${amount} count=1`;
    cluster.addJob(name, { ...common, cpus: 1, command: ["sh", "-c", use] });
  }
};

function answers(): Promise<string[]> {
  const read = async (host: string): Promise<string> =>
    (await fetch(`http://${place.lab.host(host).address}/`)).text();
  return Promise.all(hosts.map(read));
}

beforeAll(async () => {
  await place.up(hosts.length, [demoImage]);
  expectDone(await place.deploy(program("1")));
});
afterAll(() => place.down());

it("serves on port 80 of every node, and updates a secret that no plan shows", async () => {
  expect(await answers()).toEqual(hosts.map(() => password("1")));
  const deployed = await place.deploy(program("2"));
  expectDone(deployed);
  expect(deployed.text).toContain("(sensitive value)");
  expect(deployed.text).not.toContain(unseen);
  expect(await answers()).toEqual(hosts.map(() => password("2")));
  expectDone(await place.project.plan());
});

it("lets a job exceed its reservation, and kills it above its limit", async () => {
  await place.covey("run", "modest");
  await expect(place.covey("run", "greedy")).rejects.toThrow();
  expect(await place.covey("why", "greedy")).toContain("its limit of 96 MiB");
});

it("shows the secret in no answer and no label", async () => {
  const asked = [["services"], ["jobs"], ["tasks"], ["why", "web"], ["history", "web"]];
  const told = await Promise.all(asked.map((words) => place.covey(...words, "--json")));
  const labels = await place.lab.host("h1").shell("docker ps --no-trunc --format '{{.Labels}}'");
  expect(told[0]).toContain("PASSWORD");
  expect(labels).toContain("covey.spec");
  expect([...told, labels].join()).not.toContain(unseen);
});

it("warns in the plan of a port that the agent has, although the plan sends no secrets", async () => {
  place.write((cluster) => {
    program("2")(cluster);
    const ports = [{ name: "http", port: 80, hostPort: 7440 }];
    cluster.addService("clash", { image: place.image(demoImage), ports, secretEnv: { A: "b" } });
  });
  expect((await place.project.plan()).text).toMatch(/port 7440 belongs\s+to\s+Covey's\s+agent/);
});
