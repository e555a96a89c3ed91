import { spawn } from "node:child_process";
import { mkdirSync, rmSync, writeFileSync } from "node:fs";
import { homedir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { errorMessage } from "../contract/index";
import type { Terminal } from "./terminal";

type Environment = Terminal["env"];

/** Does nothing on a machine without a screen, where the user copies the printed link. */
export function openInBrowser(link: string, { env, error }: Terminal): void {
  const program = browserOf(env);
  if (program === undefined) return;
  const giveUp = (cause: unknown): void =>
    error(
      `covey: '${program}' cannot be started (${errorMessage(cause)}): open the link yourself\n`,
    );
  // The cluster's token is none of the browser's business.
  const { COVEY_TOKEN: _token, ...rest } = env;
  try {
    spawn(program, [writeRedirect(link, env)], { env: rest, stdio: "ignore", detached: true })
      .once("error", giveUp)
      .unref();
  } catch (cause) {
    giveUp(cause);
  }
}

function browserOf(env: Environment): string | undefined {
  if (env["BROWSER"]) return env["BROWSER"];
  if (process.platform === "darwin") return "open";
  return env["DISPLAY"] || env["WAYLAND_DISPLAY"] ? "xdg-open" : undefined;
}

/**
 * The link signs in, and every user of the machine can read a command line. So the browser gets a
 * page that leads to the link, and that only this user can read. Returns the page's URL.
 */
function writeRedirect(link: string, env: Environment): string {
  const folder = join(env["XDG_CACHE_HOME"] || join(homedir(), ".cache"), "covey");
  const file = join(folder, "console.html");
  const target = link.replace(/[&"<]/g, (character) => `&#${character.charCodeAt(0)};`);
  mkdirSync(folder, { recursive: true });
  // Only a new file gets the mode.
  rmSync(file, { force: true });
  writeFileSync(file, `<!doctype html><meta http-equiv="refresh" content="0;url=${target}">\n`, {
    mode: 0o600,
    flag: "wx",
  });
  return pathToFileURL(file).href;
}
