/** The commands, routes and pages that the bench times. The product's own lists decide which exist. */
import { Command } from "commander";
import { registerCommands } from "../../../agent/src/cli/commands";
import { compatCommands } from "../../../agent/src/compat/commands";
import type { Route } from "../../../agent/src/contract/route";
import { api } from "../../../agent/src/contract/routes";
import { wanted } from "../logs";

export interface Subjects {
  /** An instance of the service `web`. */
  readonly task: string;
  /** The job that has the most runs. */
  readonly job: string;
  /** A run of the job `hello`. */
  readonly run: string;
}

/** These commands change something or ask no cluster, and `volumes backups` needs a repository. */
const untimed =
  `init,deploy,plan,destroy,import,import chronos,import marathon,import compose,completion,
complete-words,help,mesos-door,restart,kill,promote,rollback,renew,maintenance,stop,retry,backfill,jobs pause,
jobs resume,drain,undrain,forget,vacate,reboot,shutdown,master,master transfer,voters set,keys rotate,recover,
recover-state,rebuild,backup,restore,notify test,roles set,roles unset,frameworks remove,principals set,
principals token,principals key,principals remove,volumes move,volumes snapshot,volumes backup,volumes backups,
volumes restore,volumes replace,volumes rm,volumes import,volumes refresh,volumes drill`.split(
    /,\s*/,
  );

/** The words of each call. Throws Error for a command that has arguments and is in neither list. */
export function commandCalls({ task, job }: Subjects): string[][] {
  const argumentsOf: Partial<Record<string, readonly string[]>> = {
    console: ["--no-open"],
    ended: ["web"],
    exec: ["web true", `${task} true`],
    forward: ["0:web"],
    history: ["web"],
    logs: ["web", task, "hello", "web --since 1h", `--grep ${wanted}`],
    run: ["hello"],
    runs: [job],
    top: ["", "web"],
    "volumes why": ["data"],
    why: ["web", job],
  };
  const program = new Command();
  registerCommands(program, compatCommands);
  return commandsBelow(program, []).flatMap(({ name, command }) => {
    if (untimed.includes(name)) return [];
    if (!argumentsOf[name] && command.registeredArguments.some(({ required }) => required))
      throw new Error(
        `'covey ${name}' needs arguments: name them in ${__filename}, or leave it untimed`,
      );
    return (argumentsOf[name] ?? [""]).map((more) => `${name} ${more}`.trim().split(" "));
  });
}

function commandsBelow(parent: Command, path: string[]): { name: string; command: Command }[] {
  return parent.commands.flatMap((command) => {
    const words = [...path, command.name()];
    return [{ name: words.join(" "), command }, ...commandsBelow(command, words)];
  });
}

/** These routes need an image, a backup or a one-off, which the clusters lack. */
const lacking: readonly Route[] = [api.image, api.downloadBackup, api.oneOff];

/** Each reading route with a path. Throws Error for a kind of thing that has no name here. */
export function routeCalls({ task, job, run }: Subjects): { route: Route; path: string }[] {
  return Object.values<Route>(api)
    .filter((route) => route.method === "GET" && !lacking.includes(route))
    .map((route) => {
      const names: Partial<Record<string, string>> = {
        frameworks: "services",
        jobs: route.url.includes(":run") ? "hello" : job,
        nodes: "n3",
        roles: "services",
        runs: run,
        services: "web",
        tasks: task,
        volumes: "data",
      };
      const path = route.url.replaceAll(/([\w-]+)\/:\w+/g, (_, kind: string) => {
        if (names[kind] === undefined) throw new Error(`name one of the ${kind} in ${__filename}`);
        return `${kind}/${names[kind]}`;
      });
      return { route, path };
    });
}

/** The paths below `/console` that the header does not link to. */
export function innerPages({ task, job, run }: Subjects): string[] {
  return [
    ...["", "/logs", "/history", "/change"].map((tab) => `/services/web${tab}`),
    ...["/problems", "/nodes/n3", "/volumes/data", `/tasks/${task}`, `/jobs/${job}`],
    ...[`/jobs/hello/runs/${run}`, `/logs?grep=${wanted}`],
  ];
}
