/** Turns a MapReduce application into a job whose container is its client. */
import { join } from "node:path";
import { File, isLate, Job, product, Size } from "../../../kit";
import type { Image, JobProps } from "../../../kit";
import { defaultImages } from "../../default-images";
import { checkedMemory, confFiles, javaOptions } from "../installation";
import { apiEnv, program } from "./daemons";
import { type Layout, ownSettingsOf } from "./layout";
import type { ContainerSizes } from "./props";
import { clientSettings, usersFolder } from "./settings";

const submitPath = "/program/submit.sh";
const findJarPath = "/program/find-jar.sh";

/** The client's container has the files of a streaming job here. */
const shippedPath = "/streaming";

/** The client's command is Hadoop's, and one run has one client. */
type Fixed = "command" | "port" | "ports" | "everywhere" | "parallel";

/** The props that jars and streaming jobs share. Those that every job has describe the client. */
export interface YarnJob extends Omit<JobProps, Fixed | "image">, ContainerSizes {
  /** More arguments. `covey run JOB -- MORE` adds to them. @default none */
  readonly args?: readonly string[];
  /** The client's image, with the same Hadoop as YARN. @default that of YARN */
  readonly image?: string | Image;
  /** The client's processors. It may use more while they are idle. @default 0.25 */
  readonly cpus?: number;
  /** The client's memory. Half of it is Java's heap. @default 512 MiB */
  readonly memory?: Size;
  /** Time from the signal TERM, which asks the client to end, to KILL. @default 60000 */
  readonly killGraceMs?: number;
  /** HDFS and YARN take the job for this user. @default "app" */
  readonly user?: string;
  /** Hadoop's keys, on top of those of `addYarn`. They are not kept secret. @default none */
  readonly settings?: Readonly<Record<string, string>>;
}

/** A Java program that submits MapReduce jobs. */
export interface YarnJar extends YarnJob {
  /** A path in the client's container, from its image or `artifacts`, or `hdfs:///PATH`. */
  readonly jar: string;
  /** The class that has `main`, for a jar whose manifest names none. @default the manifest's */
  readonly mainClass?: string;
  /**
   * The folder that the program writes to. A repeated attempt removes it first if it holds only
   * unfinished work. The program does not get it, so name it in `args` too.
   * @default an unfinished output stays, and MapReduce refuses to write there again
   */
  readonly output?: string;
}

/** A job whose tasks are commands that read lines and write lines. */
export interface YarnStreaming extends YarnJob {
  /** The command of each map task. Hadoop splits it at blanks, and no shell reads it. */
  readonly mapper: string;
  /** The command of each reduce task. @default none: the output of the maps is the job's */
  readonly reducer?: string;
  /** Files or folders in HDFS, which may be patterns. */
  readonly input: string | readonly string[];
  /** A folder in HDFS that does not exist yet. A repeated attempt removes unfinished work there. */
  readonly output: string;
  /**
   * Text files. Each task has those with a plain name, such as `map.sh`, in its working directory.
   * Only the client gets a file with an absolute path.
   * @default none
   */
  readonly files?: NonNullable<JobProps["files"]>;
}

export type YarnApplication = YarnJar | YarnStreaming;

type AnyProps = YarnJob & Partial<YarnJar & YarnStreaming>;

/** @throws Error if the props cannot work, or no NodeManager could ever run the job */
export function clientJob(layout: Layout, props: AnyProps): JobProps {
  const { jar, mainClass: _class, mapper, reducer: _reducer, input: _input, ...rest } = props;
  const { taskMemory: _task, applicationMasterMemory: _master, args: _args, ...more } = rest;
  const { output = "", user = "app", settings, memory = Size.mebibytes(512), ...job } = more;
  const where = `${layout.title}, application '${jar ?? mapper ?? ""}'`;
  const heapKib = product(checkedMemory(where, "memory", memory, 256), 512);
  const own = { ...ownSettingsOf(where, settings), "mapreduce.job.tags": "${env.YARN_TAGS}" };
  const isFormer = isJarOfFormerImage(jar);
  return {
    image: layout.image,
    ...(layout.props.registryAuth && { registryAuth: layout.props.registryAuth }),
    cpus: 0.25,
    memory,
    // A client that is stopped kills its applications, and may have to wait for a failover.
    killGraceMs: 60_000,
    ...job,
    command: commandOf(where, props),
    env: {
      HADOOP_OPTS: javaOptions,
      HADOOP_HEAPSIZE_MAX: `${heapKib}k`,
      ...job.env,
      ...layout.props.storage.clientEnv(user),
      ...apiEnv(layout),
      YARN_OUTPUT: output,
      YARN_STAGING: `${usersFolder}/${user}/.staging`,
    },
    files: {
      ...placed(props),
      ...confFiles(clientSettings(layout, layout.containersOf(where, props), own)),
      "/program/api.sh": File.program(join(program, "api.sh")),
      [submitPath]: File.program(join(program, "submit.sh")),
      ...(isFormer && { [findJarPath]: File.program(join(program, "find-jar.sh")) }),
    },
    container: {
      ...job.container,
      entrypoint: ["bash", isFormer ? findJarPath : submitPath],
    },
  };
}

/**
 * Hadoop's own jars have its version in their names. A program that names one of a former default
 * image must also run on a new cluster, which has today's image.
 */
function isJarOfFormerImage(jar = ""): boolean {
  const { formerImages = [] } = defaultImages.hadoop;
  const version = /^\/opt\/hadoop\/.*-(\d+\.\d+\.\d+)[^/]*\.jar$/.exec(jar)?.[1];
  return version !== undefined && formerImages.some((image) => image.endsWith(`:${version}`));
}

function commandOf(where: string, props: AnyProps): string[] {
  const { jar, mainClass, mapper, args = [] } = props;
  if (isLate(args))
    throw new Error(`${where}: args as a whole is known only later; write out its elements`);
  if ((jar === undefined) === (mapper === undefined))
    throw new Error(`${where}: set either jar, or mapper with input and output`);
  if (jar === undefined) return ["streaming", ...streamingOptions(where, props), ...args];
  if (!isLate(jar) && !/^(\/|hdfs:\/\/)/.test(jar))
    throw new Error(
      `${where}: jar must be an absolute path in the client's container, or 'hdfs:///PATH'; a URL goes into artifacts`,
    );
  return [jar, ...(mainClass === undefined ? [] : [mainClass]), ...args];
}

function streamingOptions(where: string, props: AnyProps): string[] {
  const { mapper = "", reducer = "NONE", input = [], output = "" } = props;
  const inputs = typeof input === "string" ? [input] : input;
  if (typeof input !== "string" && isLate(input))
    throw new Error(`${where}: input as a whole is known only later; write out its elements`);
  if (!mapper || !output || inputs.length === 0)
    throw new Error(`${where}: a streaming job needs a mapper, an input and an output`);
  return [
    ...shippingOptions(where, props),
    ...["-mapper", mapper, "-reducer", reducer, "-output", output],
    ...inputs.flatMap((one) => ["-input", one]),
  ];
}

function shippingOptions(where: string, { files = {} }: AnyProps): string[] {
  const shipped = Object.keys(files).filter((path) => !path.startsWith("/"));
  const wrong = shipped.find((name) => !/^\w[\w.-]*$/.test(name));
  if (wrong !== undefined)
    throw new Error(
      `${where}: files has '${wrong}', but the name of a task's file has only letters, digits, '_', '.' and '-'; rename it`,
    );
  const paths = shipped.map((name) => `${shippedPath}/${name}`);
  return paths.length === 0 ? [] : ["-files", paths.join(",")];
}

/** The job's own files by their paths in the client's container. */
function placed({ files = {}, mapper }: AnyProps): NonNullable<JobProps["files"]> {
  const pathOf = (key: string): string =>
    mapper === undefined || key.startsWith("/") ? key : `${shippedPath}/${key}`;
  return Object.fromEntries(Object.entries(files).map(([key, file]) => [pathOf(key), file]));
}

/** A message for each job of this YARN whose own `files` have replaced those from `submit`. */
export function lostClients(layout: Layout, declared: readonly unknown[]): string[] {
  const { YARN_ACTIVE } = apiEnv(layout);
  return declared
    .filter((one) => one instanceof Job)
    .filter(({ env, files }) => env["YARN_ACTIVE"] === YARN_ACTIVE && !(submitPath in files))
    .map(
      (job) =>
        `${layout.title}: job '${job.name}' sets files beside the result of submit, which drops the client's program; pass them to submit instead: yarn.submit({ jar, files })`,
    );
}
