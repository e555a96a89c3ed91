/** Writes TypeScript that adds imported jobs to a cluster. */
import { isShell } from "../../api/chronos/shell";
import { ownEnvironment } from "../../api/chronos/to-job";
import type { JobSpec } from "../../model/job";
import type { Constraint } from "../../model/service";
import { equalCron } from "../../calendar/equal-cron";
import { next, type Schedule } from "../../calendar/schedule";
import { commandImage, type Import, type ImportedJob } from "./chronos-jobs";

/** Code by property. undefined: the property is left out. */
type Properties = Readonly<Record<string, string | undefined>>;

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
    schedule: scheduleCode(spec, nowMs),
    after: parents.length > 0 ? `[${parents.join(", ")}]` : undefined,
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

function scheduleCode({ schedule, timeZone }: JobSpec, nowMs: number): string | undefined {
  if (schedule === undefined || next({ schedule, timeZone }, nowMs) === undefined) return undefined;
  const cron = equalCron({ schedule, timeZone }, nowMs);
  const call = ({ schedule: text, timeZone: zone }: Schedule): string =>
    `(${[text, ...(zone === undefined ? [] : [zone])].map(code).join(", ")})`;
  return cron ? `Schedule.cron${call(cron)}` : `Schedule.repeat${call({ schedule, timeZone })}`;
}

function propertiesOf(spec: JobSpec): Properties {
  const { image, command, retries = 0, timeoutMs } = spec;
  return {
    image: image === commandImage ? "commandImage" : code(image),
    command: command && code(command),
    cpus: String(spec.cpus),
    memory: `Size.mebibytes(${spec.memMiB})`,
    gpus: spec.gpus?.toString(),
    env: filled(environmentOf(spec)),
    network: spec.network === "host" ? code("host") : undefined,
    retries: retries > 0 ? String(retries) : undefined,
    timeout: durationCode(timeoutMs),
    missedWithin: durationCode(spec.missedWithinMs),
    overlap: spec.overlap === "allow" ? code("allow") : undefined,
    ...placeOf(spec),
  };
}

function durationCode(ms: number | undefined): string | undefined {
  return ms === undefined ? undefined : `Duration.seconds(${ms / 1000})`;
}

function placeOf({ constraints, container, provision }: JobSpec): Properties {
  return {
    constraints:
      constraints.length > 0 ? `[${constraints.map(constraintCode).join(", ")}]` : undefined,
    container: filled(containerOf(container)),
    pull: provision?.pull === "always" ? code("always") : undefined,
    artifacts: filled(provision?.artifacts?.map(artifactOf)),
  };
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

const constraintCalls: Readonly<Record<Constraint["operator"], string>> = {
  CLUSTER: "cluster",
  LIKE: "like",
  UNLIKE: "unlike",
  UNIQUE: "unique",
  GROUP_BY: "groupBy",
  MAX_PER: "maxPer",
};

function constraintCode({ attribute, operator, value = "" }: Constraint): string {
  return `Constraint.${constraintCalls[operator]}(${code(attribute)}, ${code(value)})`;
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

/** A value as Prettier writes it on one line. Terraform must not take a text for its own template. */
function code(value: unknown): string {
  if (typeof value === "string" && /[$%]\{/.test(value)) return `literal(${JSON.stringify(value)})`;
  if (Array.isArray(value)) return `[${value.map(code).join(", ")}]`;
  if (typeof value !== "object" || value === null) return JSON.stringify(value);
  const fields = Object.entries(value)
    .filter(([, one]) => one !== undefined)
    .map(
      ([name, one]) =>
        `${/^[A-Za-z_$][\w$]*$/.test(name) ? name : JSON.stringify(name)}: ${code(one)}`,
    );
  return `{ ${fields.join(", ")} }`;
}

function comment(text: string, indent: string): string {
  return `${indent}// ${text.replace(/\s+/g, " ")}\n`;
}
