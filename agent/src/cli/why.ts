import type {
  ApiClient,
  CallOptions,
  FrameworkWhyView,
  JobWhyView,
  ServiceView,
  TaskView,
  WhyView,
} from "../contract/index";
import { isMissing, lastWords, missingLinks } from "../contract/index";
import type { Question } from "./question";
import { showRollout } from "./rollout";
import { showWhy, stateWord } from "./show";
import { cell, table } from "./table";

/** A service, with the job of the same name if there is one; or a job, or a framework. */
type Why = (WhyView & { readonly sameNamedJob?: JobWhyView }) | JobWhyView | FrameworkWhyView;

/** Explains the service and the job of this name, or else the framework with this id. */
export function whyQuestion(name: string): Question<Why> {
  return {
    ask: (client, call) => ask(client, name, call),
    show: (why) => {
      if ("framework" in why) return showFrameworkWhy(why);
      return "service" in why ? showWhy(why) : showJobWhy(why);
    },
    add: async (why, client, call) => {
      if ("framework" in why) return "";
      if (!("service" in why)) return showLastRun(why, client, call);
      const instances = await showInstances(why, client, call);
      const { sameNamedJob: job } = why;
      if (!job) return instances;
      return `${instances}\njob ${showJobWhy(job)}${await showLastRun(job, client, call)}`;
    },
  };
}

function showJobWhy({ job, summary, refusals }: JobWhyView): string {
  const rows = refusals.map(({ node, rule, message }) => [node, rule, cell(message)]);
  return `${job}: ${summary}\n${rows.length === 0 ? "" : `\n${table(["NODE", "RULE", "WHY NOT"], rows)}`}`;
}

/** The attempts of the run that the summary speaks of, or else of the newest, and what the last failed one said. */
async function showLastRun(
  { job, run: id }: JobWhyView,
  client: ApiClient,
  call: CallOptions,
): Promise<string> {
  const named = id === undefined ? undefined : await client.findRun(job, id, call);
  const found = await client.findJob(job, call);
  const run = named ?? found?.last;
  if (!run || run.attempts.length === 0) return "";
  const rows = run.attempts.map(({ task, node, state, message }) => [
    task,
    node,
    stateWord(state),
    cell(message),
  ]);
  const failures = run.attempts.flatMap((attempt) =>
    attempt.state === "TASK_FAILED"
      ? [{ ...attempt, taskId: attempt.task, atMs: attempt.endedMs ?? 0 }]
      : [],
  );
  const said = await showLastWords({ failures }, client, call);
  const links = found?.spec.network === "cluster" ? await showMissingLinks(job, client, call) : "";
  return `\n${table(["TASK", "NODE", "STATE", "HOW"], rows)}${said}${links}`;
}

async function showInstances(why: WhyView, client: ApiClient, call: CallOptions): Promise<string> {
  const service = await client.findService(why.service, call);
  const tasks = service ? await client.tasks(why.service, call) : [];
  const rows = tasks.map((task) => [
    task.id,
    task.node,
    stateWord(task.state),
    service ? inDns(task, service.spec) : "",
    cell(task.message),
  ]);
  const instances =
    rows.length === 0 ? "" : `\n${table(["TASK", "NODE", "STATE", "IN DNS", "SAID LAST"], rows)}`;
  const rollout = service ? showRollout(service) : "";
  const links =
    service?.spec.network === "cluster" ? await showMissingLinks(why.service, client, call) : "";
  return rollout + instances + (await showLastWords(why, client, call)) + links;
}

/** Follows the rules by which the node registers a task (worker/catalog-entry.ts). */
function inDns(
  { state, healthy }: Pick<TaskView, "state" | "healthy">,
  { ports, sharedPorts = [], health, readiness, network }: ServiceView["spec"],
): string {
  if (ports.length + sharedPorts.length === 0 && network !== "cluster") return "no: it has no port";
  if (state !== "TASK_RUNNING") return "no: it does not run";
  if (healthy === false) return "no: its check fails";
  if (healthy === undefined && (health || readiness)) return "no: its check has not passed yet";
  return "yes";
}

async function showMissingLinks(
  name: string,
  client: ApiClient,
  call: CallOptions,
): Promise<string> {
  const said = await missingLinks([name], client, call);
  return said && `${said.slice(1)}\n`;
}

async function showLastWords(
  { failures }: Pick<WhyView, "failures">,
  client: ApiClient,
  call: CallOptions,
): Promise<string> {
  const last = await lastWords(failures, client, call);
  if (!last) return "";
  const hint = last.hint === undefined ? "" : `\n${last.hint}\n`;
  return `\nlast output of ${last.taskId}:\n${last.said.replaceAll(/^/gm, "  ")}\n${hint}`;
}

async function ask(client: ApiClient, name: string, call: CallOptions): Promise<Why> {
  // The caller may be allowed to see only one of the two.
  const [service, job] = await Promise.allSettled([
    client.why(name, call),
    client.whyJob(name, call),
  ]);
  if (service.status === "fulfilled")
    return job.status === "fulfilled"
      ? { ...service.value, sameNamedJob: job.value }
      : service.value;
  if (job.status === "fulfilled") return job.value;
  if (!isMissing(service.reason)) throw service.reason;
  const found = (await client.frameworks(call)).some(({ id }) => id === name);
  if (!found) throw service.reason;
  return client.whyFramework(name, call);
}

function showFrameworkWhy({ framework, summary, roles, errors = [] }: FrameworkWhyView): string {
  const rows = roles.flatMap(({ role, refusals }) =>
    refusals.map(({ node, rule, message }) => [role, node, rule, cell(message)]),
  );
  const nodes = rows.length === 0 ? "" : `\n${table(["ROLE", "NODE", "RULE", "WHY NOT"], rows)}`;
  const wrong = errors.map(({ task, node, message }) => [cell(task), cell(node), cell(message)]);
  const tasks = wrong.length === 0 ? "" : `\n${table(["TASK", "NODE", "WHY TASK_ERROR"], wrong)}`;
  return `${framework}: ${summary}\n${nodes}${tasks}`;
}
