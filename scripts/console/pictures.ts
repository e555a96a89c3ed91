/** Makes the pictures of the console in docs/images from a simulated cluster: `npm run pictures`. */
import { mkdirSync } from "node:fs";
import { join, relative } from "node:path";
import type { Browser, Page } from "playwright-core";
import { startSimulatedCluster } from "../../agent/test/benches/simulated-cluster";
import { attempt } from "../command";
import { repository } from "../paths";
import { runScript } from "../script";
import { installPackages } from "../setup-steps/debian-package";
import { type Door, openBrowser, signedInPage, visit } from "./browser";
import { buildConsole } from "./build";

const folder = join(repository, "docs/images");
const width = 1280;

interface Picture {
  readonly name: string;
  readonly colorScheme: "light" | "dark";
  /** Resolves when the page shows what the picture is about. */
  readonly show: (page: Page) => Promise<void>;
}

const pictures: readonly Picture[] = [
  {
    name: "console-overview",
    colorScheme: "light",
    show: (page) => page.getByText("Needs attention").waitFor(),
  },
  {
    name: "console-why",
    colorScheme: "light",
    show: async (page) => {
      await visit(page, "/services/payments");
      await page.getByRole("link", { name: "Whole log" }).waitFor();
    },
  },
  {
    name: "console-run",
    colorScheme: "dark",
    show: async (page) => {
      await visit(page, "/jobs/enrich");
      await page.getByRole("table", { name: "Runs" }).getByRole("link").first().click();
      await page.getByText("Complete").waitFor();
    },
  },
];

/** The console takes the fonts of the reader's system. The pictures should not vary with those. */
async function ensureFonts(): Promise<void> {
  const { stdout } = await attempt("fc-list", [":", "family"]);
  if (!/^Inter\b/m.test(stdout) || !stdout.includes("JetBrains Mono"))
    await installPackages(["fonts-inter", "fonts-jetbrains-mono"]);
}

async function take(browser: Browser, door: Door, picture: Picture): Promise<void> {
  const { name, colorScheme, show } = picture;
  const look = { colorScheme, viewport: { width, height: 720 }, timezoneId: "Europe/Berlin" };
  const page = await signedInPage(browser, door, look);
  await show(page);
  await page.mouse.move(0, 0);
  const path = join(folder, `${name}.png`);
  await page.screenshot({ path, fullPage: true });
  await page.context().close();
  console.log(relative(repository, path));
}

async function main(): Promise<void> {
  await ensureFonts();
  mkdirSync(folder, { recursive: true });
  const browser = await openBrowser();
  try {
    const cluster = await startSimulatedCluster({ size: "shop", files: await buildConsole() });
    try {
      for (const picture of pictures) await take(browser, cluster, picture);
    } finally {
      await cluster.close();
    }
  } finally {
    await browser.close();
  }
}

runScript("pictures", main);
