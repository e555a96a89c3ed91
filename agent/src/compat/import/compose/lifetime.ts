/** Guesses whether a container ends by itself. Compose does not repeat it then, but a service would. */
import { basename } from "node:path";
import { isBareShell } from "./known-images";
import type { Service } from "./load/model";
import { commandOf } from "./network/mentions";

const wordIn = (words: string): RegExp => new RegExp(`(?<![a-z])(?:${words})(?![a-z])`, "i");

const setsUp = wordIn(
  "init(?:db|container|iali[sz]er?)?|migrat(?:e|ions?|or)|setup|seed(?:er)?|bootstrap|create\\w*|configurator|permissions|collectstatic",
);
const keepsRunning = wordIn(
  "workers?|(?:run)?server?|daemon|watch|crond?|scheduler|beat|celery|sidekiq|consumer?|queue|async|collector|exporter|supervisord|gunicorn|uvicorn|fpm|nginx",
);
const neverEnds =
  /\bwhile (?:true|:|sleep|\[ 1 \])|\btail -[fF]\b|\bsleep (?:inf|\d{5}|\d+[dh])|\bwait\s*$/;
/** Programs that do one thing and exit. */
const tools =
  /^(?:mc|aws|psql|pg_dump|pg_restore|createdb|mysql|mysqldump|mongo|mongosh|redis-cli|kafka-topics(?:\.sh)?|curl|wget|git|openssl|tar|cp|mv|rm|ln|mkdir|touch|chown|chmod|echo|printf|date|true|exit)$/;

type Lifetime = "ends" | "stays" | "unknown";

interface Signs {
  /** Another service calls it at a port. */
  readonly isCalled: boolean;
  readonly imageHasPorts: boolean;
}

export function lifetimeOf(service: Service, signs: Signs): Lifetime {
  const line = commandOf(service);
  if (["always", "unless-stopped", "any"].includes(restartOf(service)) || neverEnds.test(line))
    return "stays";
  return isBareShell(service) ? "ends" : lifetimeByCommand(service, line, signs);
}

function lifetimeByCommand(service: Service, line: string, signs: Signs): Lifetime {
  const last = lastCommandOf(line);
  const endsWithTool = tools.test(basename(last.split(" ", 1)[0] ?? ""));
  if (isServer(service, signs)) return endsWithTool ? "unknown" : "stays";
  if (endsWithTool) return "ends";
  const words = `${service.name} ${last}`;
  if (setsUp.test(words)) return keepsRunning.test(words) ? "unknown" : "ends";
  return keepsRunning.test(words) || (signs.imageHasPorts && /^(?:-|$)/.test(line))
    ? "stays"
    : lifetimeByKeys(service);
}

export function restartOf({ deploy, restart }: Service): string {
  return deploy.restartCondition ?? restart ?? "";
}

function isServer({ ports }: Service, { isCalled }: Signs): boolean {
  return isCalled || ports.length > 0;
}

/** These keys count last, because a script may get them from an anchor of its app. */
function lifetimeByKeys({ expose, healthcheck, deploy }: Service): "stays" | "unknown" {
  return expose.length > 0 || healthcheck?.test || deploy.mode ? "stays" : "unknown";
}

/** A script prepares things first, so its last command decides. */
function lastCommandOf(line: string): string {
  const commands = line.replace(/^\S*sh(?: -\w+)* /, "").split(/;|&&|\|\|?|\n/);
  const last = commands.map((one) => one.trim()).findLast((one) => !/^(?:fi|\}|)$/.test(one));
  return (last ?? "").replace(/^(?:then|else) /, "").replace(/^exec /, "");
}
