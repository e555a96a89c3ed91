/**
 * The test container. Its image is empty, and the agent's own Node.js and program are mounted, so it
 * needs no registry and fits each processor. It has a task's options, but none of a task's labels.
 */
import { mkdir, realpath, rm, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { addAbortSignal, Readable } from "node:stream";
import { text } from "node:stream/consumers";
import type Docker from "dockerode";
import { errorMessage } from "../../model/error-message";
import { selfTestName, selfTestTarget } from "../../model/node/self-test";
import type { TaskSpec } from "../../model/task/task";
import { ContainerError } from "../../ports/containers";
import type { ContainerOrder, ContainerOutcome, ProbeOrder } from "../../ports/self-test";
import { createOptions } from "../docker/create-options";
import type { DockerOptions } from "../docker/docker";
import { fine } from "../docker/engine/docker-fault";
import { connectEngine, type EngineCalls } from "../docker/engine/engine-calls";
import { readFrames } from "../docker/engine/frames";
import { setHairpins } from "../docker/network/bridge-flags";
import { greeting } from "./attempts";
import { filesOfNodeJs } from "./machine";
import type { ProbeLine } from "./probe";

export const testLink = { name: "self-test", port: 8080 } as const;
const reportsWithinMs = 120_000;
const emptyTarBytes = 1024;
const inside = { node: "/covey/node", program: "/covey/covey.js", folder: "/covey/mount" } as const;

export class TestContainer {
  private readonly docker: Docker;
  private readonly engine: EngineCalls;
  private readonly name: string;
  private libraries: readonly string[] | undefined;

  constructor(
    private readonly options: DockerOptions,
    /** In the node's data directory, like the files of tasks. */
    private readonly folder: string,
    private readonly stopped: AbortSignal,
    /** Sets the node's packet rules, which may not know the cluster network's bridge yet. */
    private readonly setRules: (spec: TaskSpec) => Promise<void>,
  ) {
    ({ docker: this.docker, engine: this.engine } = connectEngine(options));
    this.name = selfTestName(options.cluster, options.node);
  }

  /** As `TestedMachine.runContainer`. */
  async run(order: ContainerOrder): Promise<ContainerOutcome> {
    this.stopped.throwIfAborted();
    await this.remove();
    const over = new AbortController();
    const end = (): void => over.abort();
    const timer = setTimeout(end, reportsWithinMs);
    this.stopped.addEventListener("abort", end);
    try {
      return await hear(await this.start(order, over.signal), order);
    } catch (error) {
      if (!(error instanceof ContainerError) || error.fault !== "refused") throw error;
      const said = errorMessage(error.cause ?? error).replace(/^\(HTTP code \d+\)[^-]*- /, "");
      return { kind: "refused", said: said.trim() };
    } finally {
      clearTimeout(timer);
      this.stopped.removeEventListener("abort", end);
      end();
      await this.remove();
    }
  }

  /** Resolves to the container's output. */
  private async start(order: ContainerOrder, over: AbortSignal): Promise<Readable> {
    const { docker, engine, name } = this;
    await mkdir(this.folder, { recursive: true, mode: 0o700 });
    await writeFile(join(this.folder, "file"), greeting, { mode: 0o400 });
    const _body = await this.optionsOf(order);
    await engine.call("importing the test image", async (abortSignal) => {
      const tar = Readable.from([Buffer.alloc(emptyTarBytes)]);
      const said = await text(await docker.importImage(tar, { repo: name, abortSignal }));
      const refusal = /"error":"(.*)"/.exec(said)?.[1];
      if (refusal !== undefined) throw new Error(refusal);
    });
    await engine.call("creating the test container", (signal) =>
      engine.dial("/containers/create?", signal, { post: { _query: { name }, _body } }),
    );
    const container = docker.getContainer(name);
    const output = (await engine.call("attaching to the test container", () =>
      container.attach({ stream: true, stdout: true, stderr: true }),
    )) as unknown as Readable;
    addAbortSignal(over, output).on("error", () => undefined);
    over.throwIfAborted();
    await engine.call("starting the test container", (abortSignal) =>
      container.start({ abortSignal }),
    );
    setHairpins();
    return output;
  }

  private async optionsOf(order: ContainerOrder): Promise<Docker.ContainerCreateOptions> {
    this.libraries ??= await filesOfNodeJs();
    const files = [
      { source: process.execPath, target: inside.node },
      { source: await realpath(process.argv[1] ?? ""), target: inside.program },
      { source: this.folder, target: inside.folder },
      ...this.libraries.map((path) => ({ source: path, target: path })),
    ].map((mount) => ({ ...mount, readOnly: true }));
    const spec = specOf(this.name, order, this.libraries);
    if (spec.network === "cluster") await this.setRules(spec);
    const { HostConfig, ...ofTask } = createOptions(spec, this.options, { files });
    return { ...ofTask, Labels: {}, HostConfig: { ...HostConfig, AutoRemove: true } };
  }

  private async remove(): Promise<void> {
    await rm(this.folder, { recursive: true, force: true });
    const container = this.docker.getContainer(this.name);
    await this.engine.call("removing the test container", async (abortSignal) => {
      await container.remove({ force: true, abortSignal }).catch(async (error: unknown) => {
        // 409: Docker is removing it by itself.
        fine(404, 409)(error);
        await container.wait({ condition: "removed", abortSignal }).catch(fine(404));
      });
      await this.docker.getImage(this.name).remove({ force: true }).catch(fine(404));
    });
  }
}

function specOf(image: string, order: ContainerOrder, libraries: readonly string[]): TaskSpec {
  const { name, outbound, at, hasLink } = order;
  const { port } = testLink;
  const link = hasLink ? testLink.name : undefined;
  const asked: ProbeOrder = { port, file: `${inside.folder}/file`, name, link, outbound };
  return {
    id: "self-test",
    framework: "",
    image,
    command: [inside.node, inside.program, "self-test-probe", JSON.stringify(asked)],
    env: { LD_LIBRARY_PATH: [...new Set(libraries.map((path) => dirname(path)))].join(":") },
    labels: {},
    cpus: 1,
    memMiB: 128,
    // The kernel refuses a limit above that of a node which is itself a container.
    container: { cpuHardLimit: false },
    ...placeOf(at),
    health: undefined,
    killGraceMs: 0,
    catalogName: undefined,
  };
}

function placeOf(
  at: ContainerOrder["at"],
): Pick<TaskSpec, "network" | "address" | "ports" | "links"> {
  const { name, port: containerPort } = testLink;
  if ("address" in at)
    return { ...at, network: "cluster", ports: [], links: { [name]: selfTestTarget.onNetwork } };
  const ports = [{ ...at, name: "test", protocol: "tcp", containerPort }] as const;
  return { network: "bridge", ports, links: { [name]: selfTestTarget.onBridge } };
}

async function hear(output: Readable, { meanwhile }: ContainerOrder): Promise<ContainerOutcome> {
  const printed = { stdout: "", stderr: "" };
  let outside: Promise<void> | undefined;
  for await (const { stream, data } of readFrames(output)) {
    printed[stream] += data.toString();
    for (const line of printed.stdout.match(/^\{.*\n/gm) ?? []) {
      const said = JSON.parse(line) as ProbeLine;
      if ("faults" in said) {
        await outside;
        return { kind: "ran", faults: said.faults };
      }
      outside ??= meanwhile(said.patienceMs);
    }
  }
  const [cause = printed.stderr.trim()] = /^.*\b(error|failed)\b.*$/im.exec(printed.stderr) ?? [];
  return { kind: "crashed", said: cause.slice(0, 240) || "it ended without a word" };
}
