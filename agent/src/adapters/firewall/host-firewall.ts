import { existsSync, readFileSync, statSync } from "node:fs";
import { type RunProgram, setFirewalldRules, setUfwRules } from "../../model/node/host-firewall";
import type { HostFirewall } from "../../ports/firewall";
import { isInstalled, runProgram } from "../system/run-program";

const deadlineMs = 120_000;
const ufwSettings = "/etc/ufw/ufw.conf";
/** firewalld writes into this folder when it starts. */
const firewalldRun = "/run/firewalld";
/** Both programs take a part of a second to start, so they are asked only when these have changed. */
const watched = [
  ufwSettings,
  "/etc/ufw/user.rules",
  "/etc/firewalld",
  "/etc/firewalld/zones",
  firewalldRun,
];

/** The machine's ufw and firewalld, through their commands. One that is not active is left alone. */
export function hostFirewall(owner: string): HostFirewall {
  return {
    revision: () => watched.map(changedAt).join(),
    async open(openings) {
      if (isUfwActive()) await setUfwRules(run, owner, openings);
      if (await isFirewalldActive()) await setFirewalldRules(run, owner, openings);
    },
  };
}

function isUfwActive(): boolean {
  const isEnabled =
    existsSync(ufwSettings) && /^ENABLED=.?yes/im.test(readFileSync(ufwSettings, "utf8"));
  // A removed package leaves its settings.
  return isEnabled && isInstalled("ufw");
}

async function isFirewalldActive(): Promise<boolean> {
  return (
    isInstalled("firewall-cmd") &&
    run("firewall-cmd", "--state").then(
      () => true,
      () => false,
    )
  );
}

/** ufw rewrites its files and reloads its chains. Stopped half-way, it could lock everybody out. */
const run: RunProgram = async (...words) => {
  const { code, output, errors } = await runProgram(words, { deadlineMs, outlivesAgent: true });
  if (code === 0) return output;
  const command = words.join(" ");
  const said = (errors || `Command failed: ${command}`).slice(-300).replaceAll("\n", " ");
  throw new Error(`'${command.slice(0, 200)}' says '${said}'`);
};

function changedAt(path: string): number | undefined {
  try {
    return statSync(path, { throwIfNoEntry: false })?.mtimeMs;
  } catch {
    return undefined;
  }
}
