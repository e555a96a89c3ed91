import { randomBytes } from "node:crypto";
import type { Command } from "commander";
import { type ApiClient, jobsOf, type VolumeAction } from "../../contract/index";
import { runVariables } from "../../model/volume/run-variables";
import type { Question } from "../question";
import { addScopeOption, scopedList } from "../scopes";
import { UsageError } from "../usage-error";
import { listBackups, showBackups } from "./backups";
import { showDrilled } from "./drills";
import { follow, followDrill, type Tell } from "./follow";
import { importData, showImported } from "./import";
import { refresh, showRefreshed } from "./refresh";
import { tellRestoreNotes } from "./restore-notes";
import { restoreToTime } from "./restore-time";
import { showVolumes, showWhy } from "./show";

type Inquire = <T>(command: Command, question: (words: string[]) => Question<T>) => void;
type Options = Partial<Record<"member" | "to" | "snapshot" | "backup" | "copy" | "time", string>>;
type ActionOf = (
  options: Options,
  client: ApiClient,
  name: string,
) => VolumeAction | Promise<VolumeAction>;

/** `covey volumes` and its subcommands. */
export function registerVolumes(volumes: Command, inquire: Inquire, tell: Tell): void {
  const add = (usage: string, text: string): Command => volumes.command(usage).description(text);
  const acting = (command: Command, actionOf: ActionOf): void => {
    command.option("--member <number>", "which member, if the volume has several");
    inquire(command, ([typed = ""]) => ({
      ask: async (client) => {
        const options = command.opts<Options>();
        // The list shows a member as NAME/NUMBER.
        const [name = "", member = options.member] = typed.split("/");
        const number = numberOf(member);
        const action = await actionOf(options, client, name);
        const volume = await follow(client, name, { ...action, member: number }, tell);
        if (["restore-backup", "restore-time"].includes(action.action))
          await tellRestoreNotes(client, volume, tell);
        return volume;
      },
      show: showWhy,
    }));
  };
  inquire(addScopeOption(volumes), () =>
    scopedList(volumes.opts(), (client, call) => client.volumes(call), showVolumes),
  );
  inquire(
    add("why <name>", "say what a volume waits for, and list its snapshots and old copies"),
    ([typed = ""]) => ({
      ask: (client, call) => client.volume(typed.replace(/\/\d+$/, ""), call),
      show: showWhy,
    }),
  );
  for (const register of [registerBackups, registerImport, registerRefresh])
    register(add, inquire, tell);
  acting(
    add(
      "move <name>",
      "move a volume with its tasks, or to its new storage, and wait until they are healthy",
    ).option(
      "--to <node>",
      "default: the node of its standby copy, or the one with the most free disk; its own node ends a move",
    ),
    ({ to }) => ({ action: "move", to }),
  );
  acting(add("snapshot <name>", "take a snapshot on the volume's node"), () => ({
    action: "snapshot",
  }));
  acting(add("replace <name>", "let a member start empty; its data stays as an old copy"), () => ({
    action: "replace",
  }));
  acting(restoreCommand(add), (options, client, name) => {
    const [source, id] = sourceOf(options);
    if (source === "time") return restoreToTime(client, name, id, tell);
    return { action: `restore-${source}`, id };
  });
  acting(
    add("rm <name>", "delete the data of a volume that is not declared any more").option(
      "--copy <id>",
      "delete only this old copy or standby copy, unless it is the last",
    ),
    ({ copy }) =>
      copy === undefined ? { action: "delete-data" } : { action: "delete-copy", id: copy },
  );
}

function registerRefresh(
  add: (usage: string, text: string) => Command,
  inquire: Inquire,
  tell: Tell,
): void {
  const command = addScopeOption(
    add("refresh", "replace the data of a stage with scrubbed backups of its 'refreshFrom'"),
    "the stage that gets the data; default: the volumes outside all scopes",
  );
  inquire(command, () => ({
    ask: (client, call) => refresh(client, command.optsWithGlobals(), { call, tell }),
    show: showRefreshed,
  }));
}

function registerImport(
  add: (usage: string, text: string) => Command,
  inquire: Inquire,
  tell: Tell,
): void {
  const command = add(
    "import <name>",
    "restart its tasks with the files of a folder or a Docker volume; the present data stays as an old copy",
  )
    .option("--from <path>", "a folder, or one file")
    .option("--docker-volume <name>", "a volume that 'docker volume ls' lists")
    .option("--node <node>", "the source is on this node; default: on this machine")
    .option(
      "--to <node>",
      "the node for a volume that has none; default: one where its services can run",
    );
  inquire(command, ([name = ""]) => ({
    ask: (client) => importData(client, name, command.opts(), tell),
    show: showImported,
  }));
}

function registerBackups(
  add: (usage: string, text: string) => Command,
  inquire: Inquire,
  tell: Tell,
): void {
  const backup = add("backup <name>", "start a backup now").option(
    "--force",
    "accept an empty volume, or begin a new repository in place of one that is gone",
  );
  inquire(backup, ([name = ""]) => ({
    ask: (client, call) => {
      const env = backup.opts<{ force?: true }>().force ? { [runVariables.force]: "1" } : {};
      const key = randomBytes(4).toString("hex");
      return client.startRun(jobsOf(name).backup, { key, env }, call);
    },
    show: ({ job }) => `the backup has begun: 'covey logs --follow ${job}' shows it\n`,
  }));
  inquire(
    add("backups <name>", "list its backups with time, size and source, also of earlier data"),
    ([name = ""]) => ({ ask: (client) => listBackups(client, name, tell), show: showBackups }),
  );
  inquire(
    add("drill <name>", "restore its newest backup into a second copy, check that, and discard it"),
    ([name = ""]) => ({
      ask: async (client) => {
        const volume = await followDrill(client, name, tell);
        await tellRestoreNotes(client, volume, tell);
        return volume;
      },
      show: showDrilled,
    }),
  );
}

function restoreCommand(add: (usage: string, text: string) => Command): Command {
  return add(
    "restore <name>",
    "restart its tasks with earlier data; the present data stays as an old copy",
  )
    .option("--backup <id>", "'latest', or an id that 'covey volumes backups' lists")
    .option(
      "--time <time>",
      "with 'pointInTime': a time with its zone, such as 2027-01-05T14:03:00Z",
    )
    .option("--snapshot <id>", "a snapshot that 'covey volumes why' lists")
    .option("--copy <id>", "an old copy or the standby copy that 'covey volumes why' lists");
}

const sources = ["backup", "time", "snapshot", "copy"] as const;

function sourceOf(options: Options): [(typeof sources)[number], string] {
  const [source, other] = sources.filter((one) => options[one] !== undefined);
  if (source === undefined || other !== undefined)
    throw new UsageError(
      "say what to restore, by one of --backup latest, --time TIME, --snapshot ID and --copy ID",
    );
  return [source, options[source] ?? ""];
}

function numberOf(member: string | undefined): number | undefined {
  if (member === undefined) return undefined;
  if (/^\d+$/.test(member)) return Number(member);
  throw new UsageError(`member '${member}' must be a number, from 0`);
}
