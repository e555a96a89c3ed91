/**
 * The commands with which people ask a cluster. They talk to an agent through the contract only,
 * like any other client.
 */
import { leavingDnsMs } from "../model/dns";
import type { Command } from "commander";
import { CommandLost } from "../client/exec-connection";
import { ApiError, UnreachableError } from "../contract/index";
import { registerBackups } from "./backup/commands";
import { addAuditOptions, auditQuestion } from "./audit";
import { registerCompletion } from "./completion/completion";
import { addConnectionOptions, connect, type ConnectionOptions } from "./connection";
import { durationOption } from "./flag-values";
import { registerConsole } from "./console";
import { registerDeploy } from "./deploy/commands";
import { registerDoctor } from "./doctor/doctor";
import { comparingClocks } from "./doctor/own-machine";
import { endedQuestion } from "./ended-instances";
import { registerExec } from "./exec";
import type { CliExtension } from "./extension";
import { registerForward } from "./forward/forward";
import { registerFrameworks } from "./frameworks";
import { registerHelp } from "./help";
import { addLogsOptions, logsQuestion } from "./logs";
import { domainsQuestion } from "./domains";
import { imagesQuestion } from "./images";
import { registerInit } from "./init/init";
import { registerJobs } from "./jobs/jobs";
import { registerRun } from "./jobs/run";
import { processWorkbench, type Workbench } from "./init/workbench";
import { registerKeys } from "./keys";
import { registerNotify } from "./notify";
import type { Question } from "./question";
import { registerPower } from "./power/commands";
import { registerPrincipals } from "./principals";
import { problemsQuestion, statusQuestion } from "./problems";
import { registerRecover } from "./recover";
import { registerRecovery } from "./recovery/commands";
import { addScopeOption, scopedList } from "./scopes";
import { processScreen, type Screen } from "./screen";
import { showMembers, showNodes, showServices, showTasks } from "./show";
import { topQuestion } from "./top";
import { registerRollout } from "./rollout";
import { registerVacate } from "./vacate";
import { registerVoters } from "./voters";
import { leaveNode, type Tell } from "./volumes/follow";
import { forgottenVolumes } from "./volumes/standby";
import { registerVolumes } from "./volumes/volumes";
import { whatIfQuestion } from "./what-if";
import { whyQuestion } from "./why";
import { processTerminal, type Terminal } from "./terminal";
import { UsageError } from "./usage-error";
import type { World } from "./world";

type Inquire = <T>(command: Command, question: (words: string[]) => Question<T>) => void;

const exitCodes = { refused: 1, usage: 2 } as const;

interface CommonOptions extends ConnectionOptions {
  readonly json?: boolean;
  readonly wait: number;
}

interface Surroundings {
  readonly terminal: Terminal;
  readonly screen: Screen;
  readonly workbench: Workbench;
}

const ofProcess: Surroundings = {
  terminal: processTerminal,
  screen: processScreen,
  workbench: processWorkbench,
};

/**
 * Adds the commands that talk to a cluster. All commands of `program` exit with 0 on success, 1
 * where the cluster refused or cannot be reached, and 2 where the command line is wrong; the cause
 * is on stderr.
 */
export function registerCommands(
  program: Command,
  extension: CliExtension,
  given: Partial<Surroundings> = {},
): void {
  const { terminal, screen, workbench } = { ...ofProcess, ...given };
  const inquire: Inquire = (command, question) => {
    addCommonOptions(command).action(async () => {
      const asked = comparingClocks(command.name(), question(command.args), tellerOf(terminal));
      await answer(asked, command.opts<CommonOptions>(), terminal);
    });
  };
  // Options after a task's name belong to the command that runs there.
  program.enablePositionalOptions();
  const add = (name: string, text: string): Command => program.command(name).description(text);
  const world = { terminal, screen, fail };

  registerInit(
    add("init [host...]", "make a project here that describes a cluster of these hosts"),
    { terminal, workbench, fail, importCompose: extension.composeImporter(terminal) },
  );
  registerDeploy(add, world);
  addStatus(add, inquire);
  registerDoctor(add("doctor [node]", "test this machine and the nodes"), world, workbench);
  registerConsole(add("console", "open the web console in a browser, signed in"), world);
  addServices(add, inquire);
  addTasks(add, inquire, world);
  registerVolumes(add("volumes", "list the volumes"), inquire, tellerOf(terminal));
  registerJobs(add, inquire);
  registerRun(
    add("run <job> [args...]", "run a job now, or with -it your own command in a job or service"),
    world,
  );
  inquire(
    add(
      "why <name>",
      "explain, node by node, why a service or a job does not run, or a framework gets no more offers",
    ),
    ([name = ""]) => whyQuestion(name),
  );
  addDrain(add("drain <node>", "give a node no new tasks and move its tasks away"), terminal);
  addMaintenance(add, inquire, world);
  addTransfer(add("master", "act on the master"), inquire);
  registerFrameworks(add, inquire);
  registerPrincipals(add("principals", "list the principals and their rights"), inquire, terminal);
  registerVoters(add("voters", "list the voters, which elect the master"), inquire);
  registerNotify(add("notify", "list the receivers of alerts"), inquire);
  registerKeys(
    add("keys", "list which node has which keys of the mesh, but not the keys"),
    inquire,
  );
  registerRecover(
    add("recover [voter...]", "name new voters when most voters are lost for good"),
    inquire,
  );
  registerBackups(add, inquire, world);
  registerRecovery(add, world);
  extension.register(add, world);
  registerCompletion(program, terminal);
  registerHelp(program);
  endWithCodes(program, terminal);
}

/** Remarks go to stderr, so that programs get only the answer. */
function tellerOf(terminal: Terminal): Tell {
  return (sentence) => terminal.error(`covey: ${sentence}\n`);
}

function addStatus(add: (name: string, text: string) => Command, inquire: Inquire): void {
  const status = add(
    "status",
    "show the cluster as one agent sees it: master, voters, Consul, Docker",
  ).option("--check", "exit with 3 if a standing problem is an error, with 4 if all are warnings");
  inquire(status, () => statusQuestion(status.opts()));
  inquire(add("problems", "list the standing problems: all that is wrong"), () => problemsQuestion);
  inquire(
    add("what-if [node...]", "say what the death of these nodes would cost, or of each in turn"),
    whatIfQuestion,
  );
  const audit = addAuditOptions(
    add("audit", "export who changed what, and who ran commands in tasks"),
  );
  inquire(audit, () => auditQuestion(audit.opts()));
  inquire(add("nodes", "list the machines with their resources, usage and tasks"), () => ({
    ask: (client, call) => client.nodes(call),
    show: showNodes,
  }));
  inquire(add("members", "list the members of the mesh as one agent sees them"), () => ({
    ask: (client, call) => client.members(call),
    show: showMembers,
  }));
}

function addServices(add: (name: string, text: string) => Command, inquire: Inquire): void {
  const services = addScopeOption(
    add("services", "list the services with their wanted, running and healthy instances"),
  );
  inquire(services, () =>
    scopedList(services.opts(), (client, call) => client.services(call), showServices),
  );
  registerRollout(add, inquire);
  inquire(
    add("images", "list the images that deploys have built, with their sizes, copies and users"),
    () => imagesQuestion,
  );
  inquire(
    add("domains", "list the domains of services, with their certificates"),
    () => domainsQuestion,
  );
}

function addTasks(
  add: (name: string, text: string) => Command,
  inquire: Inquire,
  world: Parameters<typeof registerExec>[1],
): void {
  inquire(
    add("tasks [service]", "list all tasks, or those of one service, with node, state and ports"),
    ([service]) => ({
      ask: (client, call) => client.tasks(service, call),
      show: showTasks,
    }),
  );
  const logs = addLogsOptions(
    add(
      "logs [name]",
      "show or search the output of a task, a service, a job, JOB/RUN, or a scope",
    ),
  );
  inquire(logs, ([name]) => logsQuestion(name, logs.opts(), tellerOf(world.terminal)));
  inquire(
    add("ended <service>", "list a service's ended instances whose output is kept"),
    ([service = ""]) => endedQuestion(service),
  );
  inquire(
    add("top [service]", "show the CPU and memory of tasks, and the requests of services"),
    ([service]) => topQuestion(service),
  );
  registerExec(add("exec <task> <command...>", "run a command in a task's container"), world);
  registerForward(
    add("forward <target...>", "bring a service's port to this machine, as in db:5432"),
    world,
  );
}

function addTransfer(master: Command, inquire: Inquire): void {
  inquire(
    master
      .command("transfer [node]")
      .description("make another voter the master, and wait until it is"),
    ([node]) => ({
      ask: (client, call) => client.transfer(node, call),
      show: ({ name, term }) => `${name} is master, in term ${term}\n`,
    }),
  );
}

const drainMs = 30_000;

function addDrain(command: Command, terminal: Terminal): void {
  addCommonOptions(command)
    .addOption(
      durationOption(
        "--deadline",
        "after this time the remaining tasks are killed (default: 30s, plus the time to leave DNS)",
        { most: "2h" },
      ),
    )
    .option("--move-volumes", "first move its volumes to other nodes")
    .action(
      async (node: string, options: CommonOptions & { deadline?: number; moveVolumes?: true }) => {
        const question: Question<{ readonly deadlineMs: number }> = {
          ask: async (client, call) => {
            const moves = options.moveVolumes === true;
            const deadlineMs =
              options.deadline === undefined
                ? drainMs + leavingDnsMs(await client.services(call))
                : Math.round(options.deadline * 1000);
            await leaveNode(client, node, moves, tellerOf(terminal));
            // Moves outlast --wait.
            await client.drain(node, deadlineMs, moves ? {} : call);
            return { node, draining: true, deadlineMs };
          },
          show: ({ deadlineMs }) =>
            `${node} is draining: its tasks move away within ${deadlineMs / 1000} s; 'covey nodes' shows how many are left\n`,
        };
        await answer(question, options, terminal);
      },
    );
}

function addMaintenance(
  add: (name: string, text: string) => Command,
  inquire: Inquire,
  world: World,
): void {
  inquire(
    add("undrain <node>", "end a drain, so that the node gets tasks again"),
    ([node = ""]) => ({
      ask: async (client, call) => {
        await client.undrain(node, call);
        return { node, draining: false };
      },
      show: () => `${node} can get tasks again\n`,
    }),
  );
  inquire(
    add("forget <node>", "declare a node gone for good: what ran there counts as lost"),
    ([node = ""]) => ({
      ask: async (client, call) => {
        // A dead server blocks nothing, and a principal may lack the right to list volumes.
        const before = await client.volumes(call).catch(() => []);
        await client.forget(node, call);
        return { node, gone: true, volumes: forgottenVolumes(before, node, Date.now()) };
      },
      show: ({ volumes }) =>
        [`${node} is gone: its tasks are replaced. If it returns, they end`, ...volumes, ""].join(
          "\n",
        ),
    }),
  );
  registerVacate(
    add("vacate", "drain this agent's node until the agent restarts, for a shutdown"),
    inquire,
  );
  registerPower(add, world);
}

function addCommonOptions(command: Command): Command {
  return addConnectionOptions(command)
    .addOption(
      durationOption("--wait", "how long to retry while no agent answers or there is no master", {
        preset: "0s",
      }),
    )
    .option("--json", "print the API's answer as JSON");
}

async function answer<T>(
  question: Question<T>,
  options: CommonOptions,
  terminal: Terminal,
): Promise<void> {
  try {
    const client = connect(options, terminal, question.audience);
    try {
      const signal =
        options.wait > 0 ? AbortSignal.timeout(Math.round(options.wait * 1000)) : undefined;
      const given = await question.ask(client, { signal });
      const shown = question.show(given);
      if (typeof shown !== "string") for await (const text of shown) terminal.out(text);
      else if (options.json === true) terminal.out(`${JSON.stringify(given, undefined, 2)}\n`);
      else terminal.out(`${shown}${(await question.add?.(given, client, { signal })) ?? ""}`);
      const code = (await question.exitCode?.(client, { signal })) ?? 0;
      if (code !== 0) terminal.exit(code);
    } finally {
      client.close();
    }
  } catch (error) {
    fail(error, terminal);
  }
}

function fail(error: unknown, terminal: Terminal): never {
  if (error instanceof UsageError) {
    terminal.error(`covey: ${error.message}\n`);
    return terminal.exit(exitCodes.usage);
  }
  if (
    error instanceof ApiError ||
    error instanceof UnreachableError ||
    error instanceof CommandLost
  ) {
    terminal.error(`covey: ${error.message}\n`);
    return terminal.exit(exitCodes.refused);
  }
  throw error;
}

function withSubcommands(command: Command): Command[] {
  return [command, ...command.commands.flatMap(withSubcommands)];
}

/** Commander exits with 1 for a wrong command line; 2 tells that apart from a refusal. */
function endWithCodes(program: Command, terminal: Terminal): void {
  for (const command of withSubcommands(program))
    command
      .exitOverride((error) => terminal.exit(error.exitCode === 0 ? 0 : exitCodes.usage))
      .configureOutput({
        writeOut: (text) => terminal.out(text),
        writeErr: (text) => terminal.error(text),
      });
}
