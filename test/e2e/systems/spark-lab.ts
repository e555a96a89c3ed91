/** Ways to run and watch a Spark on the lab. Its leader's page is behind the load balancer `front`. */
import { loadavg } from "node:os";
import { join } from "node:path";
import { Constraint, File } from "@covey/constructs";
import type { SparkApplication } from "@covey/constructs";
import type { TaskView } from "../../../agent/src/contract/views";
import type { CommandResult } from "../../../scripts/command";
import { waitFor } from "../../../scripts/wait";
import type { LabCluster } from "../lab-cluster";

const count = 200_000;
/** The tasks of each stage of spark-squares.py. */
export const mapTasks = 10;

/** Spark's properties that spare the processors, which the drivers and executors of five hosts share. */
export const lightJava = {
  "spark.driver.extraJavaOptions": "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC",
  "spark.executor.extraJavaOptions": "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC",
};

interface MasterPage {
  /** Such as `spark://10.0.0.1:7077`. */
  readonly url: string;
  readonly workers: readonly { id: string; host: string; state: string }[];
  readonly activeapps: readonly { id: string; name: string }[];
  readonly completedapps: readonly { name: string }[];
}

interface SparkInLab {
  readonly runJob: (...words: string[]) => Promise<CommandResult>;
  readonly runningTasks: (service: string) => Promise<TaskView[]>;
  readonly get: (url: string, password?: string) => Promise<Response>;
  /** The load balancer's URL, without a port. */
  readonly front: () => string;
  readonly masterPage: () => Promise<MasterPage>;
  readonly aliveWorkers: (number: number) => Promise<MasterPage["workers"]>;
}

export function squaresOn(driverHost: string): SparkApplication {
  return {
    application: "/opt/jobs/squares.py",
    args: [`${count}`],
    files: { "/opt/jobs/squares.py": File.from(join(__dirname, "spark-squares.py")) },
    constraints: [Constraint.cluster("node", driverHost)],
    // Two drivers must fit beside all else that their host may have.
    cpus: 0.5,
  };
}

/** Expects the sums of spark-squares.py, computed here without Spark. */
export function expectSums({ code, stdout, stderr }: CommandResult, exitCode = 0): void {
  const sums = Array.from({ length: 10 }, () => 0n);
  for (let number = 1; number <= count; number++)
    sums[number % 10] = (sums[number % 10] ?? 0n) + BigInt(number) ** 2n;
  expect(stdout + stderr).toContain(`sums: ["${sums.join('", "')}"]`);
  expect(code).toBe(exitCode);
}

/** A dozen Java processes may have to start on two processors. */
export const patience = { deadlineMs: 420_000, everyMs: 500 };

export function report(what: string, sinceMs: number): void {
  const seconds = ((performance.now() - sinceMs) / 1000).toFixed(1);
  process.stderr.write(`spark: ${what} after ${seconds} s (load ${loadavg()[0]?.toFixed(1)})\n`);
}

export function sparkIn(place: LabCluster, webPassword: string): SparkInLab {
  const runJob = (...words: string[]): Promise<CommandResult> => {
    return place.covey.with({ deadlineMs: 850_000 }).tries("run", ...words);
  };

  const runningTasks = async (service: string): Promise<TaskView[]> => {
    const tasks = await place.covey.json("tasks", service);
    return tasks.filter(({ state }) => state === "TASK_RUNNING");
  };

  const get = (url: string, password = webPassword): Promise<Response> => {
    const authorization = `Basic ${Buffer.from(`spark:${password}`).toString("base64")}`;
    return fetch(url, { headers: { authorization }, signal: AbortSignal.timeout(20_000) });
  };

  /** A test kills at most one of the two hosts of the load balancer. */
  const front = (): string => {
    const host = ["h5", "h1"].map((name) => place.lab.host(name)).find(({ isUp }) => isUp);
    return `http://${host?.address}`;
  };

  const masterPage = (): Promise<MasterPage> =>
    waitFor("the leader's page", patience, async () => {
      const answer = await get(`${front()}/json/`);
      return answer.ok ? ((await answer.json()) as MasterPage) : undefined;
    });

  const aliveWorkers = (number: number): Promise<MasterPage["workers"]> =>
    waitFor(`${number} workers that the leader knows`, patience, async () => {
      const alive = (await masterPage()).workers.filter(({ state }) => state === "ALIVE");
      return alive.length === number ? alive : undefined;
    });

  return { runJob, runningTasks, get, front, masterPage, aliveWorkers };
}

/** The placement of the load balancer that `front` relies on. */
export const frontPlacement = { instances: 2, constraints: [Constraint.like("node", "h[15]")] };
