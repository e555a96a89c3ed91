/** Writes TypeScript that adds imported jobs to a cluster. */
import { isShell } from "../../api/chronos/shell";
import { ownEnvironment } from "../../api/chronos/to-job";
import type { JobSpec } from "../../model/job";
import { equalCron } from "../../calendar/equal-cron";
import { next } from "../../calendar/schedule";
import {
  code,
  listCode,
  type Properties,
  scheduleCode,
  workloadProperties,
} from "../../contract/text/typescript";
import { commandImage, type Import, type ImportedJob } from "./chronos-jobs";

export function programOf({ jobs, leftOut }: Import, nowMs: number): string {
  const names = variablesOf(jobs);
  const body = jobs.map((job) => statementOf(job, names, nowMs)).join("\n");
  const bare = body.includes("image: commandImage,")
    ? `\n/** These jobs ran with the files of Mesos' agents. Name an image that has what they call. */\nconst commandImage = ${code(commandImage)};\n`
    : "";
  const lost = [...leftOut].map(([name, why]) => comment(`${name} is left out: ${why}`, "  "));
  return `${importsOf(body)}${bare}
export function addJobs(cluster: Cluster): void {
${[body, lost.join("")].filter((part) => part !== "").join("\n")}}
`;
}

function importsOf(body: string): string {
  const used = ["Constraint.", "Duration.", "literal(", "Schedule.", "Size."]
    .filter((use) => body.includes(use))
    .map((use) => use.slice(0, -1));
  return `import { ${["type Cluster", ...used].join(", ")} } from "covey";\n`;
}

/** Variables for the jobs that others follow, by the job's name. */
function variablesOf(jobs: readonly ImportedJob[]): ReadonlyMap<string, string> {
  const followed = new Set(jobs.flatMap(({ spec }) => spec.after ?? []));
  const variables = new Map<string, string>();
  const taken = new Set<string>();
  for (const name of followed) {
    // The ending keeps them apart from the words of TypeScript.
    const plain = `${name.replace(/-+(.)/g, (_, letter: string) => letter.toUpperCase())}Job`;
    // 'step-1' and 'step1' would be one variable.
    variables.set(name, taken.has(plain) ? `${plain}${variables.size + 1}` : plain);
    taken.add(plain);
  }
  return variables;
}

function statementOf(job: ImportedJob, names: ReadonlyMap<string, string>, nowMs: number): string {
  const { chronos, spec } = job;
  const variable = names.get(spec.name);
  const call = `${variable === undefined ? "" : `const ${variable} = `}cluster.addJob(${code(spec.name)}, `;
  const parents = (spec.after ?? []).map((parent) => names.get(parent) ?? "");
  const when = {
    schedule: remainingSchedule(spec, nowMs),
    after: listCode(parents),
  };
  const { owner, ownerName, description } = chronos;
  const about = [description, [ownerName, owner].filter((one) => one !== "").join(" ")];
  const comments = [...about, ...notesOn(job, when.schedule !== undefined)]
    .filter((one) => one !== "")
    .map((line) => comment(line, "  "));
  const properties = { ...propertiesOf(spec), ...(chronos.disabled ? {} : when) };
  return `${comments.join("")}  ${call}${objectCode(properties, "  ")});\n`;
}

/** Says where the program does less than Chronos would. */
function notesOn({ chronos, spec, isDue, dropped }: ImportedJob, isScheduled: boolean): string[] {
  const notes =
    dropped.length > 0 ? [`Covey does not know these fields: ${dropped.join(", ")}.`] : [];
  if (chronos.disabled) return [...notes, "It was disabled, so it runs on request."];
  if (!isScheduled && !spec.after)
    notes.push("Its schedule has no time left, so it runs on request.");
  if (isDue)
    notes.push(
      `Chronos would run it at once, because its start has passed: 'covey run ${spec.name}' does that.`,
    );
  return notes;
}

function remainingSchedule({ schedule, timeZone }: JobSpec, nowMs: number): string | undefined {
  if (schedule === undefined || next({ schedule, timeZone }, nowMs) === undefined) return undefined;
  return scheduleCode(equalCron({ schedule, timeZone }, nowMs) ?? { schedule, timeZone });
}

function propertiesOf(spec: JobSpec): Properties {
  const { container, provision, retries = 0, timeoutMs } = spec;
  return {
    ...workloadProperties(spec),
    ...(spec.image === commandImage && { image: "commandImage" }),
    gpus: spec.gpus?.toString(),
    env: filled(environmentOf(spec)),
    network: spec.network === "host" ? code("host") : undefined,
    retries: retries > 0 ? String(retries) : undefined,
    timeout: durationCode(timeoutMs),
    missedWithin: durationCode(spec.missedWithinMs),
    overlap: spec.overlap === "allow" ? code("allow") : undefined,
    container: filled(containerOf(container)),
    pull: provision?.pull === "always" ? code("always") : undefined,
    artifacts: filled(provision?.artifacts?.map(artifactOf)),
  };
}

function durationCode(ms: number | undefined): string | undefined {
  return ms === undefined ? undefined : `Duration.seconds(${ms / 1000})`;
}

/** The job's environment. It has Chronos's own variables only if the command reads them. */
function environmentOf({ env, command = [] }: JobSpec): Record<string, string> {
  const own = ownEnvironment({ name: "", owner: "", mem: 0, cpus: 0, disk: 0 });
  const text = command.join(" ");
  return Object.fromEntries(
    Object.entries(env).filter(([name]) => !Object.hasOwn(own, name) || text.includes(name)),
  );
}

function containerOf(container: JobSpec["container"] = {}): object {
  const { entrypoint, ...options } = container;
  // The longer form is for arguments of Chronos' API.
  return isShell(entrypoint) ? { ...options, entrypoint: ["/bin/sh", "-c"] } : container;
}

type Artifact = NonNullable<NonNullable<JobSpec["provision"]>["artifacts"]>[number];

/** Covey fetches only what it can check. The plan refuses this digest until somebody sets it. */
function artifactOf({ url, path, extract, mode }: Artifact): object {
  return {
    url,
    sha256: "the first word that sha256sum prints for the file",
    path,
    ...(extract ? { extract } : mode !== "644" && { mode }),
  };
}

function filled(value: object | undefined): string | undefined {
  return value === undefined || Object.keys(value).length === 0 ? undefined : code(value);
}

function objectCode(properties: Properties, indent: string): string {
  const lines = Object.entries(properties).flatMap(([name, value]) =>
    value === undefined ? [] : [`${indent}  ${name}: ${value},\n`],
  );
  return `{\n${lines.join("")}${indent}}`;
}

function comment(text: string, indent: string): string {
  return `${indent}// ${text.replace(/\s+/g, " ")}\n`;
}
