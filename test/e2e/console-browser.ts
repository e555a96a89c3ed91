import type { Locator, Page } from "playwright-core";

/** Ends a wait that hangs. A machine with other work must still pass. */
const deadlineMs = 90_000;

/**
 * Collects what must not happen in any test: faults of the page's code, whatever the content
 * security policy blocks, dialogs of a script, and requests that lack a right.
 */
export function watchForFaults(page: Page, faults: string[]): void {
  page.setDefaultTimeout(deadlineMs);
  page.on("pageerror", (error) => faults.push(error.stack ?? error.message));
  page.on("console", (message) => {
    // The browser logs each request that fails, and some must, such as that for a first session.
    if (message.type() === "error" && !message.text().startsWith("Failed to load resource"))
      faults.push(message.text());
  });
  page.on("dialog", (dialog) => {
    faults.push(`a script opened a dialog: ${dialog.message()}`);
    void dialog.dismiss();
  });
  page.on("response", (response) => {
    if (response.status() === 403) faults.push(`forbidden: ${response.url()}`);
  });
}

/** Resolves when it is there, and fails with the text of the page if it does not come. */
export async function expectShown(locator: Locator): Promise<void> {
  try {
    await locator.first().waitFor();
  } catch (cause) {
    const text = await locator.page().locator("body").innerText();
    throw new Error(`the page lacks ${locator.toString()}. It shows:\n${text}`, { cause });
  }
}

export function button(within: Page | Locator, name: string): Locator {
  return within.getByRole("button", { name, exact: true });
}

/** Clicks a button, and the one of the same name in the question that follows. */
export async function confirm(page: Page, name: string): Promise<void> {
  await button(page, name).click();
  await button(page.getByRole("dialog"), name).click();
}

export function viewLink(page: Page, name: string): Locator {
  return page.getByRole("navigation", { name: "Views" }).getByRole("link", { name });
}
