/**
 * A job as Chronos writes it, with Chronos' defaults (mesos/chronos, JobDeserializer.scala). Fields
 * that Chronos does not know are ignored, as there.
 */
import * as z from "zod";
import { namePattern } from "./names";

/** Jackson takes numbers and words for each other, and Chronos' own examples have `"cpus": "0.5"`. */
const text = z.union([z.string(), z.number(), z.boolean()], "must be text").transform(String);
const number = z.union(
  [
    z.number(),
    z
      .string()
      .regex(/^\s*-?\d+(\.\d+)?\s*$/)
      .transform(Number),
  ],
  "must be a number",
);
const flag = z.union(
  [z.boolean(), z.enum(["true", "false"]).transform((word) => word === "true")],
  "must be true or false",
);

function or<T>(schema: z.ZodType<T>, value: T): z.ZodType<T> {
  return schema.nullish().transform((given) => given ?? value);
}

function listOf<T>(schema: z.ZodType<T>): z.ZodType<readonly T[]> {
  return or(z.array(schema), []);
}

function choice<const W extends string>(words: readonly W[], value: W): z.ZodType<W> {
  return or(text, value).transform((given, context): W => {
    const found = words.find((word) => word === given.trim().toUpperCase());
    if (found !== undefined) return found;
    const message = `'${given}' must be one of ${words.join(", ")}`;
    context.addIssue({ code: "custom", message });
    return z.NEVER;
  });
}

const pair = z.object({ key: text, value: or(text, "") });

const volume = z.object({
  containerPath: text,
  hostPath: text.nullish(),
  mode: choice(["RW", "RO"], "RW"),
  external: z.object({ name: text, provider: or(text, ""), options: listOf(pair) }).nullish(),
});

const container = z.object({
  image: text,
  type: choice(["DOCKER", "MESOS"], "DOCKER"),
  network: choice(["HOST", "BRIDGE", "USER"], "HOST"),
  networkName: text.nullish(),
  networkInfos: listOf(z.object({ name: text })),
  volumes: listOf(volume),
  parameters: listOf(pair),
  forcePullImage: or(flag, false),
});

const fetched = z.object({
  uri: text,
  output_file: or(text, ""),
  executable: or(flag, false),
  cache: or(flag, false),
  extract: or(flag, true),
});

/** Chronos writes all of them for each job, and scripts compare them. */
const scalars = {
  name: text.refine((name) => namePattern.regex.test(name), `must be ${namePattern.rule}`),
  command: or(text, ""),
  shell: or(flag, true),
  executor: or(text, ""),
  executorFlags: or(text, ""),
  taskInfoData: or(text, ""),
  retries: or(number, 2),
  owner: or(text, ""),
  ownerName: or(text, ""),
  description: or(text, ""),
  cpus: or(number, 0).transform((given) => given || 0.1),
  mem: or(number, 0).transform((given) => given || 128),
  disk: or(number, 0).transform((given) => given || 256),
  disabled: or(flag, false),
  concurrent: or(flag, false),
  softError: or(flag, false),
  highPriority: or(flag, false),
  dataProcessingJobType: or(flag, false),
  /** Seconds; 0: no limit. */
  maxCompletionTime: or(number, 0),
  runAsUser: or(text, ""),
};

const fields = {
  ...scalars,
  /** How late a run may start. Chronos 3 ignores it. */
  epsilon: text.nullish(),
  /** Forks of Chronos have it. */
  gpus: or(number, 0),
  arguments: listOf(text),
  uris: listOf(text),
  fetch: listOf(fetched),
  environmentVariables: listOf(z.object({ name: text, value: or(text, "") })),
  constraints: listOf(z.array(text)),
  container: container.nullish(),
  schedule: text.nullish(),
  scheduleTimeZone: or(text, ""),
  parents: z.array(text).nullish(),
};

const schema = z
  .object(fields)
  .transform(({ uris, ...job }) => ({ ...job, fetch: [...job.fetch, ...older(uris, job.fetch)] }));

type Fetched = z.output<typeof fetched>;

/** `uris` is the older form of `fetch`. Chronos writes files in both forms, but takes only one. */
function older(uris: readonly string[], fetch: readonly Fetched[]): Fetched[] {
  return uris
    .filter((uri) => fetch.every((one) => one.uri !== uri))
    .map((uri) => fetched.parse({ uri }));
}

export type ChronosJob = z.output<typeof schema>;

/** Chronos writes these about a job's runs, and takes no orders from them. */
const results = [
  "successCount",
  "errorCount",
  "errorsSinceLastSuccess",
  "lastSuccess",
  "lastError",
];

/** The fields that ask for something which Covey does not read. */
export function unknownFields(job: object): string[] {
  const asksNothing = (value: unknown): boolean =>
    ["null", "false", '"false"', "0", '""', "[]", "{}"].includes(JSON.stringify(value));
  return Object.entries(job)
    .filter(([name]) => !Object.hasOwn(fields, name) && !results.includes(name))
    .flatMap(([name, value]) => (asksNothing(value) ? [] : [name]));
}

/** Throws Error: its message names the field, its value and the rule. */
export function readChronosJob(value: unknown): ChronosJob {
  const result = schema.safeParse(value);
  if (result.success) return result.data;
  const [issue] = result.error.issues;
  const path = issue?.path.join(".") ?? "";
  throw new Error(path === "" ? "a job is a JSON object" : `${path}: ${issue?.message ?? ""}`);
}
