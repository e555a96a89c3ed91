/**
 * Packets stop at a scope's edge on default settings, on two hosts with the current Docker. An open
 * cluster follows the plan's refusal, and a second stack joins. The steps build on each other.
 */
import { join } from "node:path";
import { ExistingCluster, type Scope, type ServiceProps } from "@covey/constructs";
import { Constraint, Health, Size } from "@covey/constructs";
import { App, TerraformStack, Testing } from "cdktf";
import { describeWith } from "../../agent/test/needs";
import { findAgents, findSupervisors, startAgents } from "../../scripts/lab/agents";
import { currentDockerIfThere } from "../../scripts/lab/current-docker";
import { missingForLab } from "../../scripts/lab/lab-programs";
import { demoImage } from "../../scripts/paths";
import { waitToPass } from "../../scripts/wait";
import { LabCluster, type LabClusterOptions } from "./lab-cluster";
import { expectDone, TerraformProject } from "./terraform-project";

jest.setTimeout(900_000);

const site = new LabCluster({ voters: 1, isStranger: true });
const guest = new TerraformProject();
const { covey, lab } = site;
const patience = { deadlineMs: 120_000, everyMs: 500 };
/** Outside the nodes' range, as those of data systems are. */
const dbPorts = { prod: 5401, staging: 5402, blog: 5403 };
type Site = keyof typeof dbPorts;

let stages: Site[] = ["prod"];
let advice = "";
const more: Record<string, Partial<ServiceProps>> = {};

/** The servers run on h2. One client runs beside them, and one on h1. */
function addApp(place: Pick<Scope, "addService" | "addJob">, app: Site, prefix = ""): void {
  const small = { image: site.image(demoImage), memory: Size.mebibytes(32), killGraceMs: 0 };
  const on = (node: string) => ({ ...small, constraints: [Constraint.cluster("node", node)] });
  const add = (name: string, props: ServiceProps) =>
    place.addService(prefix + name, { ...props, ...more[`${app}-${name}`] });
  const serving = (port: number) => ({
    ...on("h2"),
    files: { "/pages/index.html": app },
    command: ["httpd", "-f", "-p", String(port), "-h", "/pages"],
  });
  add("web", { ...serving(8000), port: 8000, health: Health.http("/") });
  add("db", { ...serving(dbPorts[app]), network: "host", sharedPorts: [dbPorts[app]] });
  add("near", { ...on("h2"), command: ["sleep", "1d"] });
  add("far", { ...on("h1"), command: ["sleep", "1d"] });
  place.addJob(`${prefix}report`, { ...on("h1"), command: ["true"] });
}

function edit(network: LabClusterOptions["network"]): void {
  site.options = { ...site.options, network };
  site.write((cluster) => stages.forEach((name) => addApp(cluster.scope(name), name)));
}

async function deploy(network?: LabClusterOptions["network"]): Promise<void> {
  edit(network);
  expectDone(await site.project.apply());
}

const fetching = (way: string) => ["busybox", "timeout", "10", "wget", "-qO-", `http://${way}/`];

/** The page, or `refused`. */
async function answerTo(way: string, ...command: string[]): Promise<string> {
  const { stdout, stderr } = await covey.tries(...command, ...fetching(way));
  return /Connection refused/.test(stdout + stderr) ? "refused" : stdout.trim() || stderr;
}

async function waysTo(app: Site): Promise<string[]> {
  const tasks = await covey.json("tasks", `${app}-web`);
  const { networkAddress, ports } = tasks.find(({ state }) => state === "TASK_RUNNING")!;
  return [
    `${networkAddress}:8000`,
    `${app}-web.service.consul:${ports[0]!.hostPort}`,
    `${app}-db.service.consul:${dbPorts[app]}`,
  ];
}

async function expectAnswers(from: Site, to: Site, answer: string = to): Promise<void> {
  const ways = await waysTo(to);
  for (const client of [`${from}-near`, `${from}-far`]) {
    const answers = await Promise.all(ways.map((way) => answerTo(way, "exec", client)));
    expect({ client, ways, answers }).toEqual({ client, ways, answers: ways.map(() => answer) });
  }
}

async function problemOf(name: string, pattern: RegExp): Promise<string> {
  let found = "";
  await waitToPass(`the problem of ${name}`, patience, async () => {
    const all = await covey.json("problems");
    found = all.find((one) => one.name === name && one.cause === "not-linked")?.message ?? "";
    expect(found).toMatch(pattern);
  });
  return found;
}

const taskIds = async () => (await covey.json("tasks")).map(({ id }) => id).sort();

describeWith("a lab", missingForLab, "scopes on default settings", () => {
  beforeAll(async () => {
    site.options = { ...site.options, docker: await currentDockerIfThere() };
    await site.up(2, []);
    await deploy({ isolation: "off" });
  });
  afterAll(async () => {
    await site.down();
    guest.remove();
  });

  it("flip by themselves in a cluster with one scope, whose tasks go on as they were", async () => {
    const before = await taskIds();
    await deploy();
    expect(await covey("status")).toContain("isolation scopes");
    expect(await taskIds()).toEqual(before);
    await expectAnswers("prod", "prod");
    expectDone(await site.project.plan());
  });

  it("keep a task from Consul's API until it follows the problem's advice", async () => {
    const leader = `${lab.host("h1").address}:8500/v1/status/leader?`;
    expect(await answerTo(leader, "exec", "prod-far")).toBe("refused");
    await problemOf("prod-far", /Consul's API are refused.*set 'consulToken: true'/);
    more["prod-far"] = { consulToken: true };
    await deploy();
    expect(await answerTo(leader, "exec", "prod-far")).toContain(":8300");
  });

  it("refuse to flip in a cluster with two, and a report names the link that is missing", async () => {
    stages = ["prod", "staging"];
    await deploy({ isolation: "off" });
    edit(undefined);
    const { code, text } = await site.project.plan();
    expect([code, text.replace(/\s+/g, " ")]).toEqual([
      1,
      expect.stringMatching(/has 2: scope 'prod', scope 'staging'.* \{ isolation: "report" \}/),
    ]);
    await deploy({ isolation: "report" });
    await expectAnswers("staging", "staging");
    await expectAnswers("staging", "prod");
    advice = await problemOf("staging-far", /default isolation.*add '"prod-web"/);
    expect(advice).not.toContain("staging-web");
    const before = await taskIds();
    await deploy();
    expect(await taskIds()).toEqual(before);
  });

  it("let each reach itself by every way, and the other by none", async () => {
    for (const from of stages)
      for (const to of stages) await expectAnswers(from, to, from === to ? to : "refused");
  });

  it("hold for a job's one-off from its first packet", async () => {
    for (const [to, answer] of [
      ["staging", "staging"],
      ["prod", "refused"],
    ] as const)
      for (const way of await waysTo(to))
        expect(await answerTo(way, "run", "-i", "staging-report", "--")).toBe(answer);
  });

  it("let the link of the report's advice through, and nothing beside it", async () => {
    const [, line] = /add '("prod-web".*?)'/.exec(advice) ?? [];
    more["staging-far"] = { links: JSON.parse(`{ ${line} }`) as Record<string, string> };
    await deploy();
    const ways = ["prod-web:8000", ...(await waysTo("prod"))];
    const answers = await Promise.all(ways.map((way) => answerTo(way, "exec", "staging-far")));
    expect(answers).toEqual(["prod", "prod", "prod", "refused"]);
  });

  it("keep a second stack apart, which has no prop for it", async () => {
    const stack = new TerraformStack(new App({ outdir: join(guest.dir, "out") }), "blog");
    addApp(new ExistingCluster(stack, "lab"), "blog", "blog-");
    const { resource } = JSON.parse(Testing.synth(stack)) as Record<string, object>;
    guest.write({ ...resource });
    await covey("principals", "set", "ci", "--may", "operate=/");
    Object.assign(guest.environment, { COVEY_ACCESS_KEY: await covey("principals", "key", "ci") });
    await guest.use();
    expectDone(await guest.apply());
    await expectAnswers("blog", "blog");
    await expectAnswers("blog", "prod", "refused");
    await expectAnswers("prod", "blog", "refused");
  });

  it("keep a container that is not Covey's from all but the published ports", async () => {
    const [address = "", byName = ""] = await waysTo("prod");
    const published = byName.replace(/.*:/, `${lab.host("h2").address}:`);
    const script = [address, published].map((way) => `${fetching(way).join(" ")} || echo closed`);
    const run = `docker run --rm --entrypoint busybox ${site.image(demoImage)} sh -c '${script.join("; ")}'`;
    for (const host of lab.hosts) expect((await host.shell(run)).trim()).toBe("closed\nprod");
  });

  it("hold without any agent, and follow a new instance when the agents are back", async () => {
    const ways = [...(await waysTo("staging")), ...(await waysTo("prod"))];
    for (const host of lab.hosts)
      await host.shell(`kill -KILL $(${findSupervisors}) $(${findAgents})`);
    const client = "$(docker ps -q --filter name=^covey-staging-near)";
    const ask = (way = "") =>
      lab.host("h2").shell(`docker exec ${client} ${fetching(way).join(" ")} 2>&1 || true`);
    expect([await ask(ways[0]), await ask(ways[3])]).toEqual([
      expect.stringContaining("staging"),
      expect.stringContaining("refused"),
    ]);
    for (const host of lab.hosts) await host.shell(startAgents());
    more["staging-web"] = { revision: "2" };
    await waitToPass("a master", patience, () => covey("services"));
    await deploy();
    await expectAnswers("staging", "staging");
    await expectAnswers("prod", "staging", "refused");
  });
});
