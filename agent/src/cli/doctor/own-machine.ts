/** The checks of the machine on which the command runs. */
import type { ApiClient } from "../../contract/index";
import { clockGap, clockRemedy } from "../../contract/text/clock";
import { type CheckResult, clockAheadMs } from "../../model/node/self-test";
import { isOlder } from "../../model/node/version-order";
import type { Question } from "../question";
import type { Terminal } from "../terminal";

const oldest = { nodeJs: "26.0.0", terraform: "1.8.0" } as const;

type Verdict = Omit<CheckResult, "check">;

/** `deploys`: the command runs in a project. Elsewhere, as on a node, nobody needs Terraform. */
export function checkTools(
  terminal: Terminal,
  nodeVersion: string,
  deploys: boolean,
): CheckResult[] {
  const terraform = checkTerraform(terminal);
  const isNeedless = !deploys && terraform.status !== "ok";
  return [
    { check: "node.js", ...checkVersion("Node.js", nodeVersion, oldest.nodeJs) },
    { check: "terraform", ...terraform, ...(isNeedless && { status: "skipped" }) },
    { check: "docker", ...checkDocker(terminal) },
  ];
}

function checkVersion(program: string, version: string, least: string): Verdict {
  if (!isOlder(version, least)) return { status: "ok", message: `${program} ${version}` };
  return {
    status: "error",
    message: `${program} ${version} is too old: install ${least} or newer`,
  };
}

function checkTerraform(terminal: Terminal): Verdict {
  const chosen = terminal.env["TERRAFORM_BINARY_NAME"];
  const programs = chosen ? [chosen] : ["terraform", "tofu"];
  for (const program of programs) {
    const [, name, version] =
      /^(\w+) v(\d+\.\d+\.\d+)/.exec(run(terminal, program, "version").out) ?? [];
    if (name === undefined || version === undefined) continue;
    const { status, message } = checkVersion(name, version, oldest.terraform);
    const hint = program === programs[0] ? "" : "; deploy with TERRAFORM_BINARY_NAME=tofu";
    return { status, message: message + hint };
  }
  return {
    status: "error",
    message: `cannot run '${programs.join("' or '")}': a deploy needs Terraform or OpenTofu ${oldest.terraform} or newer on PATH`,
  };
}

/** Most programs build no image, so a machine without Docker is sound. */
function checkDocker(terminal: Terminal): Verdict {
  const { out, fault } = run(terminal, "docker", "version", "--format", "{{.Server.Version}}");
  if (!fault) return { status: "ok", message: `Docker ${out}` };
  if (fault.code === "ENOENT")
    return { status: "skipped", message: "Docker is not installed; only builds of images need it" };
  const [said] = (fault.stderr ?? "").trim().split("\n");
  return {
    status: "warning",
    message: `Docker does not answer, so no image can be built from a Dockerfile: start it, and let this user use it (${said})`,
  };
}

interface Ran {
  readonly out: string;
  readonly fault?: { readonly code?: string; readonly stderr?: string | null };
}

function run({ outputOf, folder }: Terminal, program: string, ...words: string[]): Ran {
  try {
    return { out: outputOf(program, words, folder).trim() };
  } catch (error) {
    return { out: "", fault: error as object };
  }
}

/** Compares this machine's clock with that of the agent which answers. */
export async function checkClock(client: ApiClient): Promise<CheckResult> {
  const check = "clock";
  const askedMs = Date.now();
  const { node, wallMs } = (await client.agent().catch(() => undefined)) ?? {};
  if (wallMs === undefined) return { check, status: "skipped", message: "no agent tells its time" };
  const aheadMs = clockAheadMs(askedMs, wallMs, Date.now());
  if (aheadMs === 0) return { check, status: "ok", message: `its clock agrees with ${node}` };
  const message = `this machine's clock is ${clockGap(aheadMs)} that of node '${node}', so times such as '5 min ago' are wrong: ${clockRemedy}`;
  return { check, status: "warning", message };
}

/** `status`, and the commands that show times relative to this machine's clock. */
const clockCommands = ["status", "jobs", "runs", "history", "why"];

export function comparingClocks<T>(
  command: string,
  question: Question<T>,
  warn: (sentence: string) => void,
): Question<T> {
  if (!clockCommands.includes(command)) return question;
  return {
    ...question,
    ask: async (client, call) => {
      const answer = await question.ask(client, call);
      const { status, message } = await checkClock(client);
      if (status === "warning") warn(message);
      return answer;
    },
  };
}
