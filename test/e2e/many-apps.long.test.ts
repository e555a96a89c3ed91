/**
 * Many apps on three hosts with default settings: production and staging of Wagtail with PostgreSQL,
 * Valkey and a worker, a blog from a second repository, and ten previews that come and go.
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describeWith } from "../../agent/test/needs";
import { Talk } from "../../agent/test/talk";
import { missingForLab } from "../../scripts/lab/lab-programs";
import { waitToPass } from "../../scripts/wait";
import { domainOf, Site, type Way } from "./many-apps/site";
import type { Stack } from "./many-apps/stack";
import { expectDone } from "./terraform-project";
import { ask, Traffic } from "./traffic";

jest.setTimeout(1_200_000);

const site = new Site();
const { covey, lab } = site;
const patience = { deadlineMs: 120_000, everyMs: 1000 };
const stages = ["prod", "staging"];
const previews = Array.from({ length: 10 }, (_, at) => `pr-${at + 1}`);
/** Its domain leads to an address of the lab that no host has. */
const astray = "pr-10";
/** Only production has this page, so a request that reaches another app fails. */
const prodPage = "/order-of-prod/";

let key: string;
let previewKey = "";
let traffic: Traffic[] = [];
let talks: Talk[] = [];
let tasksOfShop: string[];

const inside = (service: string, ...command: string[]) => site.inside(service, command);
const onAll = <T>(one: T): T[] => lab.hosts.map(() => one);
const answersOf = (stage: string, path?: string) =>
  Promise.all(site.requests(domainOf(stage), path).map(ask));
const textsOf = async (stage: string) => (await answersOf(stage)).map(({ text }) => text);

async function runningTasks(scopes = /^(prod-|staging-|front$|db$)/) {
  const all = await covey.json("tasks");
  return all.filter(({ service = "", state }) => scopes.test(service) && state === "TASK_RUNNING");
}

/** The app answers at every host as soon as its deploy has ended. */
async function deployApp(stage: string): Promise<Stack> {
  const stack = site.blog(stage, stage === "blog" ? key : previewKey);
  const deployed = await stack.deploy();
  expectDone(deployed);
  expect(deployed.text).not.toContain("Warning");
  expect(await textsOf(stage)).toEqual(onAll(stage));
  return stack;
}

async function destroy(stack: Stack): Promise<void> {
  expectDone(await stack.terraform.destroy());
}

async function expectProductionUndisturbed(): Promise<void> {
  await Promise.all(traffic.map((one) => one.flows(8)));
  if (traffic.some(({ failures }) => failures.length > 0))
    process.stderr.write(await covey("logs", "prod-web", "--tail", "80"));
  expect(traffic.map(({ failures, cutOff }) => ({ failures, cutOff }))).toEqual(
    onAll({ failures: [], cutOff: 0 }),
  );
  const answers = await Promise.all(talks.map((talk) => talk.say("still there?")));
  expect(answers).toEqual([...onAll("prod-web still there?"), ...onAll("prod-web still there?")]);
}

async function urlIn(service: string, variable: string): Promise<URL> {
  return new URL(await inside(service, "printenv", variable));
}

async function addressInProduction(name: string): Promise<string> {
  return (await inside("prod-worker", "getent", "hosts", name)).replace(/\s.*/s, "");
}

async function expectReach(from: Parameters<Site["reach"]>[0], ways: Way[], outcome: string) {
  const said = await site.reach(from, ways);
  expect(ways.length).toBeGreaterThan(0);
  expect(ways.map((way, at) => ({ ...way, outcome: said[at] }))).toEqual(
    ways.map((way) => ({ ...way, outcome })),
  );
}

it("the shop's program has at most 25 lines beside its imports", () => {
  const program = readFileSync(join(__dirname, "many-apps/shop-program.ts"), "utf8");
  const lines = program.replaceAll(/^import .*$/gm, "").trim();
  expect(lines.split("\n").length).toBeLessThanOrEqual(25);
});

describeWith("a lab", missingForLab, "many apps on one cluster", () => {
  beforeAll(async () => {
    await site.up();
    const leadHere = [...stages, "blog", ...previews].filter((stage) => stage !== astray);
    await site.point(leadHere.map(domainOf), lab.host("h2").address);
    await site.point([domainOf(astray)], lab.host("h2").address.replace(/\d+$/, "99"));
  }, 1_800_000);
  beforeEach(() => void process.stderr.write(`${expect.getState().currentTestName}\n`));

  afterAll(async () => {
    for (const talk of talks) talk.end();
    await Promise.all(traffic.map((one) => one.stop()));
    await site.down();
  });

  it("one deploy serves both stages by HTTPS, and the next plan is empty", async () => {
    const deployed = await site.shop.deploy();
    expectDone(deployed);
    for (const stage of stages)
      expect((await answersOf(stage)).map(({ status }) => status)).toEqual(onAll(200));
    expectDone(await site.shop.terraform.plan());
    expect(await covey("status")).toContain("isolation scopes");
  });

  it("a job goes from web through Valkey and the worker into PostgreSQL, in each stage apart", async () => {
    for (const stage of stages) {
      const [order] = site.requests(domainOf(stage), `/orders/order-of-${stage}`);
      expect((await ask({ ...order!, method: "POST" })).status).toBe(202);
      await waitToPass(`the page of ${stage}'s worker`, patience, async () => {
        for (const { text } of await answersOf(stage, `/order-of-${stage}/`))
          expect(text).toContain(`order-of-${stage} by ${stage}-worker`);
      });
    }
    for (const stage of stages) {
      const query = "select title from wagtailcore_page where slug like 'order-%'";
      const titles = await inside("db", "psql", "-Atd", stage, "-c", query);
      expect(titles).toBe(`order-of-${stage} by ${stage}-worker`);
    }
  });

  it("a second repository adds its domain with a principal's key, but not production's", async () => {
    const requests = site.requests(domainOf("prod"), prodPage);
    traffic = requests.map((asked) => new Traffic(asked, 400));
    talks = [...requests, ...requests].map(
      ({ host, headers = {}, tls }) => new Talk(`wss://${host}/`, { headers, ...tls }),
    );
    await expectProductionUndisturbed();
    tasksOfShop = (await runningTasks()).map(({ id }) => id).sort();

    const roles = "services,jobs,images,volumes";
    await covey("principals", "set", "ci", "--may", `launch=${roles}`, "--may", `read=${roles}`);
    key = await covey("principals", "key", "ci");
    const limits = [
      "--scopes",
      "pr-*",
      "--domains",
      previews.map(domainOf).join(),
      "--quota",
      "cpus=2",
    ];
    await covey(
      "principals",
      "set",
      "previews",
      "--may",
      `launch=${roles}`,
      "--may",
      `read=${roles}`,
      ...limits,
    );
    previewKey = await covey("principals", "key", "previews");
    const mistaken = site.blog("blog", key, domainOf("prod"));
    await mistaken.synthesize();
    const { code, text } = await mistaken.terraform.plan();
    expect([code, text]).toEqual([1, expect.stringMatching(/prod\.example\.test.*'prod-web'/)]);
    expectDone(await (await deployApp("blog")).terraform.plan());
    await expectProductionUndisturbed();
  });

  it("nine previews come and go, while the domain of a tenth leads elsewhere", async () => {
    const stray = site.blog(astray, previewKey);
    const [deployed] = await Promise.all([
      stray.deploy(),
      // Three pipelines run at a time, so some previews come while others go.
      ...[0, 3, 6].map(async (first) => {
        let former: Stack | undefined;
        for (const stage of previews.slice(first, first + 3)) {
          const stack = await deployApp(stage);
          if (former) await destroy(former);
          expect(await textsOf(stage)).toEqual(onAll(stage));
          former = stack;
        }
        await destroy(former!);
      }),
    ]);
    expectDone(deployed);
    expect(deployed.text).toMatch(/Warning.*pr-10\.example\.test/);
    expect(await covey.json("problems")).toMatchObject([{ name: `${astray}-web` }]);
    expect(await covey("domains")).toMatch(/^pr-10\.example\.test +pr-10-web +- +\S/m);
    await destroy(stray);
    await expectProductionUndisturbed();
  });

  it("a preview that comes back has its certificate, while the authority is down", async () => {
    const first = await deployApp("pr-1");
    const serials = await site.serials(domainOf("pr-1"));
    await destroy(first);
    await waitToPass("the certificate to leave HAProxy", patience, async () =>
      expect((await site.heldByBalancers()).join()).not.toContain(domainOf("pr-1")),
    );
    await site.authority.signal("KILL");
    const second = await deployApp("pr-1");
    expect(await site.serials(domainOf("pr-1"))).toEqual(serials);
    await destroy(second);
    await expectProductionUndisturbed();
  });

  it("nothing is left of the previews", async () => {
    const names = ["blog", ...previews].map((stage) => `${stage}-web.service.consul`).join(" ");
    const listings: Record<string, () => Promise<unknown>> = {
      services: () => covey("services", "--json"),
      tasks: () => covey("tasks"),
      domains: () => covey("domains"),
      // The store keeps each upload for a day, and then removes those that nothing names.
      images: async () =>
        (await covey.json("images")).filter(
          ({ source, users, earlierUsers }) =>
            (source ?? users[0] ?? earlierUsers[0]) !== undefined,
        ),
      containers: () => site.onEach("docker ps --format '{{.Names}}'"),
      HAProxy: () => site.heldByBalancers(),
      DNS: () => lab.host("h1").shell(`dig +noall +answer @${lab.host("h1").address} ${names}`),
    };
    for (const [name, list] of Object.entries(listings))
      await waitToPass(`no preview in ${name}`, patience, async () => {
        const text = JSON.stringify(await list());
        // The blog shows that a preview would be listed.
        expect(text).toContain("blog");
        expect(text).not.toMatch(/pr-\d/);
      });
    // Certificates have no telling names: those of the two stages and the blog remain.
    for (const held of await site.heldByBalancers())
      expect(new Set(held.match(/\w+\.pem/g)).size).toBe(3);
    expect(await covey.json("problems")).toEqual([]);
    expect(await textsOf("blog")).toEqual(onAll("blog"));
    expect((await runningTasks()).map(({ id }) => id).sort()).toEqual(tasksOfShop);
    await expectProductionUndisturbed();
  });

  it("staging does not reach production's queue, by any address or name", async () => {
    const { hostname, port } = await urlIn("prod-worker", "REDIS_URL");
    const names = ["prod-queue--primary", "prod-queue--primary.service.consul"];
    const [link, primary] = await Promise.all([hostname, names[0]!].map(addressInProduction));
    const toPrimary = [link!, primary!, ...names].map((address) => ({
      address,
      port: Number(port),
    }));
    const { spec } = (await covey.json("services")).find((one) => one.spec.name === "prod-queue")!;
    const [, peerPort] = spec.sharedPorts!;
    const toMembers = (await runningTasks(/^prod-queue$/)).map(({ address }) => ({
      address,
      port: peerPort!,
    }));
    await expectReach("prod-worker", toPrimary, "open");
    await expectReach(lab.host("h1"), toMembers, "open");
    for (const from of ["staging-web", "staging-worker"])
      await expectReach(from, [...toPrimary, ...toMembers], "refused");
  });

  it("staging does not reach production's web, by task address, host port or name", async () => {
    const tasks = await runningTasks(/^prod-web$/);
    const byAddress = tasks.flatMap(({ address, networkAddress, ports }) => [
      { address: networkAddress!, port: 8000 },
      { address, port: ports[0]!.hostPort },
    ]);
    const byName = ["prod-web", "prod-web.service.consul"].flatMap((address) =>
      tasks.map(({ ports }) => ({ address, port: ports[0]!.hostPort })),
    );
    await expectReach("prod-worker", byAddress, "open");
    for (const from of ["staging-web", "staging-worker"])
      await expectReach(from, [...byAddress, ...byName], "refused");
    await waitToPass("the standing problem", patience, async () =>
      expect(await covey("why", "staging-worker")).toMatch(/from 'staging-worker' to .*'prod-web'/),
    );
  });

  it("a preview has a database and a queue of its own, whose superusers reach nothing of production", async () => {
    const preview = site.withData(previewKey);
    expectDone(await preview.deploy());
    expectDone(await preview.terraform.plan());
    const query = "select count(*) > 0 from wagtailcore_page";
    expect(await inside("pr-data-db", "psql", "-Atd", "shop", "-c", query)).toBe("t");
    const ofProduction = await runningTasks(/^(prod-web|prod-queue|db)$/);
    const services = await covey.json("services");
    const ways = ofProduction.flatMap(({ service, address, ports }) => {
      const { sharedPorts = [] } = services.find(({ spec }) => spec.name === service)!.spec;
      const all = [...sharedPorts, ...ports.map(({ hostPort }) => hostPort)];
      return all.map((port) => ({ address, port }));
    });
    await expectReach(lab.host("h1"), ways, "open");
    for (const from of ["pr-data-db", "pr-data-worker"]) await expectReach(from, ways, "refused");
  });

  it.each([
    ["link", /may not name service 'db--primary'|sharedWith/],
    ["path", /container\.volumes/],
    ["host", /network "host"/],
    ["room", /its quota is cpus=2/],
  ])("the previews' key gets no way out by a %s", async (wish, refusal) => {
    const { code, text } = await site.withData(previewKey, wish).deploy();
    expect([code, text]).toEqual([1, expect.stringMatching(refusal)]);
  });

  it("the previews' key neither reads nor changes production by any command", async () => {
    const asPreview = covey.with({ cwd: "/", env: { COVEY_ACCESS_KEY: previewKey }, flags: [] });
    const commands = [
      ...["logs", "why", "history", "restart", "rollback", "ended"].map(
        (verb) => `${verb} prod-web`,
      ),
      ...["why", "snapshot", "rm"].map((verb) => `volumes ${verb} db`),
      ...["exec prod-web true", "run prod-migrate", "runs prod-migrate", "forward db"],
      ...["drain node-1", "forget node-1", "principals", "audit", "backups"],
    ];
    const others = [];
    for (const command of commands) {
      const { code, stderr } = await asPreview.tries(...command.split(" "));
      if (code === 0 || !/may not|there is no|no task/.test(stderr))
        others.push({ command, code, stderr });
    }
    expect(others).toEqual([]);
    for (const list of ["services", "tasks", "jobs", "volumes", "images", "domains"])
      expect(await asPreview(list)).not.toMatch(/prod|staging/);
    expect(await asPreview("services")).toContain("pr-data-db");
    await destroy(site.withData(previewKey));
    expect((await runningTasks()).map(({ id }) => id).sort()).toEqual(tasksOfShop);
    await expectProductionUndisturbed();
  });

  it("staging's password does not open production's database", async () => {
    const url = await urlIn("staging-worker", "DATABASE_URL");
    url.pathname = "/prod";
    const command = ["env", `DATABASE_URL=${url.href}`, "./manage.py", "showmigrations"];
    await expect(inside("staging-worker", ...command)).rejects.toThrow(
      'permission denied for database "prod"',
    );
  });

  it("the load balancer gives staging production's domain, and nothing by an inner name", async () => {
    const [address, domain] = ["prod-web", domainOf("prod")];
    const said = await site.reach("staging-worker", [
      { address, port: 80, host: address },
      { address, port: 443, host: address, servername: address },
      { address, port: 443, host: address, servername: domain },
      { address, port: 443, host: domain, servername: domain },
    ]);
    expect(said).toEqual(["308", "TLSV1_UNRECOGNIZED_NAME", "404", "200"]);
    await expectProductionUndisturbed();
  });
});
