import { randomBytes } from "node:crypto";
import { mkdirSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { attempt, run } from "../../command";
import { ensureHaproxyImage } from "../../images/haproxy-image";
import { type Lab, withLab } from "../../lab/lab";
import { demoImage, haproxyImage } from "../../paths";
import { createProject, deployOnLab, type Front } from "../cdktf-project";
import type { Figure } from "../figure";
import { withScratch } from "../scratch";

const hosts = 3;
const askEveryMs = 25;
const lateMs = 10_000;
const baseBytes = 20 * 1024 * 1024;
const pushedName = "covey-bench-app";

interface Round {
  /** From saving the file until each host has answered with the new version. */
  readonly answersMs: number;
  readonly deployMs: number;
  readonly failed: number;
}

/**
 * One line of an app changes, and `covey deploy` brings it to three hosts while a client asks the load
 * balancer. The peer is `cdktf deploy` after `docker build` and a push to the lab's registry.
 * Direct deploys take turns with deploys whose requests go through SSH.
 */
export async function runOwnCodeBench(rounds: number): Promise<Figure[]> {
  await ensureHaproxyImage((line) => console.error(line));
  const { ours, bySsh, theirs } = await withScratch((signal) =>
    withLab(hosts, signal, async (lab) => {
      const project = new Project(lab, signal);
      await lab.push(haproxyImage);
      const { direct, ssh } = await measureRoutes(project, rounds);
      await project.pushAndDeploy();
      const pushed: Round[] = [];
      while (pushed.length < rounds)
        pushed.push(await measure(project, () => project.pushAndDeploy()));
      return { ours: direct, bySsh: ssh, theirs: pushed };
    }).finally(removeImages),
  );
  const figure = (name: string, unit: string, of: (round: Round) => number): Figure => ({
    name,
    unit,
    samples: ours.map(of),
    peer: { name: "build, push and deploy", samples: theirs.map(of) },
  });
  return [
    figure("saved, until three hosts answer with it", "s", (one) => one.answersMs / 1000),
    {
      name: "the same, as a part of the peer's time",
      unit: "",
      samples: ours.map((one, round) => one.answersMs / (theirs[round]?.answersMs ?? Number.NaN)),
      goal: 0.5,
    },
    figure("saved, until the deploy has ended", "s", (one) => one.deployMs / 1000),
    {
      name: "the same through SSH, in times of a direct deploy",
      unit: "",
      samples: bySsh.map((one, round) => one.deployMs / (ours[round]?.deployMs ?? Number.NaN)),
      goal: 1.2,
    },
    {
      ...figure("failed requests", "", (one) => one.failed),
      samples: [...ours, ...bySsh].map((one) => one.failed),
      quantile: 1,
      goal: 1,
    },
  ];
}

/** The order alternates, so that neither route always follows the other. */
async function measureRoutes(
  project: Project,
  rounds: number,
): Promise<Record<"direct" | "ssh", Round[]>> {
  const results = { direct: [] as Round[], ssh: [] as Round[] };
  const routes = ["direct", "ssh"] as const;
  await project.deploy();
  for (let round = 0; round < rounds; round++)
    for (const route of round % 2 === 0 ? routes : [...routes].reverse())
      results[route].push(await measure(project, () => project.deploy({ COVEY_ROUTE: route })));
  return results;
}

async function measure(project: Project, deploy: () => Promise<void>): Promise<Round> {
  const beganMs = performance.now();
  const version = project.save();
  const progress = { deployMs: 0 };
  const deployed = deploy().finally(() => (progress.deployMs = performance.now() - beganMs));
  // The failure is thrown below, once the client has stopped.
  deployed.catch(() => undefined);
  const nodes = new Set<string>();
  let [answersMs, failed] = [Infinity, 0];
  // The load balancer may learn of the last instance after the deploy has ended.
  const isOver = (): boolean =>
    progress.deployMs > 0 &&
    (answersMs < Infinity || performance.now() - beganMs > progress.deployMs + lateMs);
  while (!isOver()) {
    const [said, node = ""] = (await project.ask())?.trim().split(" ") ?? [];
    if (said === undefined) failed++;
    if (said === version) nodes.add(node);
    if (nodes.size === hosts) answersMs = Math.min(answersMs, performance.now() - beganMs);
    await sleep(askEveryMs);
  }
  await deployed;
  console.error(JSON.stringify({ answersMs, ...progress, failed }));
  return { answersMs, ...progress, failed };
}

class Project {
  private readonly cwd = join(tmpdir(), "own-code");
  private readonly url: string;
  private version = 0;

  constructor(
    private readonly lab: Lab,
    private readonly signal: AbortSignal,
  ) {
    this.url = `http://${lab.host("h1").address}/`;
    createProject(this.cwd, join(__dirname, "program.ts"));
    mkdirSync(join(this.cwd, "app"));
    this.write("app/Dockerfile", `FROM ${demoImage}\nCOPY libraries /\nCOPY version /\n`);
    this.write("app/libraries", randomBytes(baseBytes));
    this.save();
  }

  /** Returns the new version. */
  save(): string {
    const version = `v${++this.version}`;
    this.write("app/version", version);
    return version;
  }

  /** undefined: the request has failed. */
  async ask(): Promise<string | undefined> {
    const answer = await fetch(this.url, { signal: AbortSignal.timeout(5000) }).catch(
      () => undefined,
    );
    return answer?.ok ? answer.text().catch(() => undefined) : undefined;
  }

  async deploy(more: Readonly<Record<string, string>> = {}, front?: Front): Promise<void> {
    const { lab, cwd, signal } = this;
    const env = { FRONT_IMAGE: `${lab.state.registry}/${haproxyImage}`, ...more };
    await deployOnLab(lab, { cwd, env, signal }, front);
  }

  async pushAndDeploy(): Promise<void> {
    const image = `${pushedName}:${this.version}`;
    await run("docker", ["build", "--tag", image, "app"], { cwd: this.cwd, deadlineMs: 120_000 });
    await this.lab.push(image);
    await this.deploy({ APP_IMAGE: `${this.lab.state.registry}/${image}` }, "cdktf");
  }

  private write(name: string, content: string | Buffer): void {
    writeFileSync(join(this.cwd, name), content);
  }
}

async function removeImages(): Promise<void> {
  const filters = [pushedName, "covey-build/own-code"].map((name) => `--filter=reference=${name}`);
  const tags = await run("docker", ["images", "--format={{.Repository}}:{{.Tag}}", ...filters]);
  await attempt("docker", ["rmi", ...tags.split("\n").filter(Boolean)]);
}
