import { join } from "node:path";
import { wireguard } from "../../contract/index";
import { backupVariables } from "../../contract/text/backup-prop";
import { parseObject } from "../look";
import { UsageError } from "../usage-error";
import { notesOn, serversOf, titleOf } from "./cloud";
import type { Machine } from "./machine";
import type { Step, Surroundings } from "./surroundings";
import {
  additionOf,
  hostOf,
  lacksBackup,
  nodesOf,
  programOf,
  serverOf,
  votersAmong,
  type Wish,
} from "./program";

type Folder = Pick<Surroundings, "folder" | "read">;

const usual = "main.ts";
/** Used where main.ts is another program. */
const instead = "cluster.ts";

/** Writes the program, or tells the user what to add to an existing one. */
export function planProgram(around: Surroundings, wish: Wish): Step & { readonly file: string } {
  const file = fileOf(around);
  const text = file === undefined ? undefined : around.read(file);
  if (file !== undefined && text !== undefined && imports(text, "covey"))
    return { file, files: {}, lines: compareNodes(file, text, wish) };
  const warnings = onNodes(around, wish);
  const { files, lines } =
    file !== undefined && text === undefined
      ? { files: { [file]: programOf(wish) }, lines: [`wrote ${file}: ${describe(wish)}`] }
      : advise(file ?? "the program that cdktf.json runs", wish);
  return { file: file ?? "", files, lines: [...lines, ...warnings, ...onBackup(wish)] };
}

function onNodes(around: Surroundings, wish: Wish): string[] {
  if (wish.cloud) return notesOn(wish.cloud);
  return wish.machines.length === 0 ? checkLocalNodes(around) : portToOpen(wish);
}

function compareNodes(file: string, text: string, { cloud, machines }: Wish): string[] {
  if (!cloud || text.includes(".addServers(")) return compareHosts(file, text, machines);
  const code = serversOf(cloud).replaceAll(/^(?=.)/gm, "  ");
  return [
    `${file} is unchanged; if its cluster is not deployed yet, import Cloud from "covey", and write this in place of its nodes:\n\n${code}`,
  ];
}

function onBackup(wish: Wish): string[] {
  if (lacksBackup(wish))
    return [
      "TODO on servers, a deploy refuses a volume without a backup: fill in the cluster's 'backup'",
    ];
  if (wish.backup === undefined) return [];
  const names = backupVariables(wish.backup).map((name) => `TF_VAR_${name}`);
  return [`for the backups, each deploy needs the variables ${names.join(", ")}`];
}

/** Warns if this machine cannot run nodes yet. Throws UsageError if it never can. */
function checkLocalNodes({ system, isRoot, hasDocker }: Surroundings): string[] {
  const servers = "name Linux servers or virtual machines: covey init ubuntu@203.0.113.1";
  if (system !== "linux")
    throw new UsageError(
      `without hosts the nodes run on this machine, but nodes need Linux and this is ${system === "darwin" ? "macOS" : system}. Nothing was changed; ${servers}`,
    );
  const steps = [
    ...(hasDocker ? [] : ["install and start Docker Engine"]),
    ...(isRoot ? [] : ["deploy as root, because they use /var/lib/covey and port 53"]),
  ];
  if (steps.length === 0) return [];
  return [`warning: for nodes on this machine, ${steps.join(", and ")}. Otherwise ${servers}`];
}

/** Names the hosts and addresses that an existing program lacks. */
function compareHosts(file: string, text: string, machines: readonly Machine[]): string[] {
  const words = new Set(text.split(/["'`@]/));
  const missing = machines.filter((one) => !words.has(serverOf(one)));
  const other = machines.filter(
    (one) =>
      !missing.includes(one) &&
      one.isConfirmed &&
      one.address !== one.host &&
      !words.has(one.address),
  );
  const advice = (what: string, some: readonly Machine[]): string[] =>
    some.length === 0
      ? []
      : [`${file} is unchanged; ${what}:\n\n${some.map((one) => `  ${hostOf(one)},\n`).join("")}`];
  const nodes = text.match(/\bHost\.\w+\(/g)?.length ?? 0;
  const readdress =
    nodes === 1
      ? "before you add hosts, deploy its node with this address"
      : "if these nodes are not deployed yet, give them these addresses";
  const lines = [
    ...advice(readdress, other),
    ...advice("to include these hosts, add them to its nodes, each with a new number", missing),
    ...(missing.length > 0 && nodes + missing.length >= 3 ? countsToRaise(file, text) : []),
  ];
  return lines.length === 0 ? [`${file} is unchanged`] : lines;
}

/** More nodes alone survive no failure, so this names each count that is still made for one node. */
function countsToRaise(file: string, text: string): string[] {
  if (!/\bvoters: 1\b/.test(text)) return [];
  const counts = text
    .split("\n")
    .flatMap((line, index) =>
      [...line.matchAll(/\b(voters|members|instances): [12]\b/g)].map(
        ([, name]) => `  line ${index + 1}: set ${name}: 3\n`,
      ),
    );
  return [
    `to survive the loss of a server, also raise these in ${file}, but not the instances of a service that must run only once:\n\n${counts.join("")}`,
  ];
}

/** Whether the program builds an image, or will once the user has followed the advice. */
export function willBuild({ read }: Surroundings, file: string): boolean {
  const text = (file === "" ? undefined : read(file)) ?? "";
  return !imports(text, "covey") || text.includes("Image.build(");
}

/**
 * Whether the cluster of the folder's program has the network. The prop `network` of a service is a
 * string, so it does not match. undefined: no program here uses Covey yet. Throws UsageError.
 */
export function networkInProgram(around: Folder): boolean | undefined {
  const file = fileOf(around);
  const text = file === undefined ? undefined : around.read(file);
  if (text === undefined || !imports(text, "covey")) return undefined;
  const code = text.replace(/(?<=^|\s)(?:\/\/.*|\/\*[^]*?(?:\*\/|$))/g, "");
  const optsOut = /\b(?:firewall|encryption|network):\s*false\b|\btrustedNetwork:\s*true\b/;
  return (
    /\bnetwork:\s*(?:true\b|\{)/.test(code) ||
    (/Host\.ssh\(|\.addServers\(/.test(code) && !optsOut.test(code))
  );
}

function advise(where: string, wish: Wish): Step {
  const code = additionOf(wish)
    .trimEnd()
    .replaceAll(/^(?=.)/gm, "  ");
  const line = `${where} is unchanged; to create ${describe(wish)}, add this, where 'stack' is your stack:\n\n${code}\n`;
  return { files: {}, lines: [line] };
}

/** The program that cdktf.json runs; undefined: it does not run a single TypeScript file. */
function fileOf({ folder, read }: Folder): string | undefined {
  const settings = read("cdktf.json");
  if (settings === undefined) {
    const free = [usual, instead].find((name) => {
      const text = read(name);
      return text === undefined || ["cdktf", "cdktn", "covey"].some((one) => imports(text, one));
    });
    if (free !== undefined) return free;
    throw new UsageError(
      `${usual} and ${instead} in ${folder} are other programs: run covey init in a folder of their own`,
    );
  }
  const { app } = (parseObject(settings) ?? {}) as { readonly app?: unknown };
  if (typeof app !== "string")
    throw new UsageError(
      `${join(folder, "cdktf.json")} is not JSON or has no "app" that says what to run: correct the file, or remove it and covey init writes a new one`,
    );
  return /(?:^|\s)([\w./-]+\.[cm]?ts)(?=\s|$)/.exec(app)?.[1];
}

function imports(text: string, name: string): boolean {
  return new RegExp(`["']${name}["']`).test(text);
}

function portToOpen({ machines }: Wish): string[] {
  if (machines.length === 1) return [];
  return [
    `the nodes encrypt their traffic: your provider's firewall must also let UDP port ${wireguard.port} pass between them`,
  ];
}

function describe(wish: Wish): string {
  const nodes = nodesOf(wish);
  const voters = votersAmong(nodes);
  const local = wish.machines.length === 0 ? " on this machine" : "";
  const where = wish.cloud ? ` at ${titleOf(wish.cloud)}` : local;
  const from = wish.app ? ` from ${wish.app.folder}/Dockerfile` : "";
  const services = wish.isCompose ? "the services of compose.ts" : `a web service${from}`;
  return `a cluster of ${nodes === 1 ? "one node" : `${nodes} nodes`}${where} and ${services}${remarkOn(nodes, voters)}`;
}

/** Why not all nodes vote. */
function remarkOn(nodes: number, voters: number): string {
  if (nodes === voters) return "";
  const why =
    nodes > 7 ? "more than 7 bring no benefit" : "an even number survives no more failures";
  return ` (${voters === 1 ? "one node elects" : `${voters} of them elect`} the master: voters are 1, 3, 5 or 7, and ${why})`;
}
