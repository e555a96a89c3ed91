/** The web console in headless Chromium, against three real voters. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import type { Browser, Page } from "playwright-core";
import {
  load,
  newPage,
  openBrowser,
  signedInPage,
  signIn,
  visit,
} from "../../scripts/console/browser";
import { waitFor } from "../../scripts/wait";
import { button, confirm, expectShown, viewLink, watchForFaults } from "./console-browser";
import { ConsoleCluster, markup } from "./console-cluster";

jest.setTimeout(600_000);

const cluster = new ConsoleCluster();
const covey = cluster.coveyOn("n1");
let browser: Browser | undefined;
let faults: string[] = [];

beforeAll(async () => {
  browser = await openBrowser();
  await cluster.create();
});

afterEach(async () => {
  for (const context of browser?.contexts() ?? []) await context.close();
  const found = faults;
  faults = [];
  expect(found).toEqual([]);
});

afterAll(async () => {
  await browser?.close();
  await cluster.remove();
});

/** Signed in at this node, or else at one that is not the master. */
async function open(token = cluster.token, node?: string): Promise<Page> {
  const url = cluster.urlOf(node ?? (await cluster.roles()).other);
  const page = await signedInPage(browser!, { url, token });
  watchForFaults(page, faults);
  return page;
}

async function tokenOf(principal: string, right: string): Promise<string> {
  const token = (await covey.json("principals set", principal, "--may", right)).token!;
  await cluster.untilAllKnow(token);
  return token;
}

it("the link of 'covey console' signs in once, and leaves no ticket in the address", async () => {
  const link = (await covey("console", "--no-open")).trim();
  const [first, second] = [await newPage(browser!), await newPage(browser!)];
  for (const page of [first, second]) watchForFaults(page, faults);
  await load(first, link);
  await expectShown(first.getByText("Nothing needs attention."));
  expect(first.url()).toBe(link.split("#")[0]);
  await load(second, link);
  await expectShown(second.getByRole("alert").getByText("The link has been used"));
});

it("the private file that 'covey console' hands to the browser signs in", async () => {
  const cache = mkdtempSync(join(tmpdir(), "covey-cache-"));
  const env = { BROWSER: "true", XDG_CACHE_HOME: cache };
  await covey.with({ env })("console");
  const page = await newPage(browser!);
  watchForFaults(page, faults);
  await page.goto(pathToFileURL(join(cache, "covey/console.html")).href, { waitUntil: "commit" });
  await expectShown(page.getByText("Nothing needs attention."));
  rmSync(cache, { recursive: true });
});

it("a colleague's link leads to its view after the sign-in, and signing out ends the session", async () => {
  const page = await newPage(browser!);
  watchForFaults(page, faults);
  await load(page, `${cluster.urlOf("n2")}/console/services/web/logs?q=tick`);
  await signIn(page, cluster.token);
  await expectShown(page.getByRole("log").getByText("tick"));
  expect(await page.getByLabel("Filter lines").inputValue()).toBe("tick");
  await page.getByRole("button", { name: /^Account/ }).click();
  await button(page, "Sign out").click();
  await expectShown(page.getByLabel("Token"));
  await load(page, page.url());
  await expectShown(page.getByRole("heading", { name: "Sign in to Covey" }));
});

it("a deploy that fails is found, understood and rolled back by clicks alone", async () => {
  const page = await open(await tokenOf("ann", "operate=/"));
  await expectShown(page.getByText("Nothing needs attention."));
  const applied = await cluster.deployWeb("echo cannot read /etc/shop.conf; exit 9");
  expect(applied.code).toBe(1);

  await page.getByRole("link", { name: /Failing web/ }).click();
  await expectShown(page.getByText(/end again and again.*exit code 9/));
  await expectShown(page.getByText("Still serving: 3 healthy instances of the old version"));
  const ended = page.getByRole("region", { name: "What ended" });
  await expectShown(ended.getByText("cannot read /etc/shop.conf"));
  await expectShown(page.locator("mark", { hasText: "command:" }));
  await expectShown(page.getByRole("heading", { name: "Old version" }));

  await confirm(page, "Roll back");
  await expectShown(page.getByText("All 3 instances are healthy."));
  await page.getByRole("link", { name: "History" }).click();
  await expectShown(page.getByRole("row", { name: /Current.* ann .*Back from version/ }));
  await expectShown(page.getByRole("row", { name: /Rolled back/ }));
  await viewLink(page, "Activity").click();
  await expectShown(
    page.getByRole("listitem").filter({ hasText: /ann .*back.*web|ann .*web.*back/ }),
  );
  await viewLink(page, "Overview").click();
  await expectShown(page.getByText("Nothing needs attention."));
});

it("the search finds what ended instances wrote, and goes back without a gap or a repeat", async () => {
  const page = await open();
  await visit(page, "/logs?grep=/etc/shop.conf&since=1h");
  await expectShown(page.getByRole("log").getByText("cannot read /etc/shop.conf"));

  await visit(page, "/logs?name=web&grep=tick&context=30");
  await button(page, "Show older").click();
  await expectShown(page.getByText(/^34 matching lines back to/));
  expect(await page.locator(".passage").count()).toBe(3);
  for (const passage of await page.locator(".passage").all()) {
    const lines = await passage.locator(".log-text:has(mark)").allInnerTexts();
    const ticks = lines.map((line) => Number(line.replace("tick ", "")));
    expect(ticks).toEqual(ticks.map((_, index) => ticks[0]! + index));
  }
});

it("a terminal runs a shell in an instance, and its code is loaded only then", async () => {
  const page = await open();
  const scripts: string[] = [];
  page.on("request", (request) => scripts.push(request.url()));
  await visit(page, "/services/web");
  await page
    .getByRole("link", { name: /^Terminal in/ })
    .first()
    .click();
  expect(scripts.filter((url) => url.includes("/assets/exec-"))).toEqual([]);
  await button(page, "Connect").click();
  const screen = page.locator(".xterm-rows");
  await expectShown(screen.getByText("#"));
  expect(scripts.filter((url) => url.includes("/assets/exec-"))).toHaveLength(1);

  // Colours need styles that xterm makes while it runs, which the policy must not block.
  await page.keyboard.type(String.raw`echo -e "\e[31mred$((6*7)) \e[38;2;1;2;3mtrue$((6*7))\e[0m"`);
  await page.keyboard.press("Enter");
  await expectShown(screen.getByText("red42"));
  const colourOf = (text: string): Promise<unknown> =>
    page.evaluate(
      `getComputedStyle([...document.querySelectorAll(".xterm-rows span")].find((span) => span.textContent.includes("${text}"))).color`,
    );
  expect([await colourOf("red42"), await colourOf("true42")]).toEqual([
    "rgb(204, 0, 0)",
    "rgb(1, 2, 3)",
  ]);
  await page.keyboard.type("exit 7\n");
  await expectShown(page.getByText("The command ended with exit code 7."));
  await page.keyboard.press("Shift+Escape");
  await expectShown(page.locator("button:focus", { hasText: "Connect again" }));
  await viewLink(page, "Activity").click();
  await expectShown(page.getByRole("listitem").filter({ hasText: /token .*(command|terminal)/ }));
});

it("a run shows its steps as they go, and goes on from the failed one", async () => {
  const page = await open();
  await visit(page, "/jobs/ingest");
  await confirm(page, "Run now");
  const steps = page.getByRole("region", { name: "Steps" });
  await expectShown(page.getByRole("log").getByText("fetched 3 files"));
  await expectShown(steps.getByRole("link", { name: /^ingest Succeeded/ }));
  await expectShown(steps.getByRole("link", { name: /^report .*Not run/ }));
  await expectShown(button(page, "Retry from clean"));
  await steps.getByRole("link", { name: /^clean .*Failed/ }).click();
  await expectShown(page.getByRole("log").getByText("attempt 1"));

  await button(page, "Retry from this step").click();
  await expectShown(page.getByRole("log").getByText("attempt 2"));
  await steps.getByRole("link", { name: /^report .*Succeeded/ }).click();
  await expectShown(page.getByRole("log").getByText("sent the report"));

  await visit(page, "/jobs/report");
  await button(page, "Pause").click();
  await expectShown(button(page, "Resume"));
  expect(await covey("jobs")).toMatch(/report .*paused/);
});

it("users' text that looks like markup stays text", async () => {
  const role = "<img/src=x/onerror=alert(1)>";
  await covey("roles", "set", role, "--weight", "2");
  const page = await open();
  const expectOnlyText = async (text: string): Promise<void> => {
    await expectShown(page.getByRole("main").getByText(text));
    expect(await page.locator("main img, main b").count()).toBe(0);
  };
  await visit(page, "/jobs/loud");
  await expectOnlyText(markup);
  await confirm(page, "Run now");
  await expectShown(page.getByRole("log").getByText(markup));
  await page.getByLabel("Filter lines").fill("<b>bold [");
  await expectShown(page.getByText("0 of 1 line"));
  await page.getByLabel("Filter lines").fill("<b>bold");
  await expectOnlyText(markup);
  await viewLink(page, "Roles").click();
  await page.getByRole("link", { name: role }).click();
  await expectShown(page.getByRole("heading", { name: role }));
  await viewLink(page, "Activity").click();
  await expectOnlyText(role);
  await visit(page, `/services/${encodeURIComponent(markup)}`);
  await expectOnlyText(`There is no service '${markup}'`);
});

it("a drain is begun, followed and ended on the node's page", async () => {
  const page = await open();
  await visit(page, "/nodes/n3");
  await confirm(page, "Drain");
  await expectShown(page.getByText("It takes no tasks until you end the drain."));
  await button(page, "End drain").click();
  await expectShown(button(page, "Drain"));
});

describe("a principal", () => {
  const changing =
    /^(Restart|Roll back|Promote|Run now|Pause|Resume|Backfill|Retry.*|Stop|Drain|End drain|Connect)$/;

  /** The names of all that would change something, on every page that has such a thing. */
  async function offeredTo(page: Page): Promise<string[]> {
    const offered = new Set<string>();
    const look = async (): Promise<void> => {
      for (const name of await page.getByRole("button", { name: changing }).allInnerTexts())
        offered.add(name);
      if ((await page.getByRole("link", { name: /^Terminal/ }).count()) > 0)
        offered.add("Terminal");
    };
    const paths = ["/services/web", "/services/web/history", "/jobs", "/jobs/loud", "/nodes/n1"];
    for (const path of ["", ...paths, "/volumes", "/roles", "/activity"]) {
      await visit(page, path);
      await look();
    }
    return [...offered].sort();
  }

  beforeAll(async () => {
    // The job fails, and so can be tried again.
    await expect(covey("run", "loud")).rejects.toThrow();
    await covey("restart", "web");
  });

  it("that may operate sees the buttons", async () => {
    expect(await offeredTo(await open(await tokenOf("olga", "operate=/")))).toEqual(
      expect.arrayContaining([
        "Drain",
        "Pause",
        "Restart",
        "Retry",
        "Roll back",
        "Run now",
        "Terminal",
      ]),
    );
  });

  it("that may only read sees everything, and no button that would be refused", async () => {
    const page = await open(await tokenOf("rita", "read=/"));
    expect(await offeredTo(page)).toEqual([]);
    await visit(page, "/services/web");
    await page.locator(".instance a").first().click();
    await expectShown(page.getByRole("log").getByText("tick"));
    await visit(page, `${new URL(page.url()).pathname.replace("/console", "")}/terminal`);
    await expectShown(page.getByText(/needs a running task, and the right launch/));
    await visit(page, "/jobs/loud");
    await page.getByRole("table", { name: "Runs" }).getByRole("link").first().click();
    await expectShown(page.getByRole("log").getByText(markup));
    expect(await page.getByRole("button", { name: changing }).count()).toBe(0);
  });

  it("that may launch jobs has only their buttons, and loses them with the right", async () => {
    const page = await open(await tokenOf("jo", "operate=jobs"));
    await visit(page, "/services");
    await expectShown(page.getByText("You may not see services"));
    await visit(page, "/logs");
    await expectShown(page.getByRole("log").getByText(markup));
    expect(await page.getByRole("log").getByText("tick").count()).toBe(0);
    await visit(page, "/jobs/loud");
    await expectShown(button(page, "Run now"));
    await covey("principals", "set", "jo", "--may", "read=jobs");
    await button(page, "Run now").waitFor({ state: "detached" });
    await covey("principals", "remove", "jo");
    await expectShown(page.getByText("Your session has expired or was revoked."));
  });
});

it("logs go on when the master is killed, without a gap or a repeat, and the page says so", async () => {
  const { master, other } = await cluster.roles();
  const pages = [await open(cluster.token, other), await open(cluster.token, master)];
  for (const page of pages) {
    await visit(page, "/services/web");
    await expectShown(page.getByText("All 3 instances are healthy."));
    await page.getByRole("main").getByRole("link", { name: "Logs", exact: true }).click();
    await page.getByLabel("Filter lines").fill("tick");
    await untilEachInstanceGoesOn(page);
  }

  await cluster.killAgent(master);

  // The second page has lost its own agent, which its supervisor starts again.
  for (const page of pages) {
    await expectShown(page.getByText(`The master has changed from ${master} to`));
    const ticks = await untilEachInstanceGoesOn(page);
    for (const numbers of ticks.values())
      expect(numbers).toEqual(numbers.map((_, index) => numbers[0]! + index));
    expect(await page.getByRole("log").getByText("other").count()).toBe(0);
  }
});

/** The numbers of the lines that the page shows, by instance. */
async function ticksOn(page: Page): Promise<Map<string, number[]>> {
  const ticks = new Map<string, number[]>();
  for (const line of await page.locator(".log-line").allInnerTexts()) {
    const [, instance = "", number] = /(n\d \w+)\s+tick (\d+)/.exec(line) ?? [];
    ticks.set(instance, [...(ticks.get(instance) ?? []), Number(number)]);
  }
  return ticks;
}

async function untilEachInstanceGoesOn(page: Page): Promise<Map<string, number[]>> {
  const before = await ticksOn(page);
  const what = "new lines of three instances";
  return waitFor({ what, deadlineMs: 90_000, everyMs: 200 }, async () => {
    const ticks = await ticksOn(page);
    const goingOn = [...ticks].filter(([instance, numbers]) => {
      return numbers.at(-1)! > (before.get(instance)?.at(-1) ?? 0);
    });
    return goingOn.length >= 3 ? ticks : undefined;
  });
}
