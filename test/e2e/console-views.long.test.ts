/** Every view of the console on simulated clusters: accessibility, phones, keyboards, 5,000 tasks. */
import axe from "axe-core";
import type { Browser, BrowserContextOptions, Page } from "playwright-core";
import type { ConsoleFiles } from "../../agent/src/contract/console";
import type {
  SimulatedCluster,
  SimulatedOptions,
} from "../../agent/test/benches/simulated-cluster";
import { startSimulatedCluster } from "../../agent/test/benches/simulated-cluster";
import { everyProblem } from "../../agent/test/benches/simulated/trouble-scenes";
import { load, newPage, openBrowser, signedInPage, visit } from "../../scripts/console/browser";
import { buildConsole } from "../../scripts/console/build";
import { button, confirm, expectShown, viewLink, watchForFaults } from "./console-browser";

jest.setTimeout(600_000);

const phone = { width: 390, height: 844 };
const looks = [
  ["light, on a desk", { colorScheme: "light" }],
  ["dark, on a phone", { colorScheme: "dark", viewport: phone }],
] as const;
const lists = [
  "",
  "/services",
  "/domains",
  "/jobs",
  "/volumes",
  "/nodes",
  "/what-if",
  "/roles",
  "/logs",
  "/activity",
  "/problems",
];

let browser: Browser | undefined;
let files: ConsoleFiles;
let cluster: SimulatedCluster | undefined;
let faults: string[] = [];

beforeAll(async () => {
  files = await buildConsole();
  browser = await openBrowser();
});

afterEach(async () => {
  for (const context of browser?.contexts() ?? []) await context.close();
  const found = faults;
  faults = [];
  expect(found).toEqual([]);
});

afterAll(() => browser?.close());

function simulate(size: SimulatedOptions["size"]): void {
  beforeAll(async () => {
    cluster = await startSimulatedCluster({ size, files });
  });
  afterAll(() => cluster?.close());
}

async function open(look?: BrowserContextOptions): Promise<Page> {
  const page = await signedInPage(browser!, cluster!, look);
  watchForFaults(page, faults);
  return page;
}

/** The findings of axe by WCAG 2.2 AA and its best practices, and whether the page is too wide. */
async function barriersOn(page: Page): Promise<string[]> {
  await page.evaluate(axe.source);
  const { violations } = await page.evaluate<axe.AxeResults>("axe.run()");
  const found = violations.map(({ id, nodes }) => `${id}: ${nodes[0]?.html ?? ""}`);
  if (await page.evaluate<boolean>("document.documentElement.scrollWidth > innerWidth"))
    found.push("the page is wider than the screen");
  return found.map((barrier) => `${page.url()} ${barrier}`);
}

async function barriersAt(page: Page, paths: readonly string[]): Promise<string[]> {
  const found: string[] = [];
  for (const path of paths) {
    await visit(page, path);
    found.push(...(await barriersOn(page)));
  }
  return found;
}

describe("a new cluster", () => {
  simulate("empty");

  it("says what to do next, without barriers", async () => {
    const page = await open();
    await expectShown(page.getByText("has nothing to run yet"));
    expect(await barriersAt(page, [...lists, "/jobs/none", "/nowhere"])).toEqual([]);
    await visit(page, "/services");
    await expectShown(page.getByText('cluster.addService("web"'));
  });

  it("has a sign-in without barriers, which explains a wrong token", async () => {
    const page = await newPage(browser!, { viewport: phone });
    await load(page, `${cluster!.url}/console`);
    await page.getByLabel("Token").fill("wrong");
    await page.keyboard.press("Enter");
    await expectShown(page.getByRole("alert").getByText(/token/));
    expect(await barriersOn(page)).toEqual([]);
  });
});

describe("a shop with troubles", () => {
  simulate("shop");

  it("shows a week of usage with its gap, and gives each value to the keyboard", async () => {
    const page = await open();
    await visit(page, "/services/web");
    await expectShown(page.getByRole("img", { name: "Processors over time, with 1 gap" }));
    const slider = page.getByRole("slider", { name: "Processors at a time" });
    const latest = await slider.getAttribute("aria-valuetext");
    expect(latest).toMatch(/cpus? used, .* cpus? reserved/);
    await slider.press("ArrowLeft");
    expect(await slider.getAttribute("aria-valuetext")).not.toBe(latest);
    await slider.fill(String(4 * 48));
    await expectShown(page.getByText("nothing measured"));
    await page.getByLabel("Time shown").selectOption("day");
    await expectShown(page.getByRole("img", { name: "Processors over time, with 0 gaps" }));
  });

  it("leads to the output of an instance that the master has forgotten", async () => {
    const page = await open();
    await visit(page, "/services/web/logs");
    await page.getByRole("table", { name: "Kept output" }).getByRole("link").first().click();
    await expectShown(page.getByText("Complete"));
    await expectShown(page.getByText("out of memory"));
  });

  it.each(looks)("has no barriers in any view: %s", async (_name, look) => {
    const page = await open(look);
    const found = await barriersAt(page, [
      ...lists,
      ...["", "/logs", "/history", "/change?instances=12"].map((tab) => `/services/web${tab}`),
      "/services/search",
      "/services/payments",
      "/nodes/n1",
      "/volumes/orders",
      "/roles/services",
      "/jobs/enrich",
    ]);
    await page.getByRole("table", { name: "Runs" }).getByRole("link").first().click();
    await expectShown(page.getByText("Complete"));
    found.push(...(await barriersOn(page)));

    await visit(page, "/services/web");
    await button(page, "Promote").click();
    found.push(...(await barriersOn(page)));
    await page.keyboard.press("Escape");
    await page
      .getByRole("link", { name: /^Terminal in/ })
      .first()
      .click();
    await page.getByLabel("For a screen reader").check();
    await button(page, "Connect").click();
    await expectShown(page.locator(".xterm-accessibility"));
    found.push(...(await barriersOn(page)));
    await button(page, "Search").click();
    found.push(...(await barriersOn(page)));
    expect(found).toEqual([]);
  });

  it("names each node that refuses a service, its rule, and the line to change", async () => {
    const page = await open();
    await page.getByRole("link", { name: /No place search/ }).click();
    const why = page.getByRole("region", { name: "Why no node takes it" });
    await expectShown(why.getByRole("heading", { name: "Rule draining" }));
    expect((await why.getByRole("link").allInnerTexts()).sort().join()).toBe("n1,n2,n3,n4,n5,n6");
    await expectShown(page.locator("mark", { hasText: 'Constraint.unique("node")' }));
  });

  it("writes the lines for a change, and keeps the wish in the address", async () => {
    const page = await open();
    await visit(page, "/services/api/change");
    await page.getByLabel("Memory in MiB").fill("4096");
    await page.waitForURL(/memory=4096/);
    await load(page, page.url());
    await expectShown(page.locator("ins", { hasText: 'memory: "4GiB",' }));
    await page.getByLabel("Instances").fill("many");
    await expectShown(page.getByText("This must be a number"));
    expect(await page.locator("ins").count()).toBe(1);
  });

  it("lets a keyboard alone find a canary, look at the question, and promote it", async () => {
    const page = await open();
    await page.keyboard.press("/");
    await expectShown(page.locator("[role=combobox]:focus"));
    await page.keyboard.type("web");
    await page.keyboard.press("Enter");
    await expectShown(page.getByRole("heading", { name: "Canary" }));
    await expectShown(page.locator("main:focus"));
    const focused = page.locator("button:focus", { hasText: "Promote" });
    for (let tabs = 0; tabs < 12 && (await focused.count()) === 0; tabs++)
      await page.keyboard.press("Tab");
    await page.keyboard.press("Enter");
    await expectShown(page.locator("dialog button:focus", { hasText: "Cancel" }));
    await page.keyboard.press("Escape");
    await page.getByRole("dialog").waitFor({ state: "detached" });
    await expectShown(focused);
    await page.keyboard.press("Enter");
    await expectShown(page.getByRole("dialog"));
    await page.keyboard.press("Tab");
    await page.keyboard.press("Enter");
    await expectShown(page.getByText("All 8 instances are healthy."));
  });

  it("holds the lines still for a reader who scrolls up", async () => {
    const page = await open();
    await visit(page, "/services/web/logs");
    await expectShown(page.locator(".log-line").nth(99));
    await page.getByRole("log").press("Home");
    await expectShown(button(page, "Follow new lines"));
    const held = await page.locator(".log-line").last().innerText();
    await button(page, "Follow new lines").click();
    await expectShown(page.getByText("Following"));
    expect(await page.locator(".log-line").last().innerText()).not.toBe(held);
  });

  it("backfills a job, and backs up and snapshots a volume", async () => {
    const page = await open({ timezoneId: "UTC" });
    await visit(page, "/jobs/sitemap");
    await button(page, "Backfill").click();
    const daysAgo = (days: number): string =>
      `${new Date(Date.now() - days * 86_400_000).toISOString().slice(0, 10)}T00:00`;
    await page.getByLabel("From").fill(daysAgo(2));
    await page.getByLabel("Until before").fill(daysAgo(3));
    await button(page.getByRole("dialog"), "Backfill").click();
    await expectShown(page.getByRole("alert").getByText(/from must be before to/i));
    await page.getByLabel("From").fill(daysAgo(4));
    await button(page.getByRole("dialog"), "Backfill").click();
    await expectShown(page.getByText("Began 8 runs of sitemap."));

    await visit(page, "/volumes/orders");
    await confirm(page, "Take snapshot");
    await expectShown(page.getByRole("cell", { name: /the last/ }));
    await confirm(page, "Back up now");
    await expectShown(page.locator(".page-title").getByText("Succeeded"));
  });
});

describe("a site with domains", () => {
  simulate("site");

  const rowsOn = async (page: Page, path: string, table = "Domains"): Promise<string[]> => {
    await visit(page, path);
    const rows = page.getByRole("table", { name: table }).locator("tbody tr");
    await expectShown(rows);
    return (await rows.allInnerTexts()).map((row) => row.replaceAll(/\s+/g, " ").trim());
  };

  it("shows each domain as a link with its state, its nodes and its certificate", async () => {
    const page = await open();
    expect(await rowsOn(page, "/services/web")).toEqual([
      expect.stringMatching(/^shop.example.org Served 2 living nodes \d+ \w+ 20\d\d in \d+ d/),
      expect.stringMatching(/^www.shop.example.org Redirects to shop.example.org 2 living/),
    ]);
    const link = page.getByRole("link", { name: "shop.example.org", exact: true });
    expect(await link.getAttribute("href")).toBe("https://shop.example.org/");
    const all = await rowsOn(page, "/services/front");
    expect(all.slice(0, 3)).toEqual([
      expect.stringMatching(/pr-7-web Not served No address None The domain has no address/),
      expect.stringMatching(/^api.example.org\/v2 api Served .* no load balancer on n3 Expired/),
      expect.stringContaining("blog In maintenance 203.0.113.7 outside the cluster"),
    ]);
    expect(await rowsOn(page, "/domains")).toHaveLength(5);
    expect(await rowsOn(page, "/domains?scope=pr-7")).toEqual([all[0]]);
    expect(await rowsOn(page, "/services?q=blog.example", "Services")).toEqual([
      expect.stringMatching(/^blog .* blog.example.org In maintenance/),
    ]);
  });

  it("finds a service by its domain", async () => {
    const page = await open();
    await button(page, "Search").click();
    await page.getByRole("combobox", { name: "Search" }).fill("https://www.shop.example.org");
    await page.getByRole("option", { name: "www.shop.example.org domain" }).click();
    await expectShown(page.getByRole("heading", { name: "web", exact: true }));
  });

  it.each(looks)("has no barriers: %s", async (_name, look) => {
    const paths = ["/services", "/domains", "/services/front", "/services/pr-7-web"];
    expect(await barriersAt(await open(look), paths)).toEqual([]);
  });
});

describe("a busy site whose requests fail", () => {
  simulate("incident");

  it("charts requests with their deploys, but only for a service that has some", async () => {
    const page = await open();
    await visit(page, "/services/ads-web?range=week");
    await expectShown(page.getByRole("img", { name: /and 9 deploys$/ }).nth(4));
    await page.getByRole("slider", { name: "Requests at a time" }).fill(String(7 * 48 - 12));
    await expectShown(page.getByText("30 s p95"));
    const errors = page.getByRole("slider", { name: "Errors at a time" });
    expect(await errors.getAttribute("aria-valuetext")).toMatch(/100 % .* deploy \w+ at .* by ci/);
    await visit(page, "/services/ads-tools");
    const titles = page.getByRole("figure").getByRole("heading");
    expect(await titles.allInnerTexts()).toEqual(["Processors", "Peak memory"]);
  });

  it("reads the time that a finger touches, also at the edge of a chart", async () => {
    const page = await open({ viewport: phone, hasTouch: true, isMobile: true });
    await visit(page, "/services/ads-web?range=week");
    const plot = page.locator(".chart-plot").first();
    const { width = 0 } = (await plot.boundingBox()) ?? {};
    for (const share of [0.04, 0.5, 0.96]) {
      await plot.tap({ position: { x: share * width, y: 30 } });
      const step = Number(await plot.getByRole("slider").inputValue());
      expect(Math.abs(step - share * 7 * 48)).toBeLessThan(2);
    }
  });

  it("shows a colleague in another time zone the same lines", async () => {
    const berlin = await open({ timezoneId: "Europe/Berlin" });
    await visit(berlin, "/logs?name=ads-web&since=9h");
    await berlin.waitForURL(/since=20[^&]*Z/);
    const until = new Date(Date.now() - 4 * 3_600_000);
    await berlin
      .getByLabel("Until")
      .fill(until.toLocaleString("sv", { timeZone: "Europe/Berlin" }));
    await button(berlin, "Find").click();
    await berlin.waitForURL(/until=20[^&]*Z/);
    const newYork = await open({ timezoneId: "America/New_York" });
    await load(newYork, berlin.url());
    for (const page of [berlin, newYork])
      await expectShown(page.getByText("22 matching lines in all."));
    const local = until.toLocaleString("sv", { timeZone: "America/New_York" });
    expect(await newYork.getByLabel("Until").inputValue()).toBe(local.replace(/:00$/, ""));
  });

  it("leads from the problem to the traceback, which stays text, and says what is missing", async () => {
    const page = await open();
    await page.getByRole("link", { name: /Requests fail ads-web/ }).click();
    await expectShown(page.locator(".page-title").getByText("Requests fail"));
    await expectShown(page.getByText("/<b>48213</b>/"));
    await page.getByRole("link", { name: /^covey logs ads-web --grep/ }).click();
    await expectShown(page.getByText("1 matching line in all."));
    const id = await page.getByRole("searchbox").inputValue();
    expect(await page.locator("mark").allInnerTexts()).toEqual([id]);
    const lines = await page.locator(".log-text").allInnerTexts();
    expect(lines.slice(100, 102)).toEqual([
      `ERROR request ${id} failed`,
      "Traceback (most recent call last):",
    ]);
    expect(lines).toContain("form: <img src=x onerror=alert(1)> and more");
    await expectShown(page.getByText("n3 was not searched"));
    await expectShown(page.getByText("for its budget"));
  });

  it("searches a scope by keyboard, goes back page by page, and keeps the search in the address", async () => {
    const page = await open();
    await visit(page, "/logs");
    await page.getByLabel("Source").selectOption({ label: "ads" });
    await page.getByLabel("Ignore case").press("Space");
    await page.getByRole("searchbox").pressSequentially("get /\n");
    await page.waitForURL(/grep=get.*scope=ads/);
    await load(page, page.url());
    await button(page, "Show older").press("Enter");
    await expectShown(page.getByText("367 matching lines in all."));
    await expectShown(page.locator("[role=log]:focus"));
    expect(await page.getByRole("log").getByRole("link", { name: "ads-web" }).count()).toBe(367);
    await page.goBack();
    await expectShown(page.getByRole("log").getByRole("link", { name: "ads-tools" }));
    expect(await page.getByRole("searchbox").inputValue()).toBe("");
  });

  it("finds a word deep in a long line, within the period, and explains a wrong time", async () => {
    const page = await open();
    await visit(page, "/services/ads-web/logs?q=needle");
    await page.getByRole("link", { name: "Search the last week" }).click();
    await expectShown(page.locator("mark", { hasText: "needle" }));
    await button(page, "Show all 15,016 characters").click();
    await expectShown(page.getByText(/^payload A/));
    for (const [field, time, answer] of [
      ["Since", "lunch", "Since is 'lunch', but must be a time such as"],
      ["Since", "2h", "No line matches."],
      ["Since", "3d", "1 matching line in all."],
      ["Until", "1d", "No line matches."],
    ] as const) {
      await page.getByLabel(field).fill(time);
      await button(page, "Find").click();
      await expectShown(page.getByText(answer));
    }
  });

  it("opens on the last hour, in one time zone, and rolls back from the problem's box", async () => {
    const page = await open({ timezoneId: "America/New_York" });
    await visit(page, "/services/ads-web");
    expect(await page.getByLabel("Time shown").inputValue()).toBe("hour");
    const box = page.locator(".callout", { hasText: "Requests fail" });
    const prose = await box.locator("p:not(:has(code))").allInnerTexts();
    expect(prose.join()).toMatch(/version \w+ at \d+ \w+ 20\d\d, \d\d:\d\d/);
    expect(prose.join()).not.toMatch(/\dZ/);
    await button(box, "Roll back").click();
    await button(page.getByRole("dialog"), "Roll back").click();
    await expectShown(page.getByText("the cluster may differ from your program"));
    await expectShown(page.getByRole("img", { name: /and 1 rollback$/ }));
  });

  it.each(looks)("has no barriers in its problem, charts and search: %s", async (_name, look) => {
    const paths = ["", "/services/ads-web", "/logs?grep=ERROR&context=8", "/logs?since=lunch"];
    expect(await barriersAt(await open(look), paths)).toEqual([]);
  });
});

describe("a cluster with every problem", () => {
  simulate("problems");

  it("leads from each problem of the overview to a page that shows it whole", async () => {
    const page = await open();
    const hrefs = new Map<string, string>();
    await page.getByRole("button", { name: /^Show all/ }).click();
    for (const { kind, cause } of everyProblem) {
      const mark = `This is ${kind}/${cause}.`;
      hrefs.set(mark, (await page.getByRole("link", { name: mark }).getAttribute("href")) ?? "");
    }
    for (const [href, own] of Map.groupBy(hrefs, ([, href]) => href)) {
      await visit(page, href.replace("/console", ""));
      for (const [mark] of own) await expectShown(page.locator(".callout").getByText(mark));
      expect(await page.locator(".page-title .good").count()).toBe(0);
    }
  });

  it.each([
    ["/services", "web"],
    ["/jobs", "report"],
    ["/volumes", "files"],
    ["/nodes", "n1"],
  ])("shows them in the list %s", async (path, name) => {
    const page = await open();
    await visit(page, path);
    const row = page.getByRole("row", { name: new RegExp(`^${name} `) });
    await expectShown(row.locator(".states .bad"));
    expect(await row.locator(".states .good").count()).toBe(0);
  });

  it.each(looks)("has no barriers: %s", async (_name, look) => {
    const paths = ["", "/problems", "/what-if", "/nodes", "/nodes/n1", "/volumes/files"];
    expect(await barriersAt(await open(look), paths)).toEqual([]);
  });
});

describe("volumes after a bad day", () => {
  simulate("volumes");

  it("shows an old backup beside a failed drill, whose run has its output and no retry", async () => {
    const page = await open();
    await visit(page, "/volumes");
    await expectShown(page.getByRole("row", { name: /^prod-db Drill fails Backup old/ }));
    await visit(page, "/volumes/prod-db");
    await expectShown(page.locator(".callout", { hasText: "Backup old" }));
    await expectShown(page.getByRole("listitem").filter({ hasText: /A drill of .* failed/ }));
    await button(page, "Back up now").click();
    await expectShown(page.getByRole("heading", { name: "Back up prod-db now?" }));
    await page.keyboard.press("Escape");
    await page.getByRole("link", { name: /^covey logs restore-prod-db/ }).click();
    await expectShown(page.getByRole("log").getByText("checking the copy"));
    expect(await page.getByRole("button", { name: /^Retry/ }).count()).toBe(0);
  });

  it("tells of a takeover and of a refresh", async () => {
    const page = await open();
    await visit(page, "/volumes/prod-uploads");
    await expectShown(page.locator(".page-title").getByText("Newer data"));
    await expectShown(page.getByText(/A standby copy took over from n4/));
    await visit(page, "/volumes/staging-db");
    await expectShown(page.getByText("Its data has come from a backup of prod-db."));
  });

  it("blames the drained node of a volume, and claims nothing about a lost node", async () => {
    const page = await open();
    await visit(page, "/services/prod-queue");
    const headline = page.locator(".callout-title").first();
    expect(await headline.innerText()).toMatch(
      /^Volume 'prod-queue' is on node n3, which .*drained/,
    );
    await visit(page, "/nodes/n5");
    await expectShown(page.getByText("nobody knows what runs there"));
  });

  it("gives a retried run the time of its attempts", async () => {
    const page = await open();
    await visit(page, "/jobs/staging-import");
    await page.getByRole("table", { name: "Runs" }).getByRole("link").first().click();
    await expectShown(page.getByText("ran for 28 s"));
  });

  it("keeps a scope from list to list, apart from one whose name begins alike", async () => {
    const page = await open();
    await visit(page, "/services?scope=staging");
    const names = page.getByRole("rowheader").getByRole("link");
    await viewLink(page, "Jobs").click();
    await expectShown(page.getByRole("table", { name: "Jobs" }));
    expect((await names.allInnerTexts()).sort()).toEqual([
      ...["backup", "refresh", "restore"].map((work) => `${work}-staging-db`),
      "staging-import",
    ]);
    const asked = page.waitForRequest(/v1\/logs/);
    await viewLink(page, "Logs").click();
    const { searchParams } = new URL((await asked).url());
    expect(searchParams.get("names")).toContain("backup-staging-db");
    await expectShown(page.getByRole("log").getByRole("link", { name: "staging-db" }));
    expect(await page.getByRole("log").getByRole("link", { name: "staging-eu" }).count()).toBe(0);
  });

  it.each(looks)("has no barriers: %s", async (_name, look) => {
    const paths = ["prod-db", "prod-uploads", "staging-db"].map((name) => `/volumes/${name}`);
    expect(await barriersAt(await open(look), ["/volumes", ...paths])).toEqual([]);
  });
});

describe("50 nodes with 5,000 tasks", () => {
  simulate("large");

  it("are all on the map, in a page that stays small", async () => {
    const page = await open();
    await expectShown(page.getByText("5,000 tasks"));
    expect(await page.getByRole("img", { name: /tasks;/ }).count()).toBe(50);
    for (const path of ["", "/services", "/services/ads-web", "/nodes/n1"]) {
      await visit(page, path);
      expect(await page.locator("main *").count()).toBeLessThan(1500);
    }
  });

  it("are listed by scope, which the address keeps", async () => {
    const page = await open();
    await visit(page, "/services/ads-web");
    await page.getByRole("link", { name: "ads", exact: true }).click();
    const names = page.getByRole("table", { name: "Services" }).getByRole("link");
    await expectShown(names.getByText("ads-cron"));
    await page.getByLabel("Scope").selectOption("geo");
    await page.waitForURL(/scope=geo/);
    await load(page, page.url());
    await expectShown(names.getByText("geo-web"));
    expect(await names.allInnerTexts()).toEqual(Array(10).fill(expect.stringMatching(/^geo-/)));
    expect(await barriersOn(page)).toEqual([]);
    await load(page, page.url().replace("geo", "ge"));
    await expectShown(page.getByText("The scopes are ads, auth, billing,"));
  });

  it("light up a service on every node that has it, and lead to a task by a click", async () => {
    const page = await open();
    const tasks = page.locator(".node-box .tasks").first();
    await tasks.hover({ position: { x: 2, y: 2 } });
    await expectShown(page.locator(".node-box canvas + canvas").nth(49));
    await tasks.click({ position: { x: 2, y: 2 } });
    await expectShown(page.getByRole("log"));
    expect(page.url()).toContain("/console/tasks/");
  });
});
