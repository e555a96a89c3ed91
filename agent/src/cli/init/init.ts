import { randomUUID } from "node:crypto";
import { delimiter, join } from "node:path";
import { Option, type Command } from "commander";
import { repositoryFields } from "../../model/volume/volume";
import { errorMessage } from "../../model/error-message";
import { upwards } from "../look";
import type { Terminal } from "../terminal";
import { UsageError } from "../usage-error";
import { findAddresses } from "./addresses/find-addresses";
import { type CloudOptions, cloudOf } from "./cloud";
import { composeFolderOf, type ImportCompose } from "./compose-project";
import { findMachine } from "./find-machine";
import { refuseTwins } from "./machine";
import { planProject, type Plan } from "./plan";
import { networkInProgram } from "./plan-program";
import { hasServers } from "./program";
import type { Surroundings } from "./surroundings";
import type { Engine } from "./toolchain";
import type { Workbench } from "./workbench";

interface World {
  readonly terminal: Terminal;
  readonly workbench: Workbench;
  readonly importCompose: ImportCompose;
  readonly fail: (error: unknown, terminal: Terminal) => never;
}

interface InitOptions extends CloudOptions {
  readonly engine?: Engine;
  readonly install: boolean;
  readonly domain?: string;
  readonly backup?: string;
  readonly compose?: boolean;
  readonly acceptNewHostKeys?: boolean;
}

/** `covey init`: turns the current folder into a project. */
export function registerInit(command: Command, world: World): void {
  command
    .addOption(
      new Option(
        "--engine <name>",
        "the CDK engine; default: the project's, or else cdktn",
      ).choices(["cdktf", "cdktn"]),
    )
    .addOption(
      new Option("--cloud <name>", "rent three servers there, in place of hosts").choices([
        "aws",
        "hetzner",
      ]),
    )
    .option("--region <name>", "with --cloud: the region of AWS, or the location of Hetzner")
    .option("--type <name>", "with --cloud: the type of the servers")
    .option("--ssh-key <file>", "with --cloud: your public key; default: the one in ~/.ssh")
    .option("--domain <name>", "serve the web service by HTTPS at this domain")
    .option("--backup <repository>", "back up all data there, such as s3:HOST/BUCKET", repositoryIn)
    .addOption(
      new Option(
        "--compose",
        "import the compose project of this folder or its parent, in place of the web service",
      ).conflicts("domain"),
    )
    .option("--accept-new-host-keys", "add unknown host keys to known_hosts without asking")
    .option("--no-install", "do not install packages")
    .action(async (hosts: readonly string[], options: InitOptions) => {
      try {
        await init(hosts, options, world);
      } catch (error) {
        world.fail(error, world.terminal);
      }
    });
}

async function init(
  hosts: readonly string[],
  options: InitOptions,
  { terminal, workbench, importCompose }: World,
): Promise<void> {
  const { engine, install: installs, domain, backup, compose, acceptNewHostKeys = false } = options;
  const { folder, out } = terminal;
  if (workbench.system === "win32")
    throw new UsageError(
      "Covey does not deploy from Windows itself. Use WSL: run 'wsl --install', install Node.js and Terraform or OpenTofu there, and run covey init in its shell",
    );
  const read = (path: string): string | undefined => readIfThere(path, terminal);
  const cloud = cloudOf(options, hosts, { folder, home: terminal.env["HOME"], read });
  const logins = await Promise.all(hosts.map((host) => findMachine(host, terminal, workbench)));
  if (logins.length > 0) out("asking the machines for their addresses\n");
  const asking = { ...workbench, acceptsNewKeys: acceptNewHostKeys };
  const { machines, lines } = await findAddresses(logins, asking);
  refuseTwins(machines);
  const around = lookAround(terminal, workbench);
  const imported =
    compose === true
      ? await importCompose(
          composeFolderOf(around),
          networkInProgram(around) ?? hasServers({ machines, cloud }),
        )
      : undefined;
  const plan = planProject(around, {
    compose: imported,
    machines,
    cloud,
    engine,
    installs,
    domain,
    backup,
    projectId: randomUUID(),
  });
  write(plan.files, folder, workbench);
  const summary = imported?.saveSecrets();
  out([...plan.lines, ...(summary ?? [])].map((line) => `${line}\n`).join(""));
  if (plan.install) await installPackages(plan.install, plan.next, { terminal, workbench });
  // After the output of the package manager, which would hide a warning.
  if (lines.length > 0) out(`\n${lines.join("\n")}\n`);
  out(`\nNext: ${plan.next.join("\n      ")}\n`);
  if (plan.console !== undefined) out(`\nThe console will be at ${plan.console}\n`);
}

function repositoryIn(text: string): string {
  const { regex, rule } = repositoryFields.repository.pattern;
  if (regex.test(text)) return text;
  throw new UsageError(`--backup must be ${rule}`);
}

function lookAround(terminal: Terminal, workbench: Workbench): Surroundings {
  const { exists, system, isRoot } = workbench;
  const { folder, env } = terminal;
  const path = (env["PATH"] ?? "").split(delimiter);
  return {
    folder,
    names: terminal.listFolder(folder),
    has: (name) => exists(join(folder, name)),
    read: (name) => readIfThere(join(folder, name), terminal),
    hasPackage: (name) =>
      upwards(folder).some((one) => exists(join(one, "node_modules", name, "package.json"))),
    addresses: workbench.addresses(),
    system,
    isRoot,
    hasDocker: exists("/var/run/docker.sock"),
    userAgent: env["npm_config_user_agent"],
    terraform: (["terraform", "tofu"] as const).find((tool) =>
      path.some((one) => exists(join(one, tool))),
    ),
  };
}

function readIfThere(file: string, { readFile }: Terminal): string | undefined {
  try {
    return readFile(file);
  } catch (cause) {
    const { code, message } = cause as { readonly code?: string; readonly message: string };
    if (code === "ENOENT") return undefined;
    throw new UsageError(`${file} cannot be read: ${message}. Nothing was changed`, { cause });
  }
}

function write(files: Plan["files"], folder: string, workbench: Workbench): void {
  const paths = Object.entries(files).map(([name, text]) => [join(folder, name), text]);
  try {
    workbench.write(Object.fromEntries(paths) as Plan["files"]);
  } catch (cause) {
    const why = errorMessage(cause);
    throw new UsageError(
      `${folder} cannot be written to: ${why}. Nothing was changed; run covey init in a folder of your own`,
      { cause },
    );
  }
}

async function installPackages(
  words: readonly string[],
  next: readonly string[],
  { terminal, workbench }: Pick<World, "terminal" | "workbench">,
): Promise<void> {
  const line = words.join(" ");
  terminal.out(`\n${line}\n`);
  const code = await workbench.run(words, terminal.folder).catch((error: unknown) => error);
  if (code === 0) return;
  const why = code instanceof Error ? code.message : `it ended with ${String(code)}`;
  throw new Error(
    `the packages are not installed: ${why}. The files are written. Correct the fault that the package manager reports, then run: ${[line, ...next].join(" && ")}`,
  );
}
