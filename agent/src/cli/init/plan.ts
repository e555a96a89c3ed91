import { basename, join } from "node:path";
import { UsageError } from "../usage-error";
import type { CloudWish } from "./cloud";
import { type ComposeProject, offerImport, planCompose } from "./compose-project";
import { planIgnoreFile } from "./docker-ignore";
import type { Machine } from "./machine";
import { Manifest } from "./manifest";
import { domainOf, labelOf } from "./name";
import { findOwnApp, type OwnApp } from "./own-app";
import { planProgram, willBuild } from "./plan-program";
import { planPnpmBuilds } from "./pnpm-builds";
import { consoleOf, hasTcpPort, type Wish } from "./program";
import { settingsFiles } from "./settings";
import type { Step, Surroundings } from "./surroundings";
import { engineRemarks, packageManagerOf, packagesOf, type Engine } from "./toolchain";

export interface InitOptions {
  /** Empty: three nodes in `cloud`, or else on the machine that deploys. */
  readonly machines: readonly Machine[];
  readonly cloud?: CloudWish | undefined;
  /** undefined: the project's engine, or else the one that fits this Node.js. */
  readonly engine: Engine | undefined;
  readonly installs: boolean;
  /** As the user typed it. */
  readonly domain?: string | undefined;
  readonly backup?: string | undefined;
  /** Its services take the place of the web service. */
  readonly compose?: ComposeProject | undefined;
  /** A UUID by which the engine tells projects apart. */
  readonly projectId: string;
}

export interface Plan extends Step {
  /** undefined: all packages are installed, or the user installs them. */
  readonly install: readonly string[] | undefined;
  /** The commands that the user should run next, in this order. */
  readonly next: readonly string[];
  /** The console's address after the deploy. undefined: only `covey console` knows it. */
  readonly console: string | undefined;
}

/**
 * Plans what a folder lacks to be a project. Throws UsageError if that is impossible; then
 * nothing may be written.
 */
export function planProject(around: Surroundings, options: InitOptions): Plan {
  const name = labelOf(basename(around.folder));
  const text = around.read("package.json");
  const before =
    text === undefined
      ? Manifest.create(name)
      : Manifest.parse(text, join(around.folder, "package.json"));
  const engine = engineOf(before, options.engine);
  const wish: Wish = {
    name,
    engine,
    machines: options.machines,
    cloud: options.cloud,
    taken: around.addresses,
    domain: options.domain === undefined ? undefined : domainOf(options.domain),
    backup: options.backup,
    app: options.compose ? undefined : findOwnApp(around),
    isCompose: options.compose !== undefined,
  };
  const manager = packageManagerOf(around.names, around.userAgent);
  const program = planProgram(around, wish);
  const steps: Step[] = [
    program,
    settingsFiles(around, { ...options, run: manager.run, program: program.file }),
    planManifest(before, text, engine),
    ...(manager.install[0] === "pnpm" ? [planPnpmBuilds(around, engine)] : []),
    ...stepsForApp(around, wish, program.file, before),
    ...stepsForCompose(around, options, program),
    remarks(around, before, engine),
  ];
  const { dependencies, devDependencies } = packagesOf[engine];
  const isComplete = Object.keys({ ...dependencies, ...devDependencies }).every(around.hasPackage);
  return {
    files: Object.fromEntries(steps.flatMap(({ files }) => Object.entries(files))),
    lines: steps.flatMap(({ lines }) => lines),
    install: isComplete || !options.installs ? undefined : manager.install,
    next: [
      ...(isComplete || options.installs ? [] : [manager.install.slice(0, 2).join(" ")]),
      `${manager.run} covey deploy`,
      `${manager.run} covey status`,
      `${manager.run} covey console`,
    ],
    console: program.file in program.files ? consoleOf(wish) : undefined,
  };
}

function stepsForCompose(
  around: Surroundings,
  { compose }: InitOptions,
  { file, files }: Step & { readonly file: string },
): Step[] {
  if (compose) return planCompose(around, compose, file);
  return [offerImport(around, file in files ? file : undefined)];
}

function stepsForApp(around: Surroundings, wish: Wish, program: string, before: Manifest): Step[] {
  const { app, domain, engine } = wish;
  if (app === undefined || !willBuild(around, program)) return [];
  if (domain !== undefined && !hasTcpPort(app))
    throw new UsageError(
      `--domain ${domain}: ${app.folder}/Dockerfile exposes no TCP port, and the load balancer needs one. Add a line such as EXPOSE 8080; nothing was changed`,
    );
  const lines = [...app.notes, ...warningOfPackages(app, before, engine)];
  return [planIgnoreFile(around, app, program), { files: {}, lines }];
}

/** The build would install the tools that deploy, which take hundreds of megabytes. */
function warningOfPackages(app: OwnApp, before: Manifest, engine: Engine): string[] {
  const { dependencies, devDependencies } = packagesOf[engine];
  const ours = Object.keys({ ...dependencies, ...devDependencies });
  const isOfApp =
    app.installsPackages || before.declared.some((name) => ![...ours, "covey"].includes(name));
  const added = ours.filter((name) => !before.has(name));
  if (app.folder !== "." || !isOfApp || added.length === 0) return [];
  return [
    "warning: package.json also belongs to your app, so its image may get Covey's packages. A subfolder keeps them apart: undo these changes, run mkdir deploy && cd deploy && npm init -y, install covey there, and run covey init again",
  ];
}

function engineOf(manifest: Manifest, wanted: Engine | undefined): Engine {
  const own = (["cdktn", "cdktf"] as const).find((engine) => manifest.has(engine));
  if (own !== undefined && wanted !== undefined && own !== wanted)
    throw new UsageError(
      `--engine ${wanted}: this project's package.json has ${own}, and a program can use only one engine. Leave the option out to keep ${own}; to switch, replace ${own} and ${own}-cli by ${wanted} and ${wanted}-cli in package.json and in the program's imports`,
    );
  return own ?? wanted ?? "cdktn";
}

function planManifest(before: Manifest, text: string | undefined, engine: Engine): Step {
  const { dependencies, devDependencies } = packagesOf[engine];
  const after = before.with("dependencies", dependencies).with("devDependencies", devDependencies);
  if (after.text === text) return { files: {}, lines: ["package.json is complete"] };
  const added = Object.keys({ ...dependencies, ...devDependencies }).filter(
    (name) => !before.has(name),
  );
  const verb = text === undefined ? "wrote package.json with" : "added to package.json:";
  return { files: { "package.json": after.text }, lines: [`${verb} ${added.join(", ")}`] };
}

function remarks(around: Surroundings, manifest: Manifest, engine: Engine): Step {
  const remark = engineRemarks[engine];
  const lines = [
    ...(remark === undefined ? [] : [`note: ${remark}`]),
    // npm installs it into a parent folder where this folder had no package.json yet; from there it
    // would not find the engine.
    ...(manifest.has("covey")
      ? []
      : [
          "note: this package.json lacks covey: before you deploy, install covey here from the same file or git URL as this command",
        ]),
    ...(around.terraform === undefined
      ? [
          "note: deploying needs Terraform 1.8 or newer, or OpenTofu, and neither is on PATH: https://opentofu.org/docs/intro/install",
        ]
      : []),
  ];
  return { files: {}, lines };
}
