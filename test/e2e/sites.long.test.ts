/** A site on a real cluster is renamed with new code, and goes into maintenance. No request reaches another app. */
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { ServiceProps } from "@covey/constructs";
import { ensureHaproxyImage } from "../../scripts/images/haproxy-image";
import { demoImage } from "../../scripts/paths";
import { waitToPass } from "../../scripts/wait";
import { LabCluster } from "./lab-cluster";
import { expectDone } from "./terraform-project";
import { ask } from "./traffic";

jest.setTimeout(900_000);

const place = new LabCluster({ voters: 1 });
let haproxy: string;

/** The listener's own service is the other app, which gets each request without a route. */
async function deploy(name: string, text: string, more: Partial<ServiceProps> = {}, percent = 2) {
  const folder = join(place.project.dir, "app");
  mkdirSync(folder, { recursive: true });
  writeFileSync(
    join(folder, "Dockerfile"),
    `FROM ${demoImage}\nRUN echo ${text} > /www/index.html\n`,
  );
  const deployed = await place.deploy((cluster, { Image }) => {
    const service = cluster.addService("other", { image: place.image(demoImage), port: 80 });
    cluster.addLoadBalancer("front", {
      image: place.image(haproxy),
      servesDomains: true,
      listeners: [{ port: 80, service }],
      errorAlert: { percent },
    });
    const image = Image.build(folder, { name: "app" });
    cluster.addService(name, { image, port: 80, domains: ["blog.test"], ...more });
  });
  expectDone(deployed);
}

const visit = (host = "blog.test", headers = {}) =>
  ask({ host: place.lab.host("h1").address, port: 80, headers: { host, ...headers } });

/** The distinct answers that a visitor gets during the work, and right after it. */
async function answersDuring(work: () => Promise<void>): Promise<string[]> {
  const [answers, state] = [new Set<string>(), { isOver: false }];
  const once = async () =>
    answers.add(await visit().then(({ status, text }) => `${status} ${text}`, String));
  const working = work().finally(() => (state.isOver = true));
  const visiting = async () => {
    while (!state.isOver) await once();
  };
  await Promise.all([working, visiting()]);
  await once();
  return [...answers];
}

const tasks = async () => (await place.covey.json("tasks")).map(({ id }) => id).sort();
const onlyRuns = (name: string) =>
  waitToPass("the old service to end", 120_000, async () => {
    expect((await tasks()).map((id) => id.replace(/\..*/, ""))).toEqual([name, "front", "other"]);
  });

beforeAll(async () => {
  haproxy = await ensureHaproxyImage(() => undefined);
  await place.up(1, [demoImage, haproxy]);
  await deploy("blog", "one");
});

afterAll(() => place.down());

it("serves the old code until the new one runs under a new name", async () => {
  const answers = await answersDuring(() => deploy("diary", "two").then(() => onlyRuns("diary")));
  expect(answers).toEqual(["200 one", "200 two"]);
  expectDone(await place.project.plan());
});

it("takes all settings and another threshold without a restart, and the next plan is empty", async () => {
  const before = await tasks();
  const settings = {
    redirectFrom: ["www.blog.test"],
    responseHeaders: { "X-Robots-Tag": "noindex" },
    users: { team: "hunter2" },
    unavailablePage: "<p>Back\nsoon",
  };
  await deploy("diary", "two", settings, 5);
  const login = { authorization: `Basic ${btoa("team:hunter2")}` };
  expect(await visit()).toMatchObject({ status: 401, headers: { "x-robots-tag": "noindex" } });
  expect((await visit("www.blog.test")).headers.location).toBe("http://blog.test/");
  for (const [state, text] of [
    ["on", settings.unavailablePage],
    ["off", "two"],
  ] as const) {
    await place.covey("maintenance", "diary", state);
    await waitToPass(`maintenance ${state}`, 60_000, async () =>
      expect((await visit("blog.test", login)).text).toBe(text),
    );
    expectDone(await place.project.plan());
  }
  expect(await tasks()).toEqual(before);
  expect(await place.covey("services", "--json")).not.toContain("hunter2");
});

it("shows its page while a service that must end first is renamed", async () => {
  const more = { exclusive: true, unavailablePage: "soon" };
  await deploy("diary", "two", more);
  const answers = await answersDuring(() => deploy("blog", "three", more));
  expect(answers.filter((one) => !one.startsWith("503"))).toEqual(["200 two", "200 three"]);
  expect(answers).toContain("503 soon");
});
