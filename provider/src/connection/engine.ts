import type Docker from "dockerode";
import { Agent } from "node:http";
import type { Duplex } from "node:stream";
import { nameDockerApi } from "../client";
import { AnswerQueue } from "./answer-queue";
import { InstallError, reasonOf } from "./install-error";

export interface EngineNetwork {
  readonly id: string;
  readonly name: string;
  readonly labels: Readonly<Record<string, string>>;
  /** CIDR. */
  readonly subnets: readonly string[];
}

export interface NewNetwork {
  readonly name: string;
  readonly subnet: string;
  readonly gateway: string;
  /** Name of the interface on the machine, at most 15 characters. */
  readonly bridge: string;
  readonly labels: Readonly<Record<string, string>>;
}

/**
 * A machine's Docker engine: the calls that installing and removing a node needs. Every call has a
 * deadline.
 */
export interface Engine {
  /**
   * Why the engine does not answer; undefined: it does.
   * @throws InstallError if the machine itself cannot be reached
   */
  whyDown(): Promise<string | undefined>;
  networks(): Promise<readonly EngineNetwork[]>;
  createNetwork(network: NewNetwork): Promise<void>;
  /** A missing network is no error. */
  removeNetwork(name: string): Promise<void>;
  /** All containers, running or not, that have every one of the labels. */
  containers(labels: Readonly<Record<string, string>>): Promise<readonly string[]>;
  /** Creates a container and removes it again. Returns why the engine finds its options invalid. */
  whyRefused(container: Docker.ContainerCreateOptions): Promise<string | undefined>;
  /** Kills and removes a container. A missing one is no error. */
  removeContainer(id: string): Promise<void>;
  /** A missing image is no error. */
  removeImage(name: string): Promise<void>;
}

/** A Docker that is not running refuses at once. One that accepts a call may only be short of processors. */
const silenceMs = 60_000;

/** Opens a stream to the engine's socket. */
export type Dial = () => Promise<Duplex>;

/** The engine behind a Unix socket of this machine, or of another one by `dial`. */
export class DockerEngine implements Engine {
  #docker: Promise<Docker> | undefined;
  readonly #queue: AnswerQueue;

  constructor(
    private readonly socket: string,
    private readonly dial?: Dial,
  ) {
    this.#queue = dial ? new AnswerQueue() : AnswerQueue.of(`unix://${socket}`);
  }

  async whyDown(): Promise<string | undefined> {
    try {
      await this.#queue.answerOf((await this.#client()).ping(), silenceMs);
      return undefined;
    } catch (error) {
      // The machine cannot be reached, which says nothing about its engine.
      if (error instanceof InstallError) throw error;
      return reasonOf(error);
    }
  }

  async networks(): Promise<readonly EngineNetwork[]> {
    const found = await this.#call("list networks", (docker) => docker.listNetworks());
    return found.map((network) => ({
      id: network.Id,
      name: network.Name,
      labels: network.Labels ?? {},
      subnets: (network.IPAM?.Config ?? []).flatMap(({ Subnet }) => Subnet ?? []),
    }));
  }

  async createNetwork(network: NewNetwork): Promise<void> {
    await this.#call(`create network ${network.name}`, (docker) =>
      docker.createNetwork({
        Name: network.name,
        Driver: "bridge",
        CheckDuplicate: true,
        Labels: { ...network.labels },
        IPAM: {
          Driver: "default",
          Config: [{ Subnet: network.subnet, Gateway: network.gateway }],
        },
        Options: { "com.docker.network.bridge.name": network.bridge },
      }),
    );
  }

  async removeNetwork(name: string): Promise<void> {
    await this.#call(`remove network ${name}`, (docker) =>
      unlessGone(docker.getNetwork(name).remove()),
    );
  }

  async containers(labels: Readonly<Record<string, string>>): Promise<readonly string[]> {
    const label = Object.entries(labels).map(([key, value]) => `${key}=${value}`);
    const found = await this.#call("list containers", (docker) =>
      docker.listContainers({ all: true, filters: { label } }),
    );
    return found.map((container) => container.Id);
  }

  whyRefused(container: Docker.ContainerCreateOptions): Promise<string | undefined> {
    // Without `_query`, dockerode repeats the options, and so their secrets, in the URL.
    const request = { ...container, _query: {}, _body: container };
    return this.#call("try a container's options", async (docker) => {
      try {
        await (await docker.createContainer(request)).remove();
        return undefined;
      } catch (error) {
        if ((error as { statusCode?: unknown }).statusCode !== 400) throw error;
        return reasonOf(error);
      }
    });
  }

  async removeContainer(id: string): Promise<void> {
    await this.#call(`remove container ${id.slice(0, 12)}`, (docker) =>
      unlessGone(docker.getContainer(id).remove({ force: true, v: true })),
    );
  }

  async removeImage(name: string): Promise<void> {
    await this.#call(`remove image ${name}`, (docker) =>
      unlessGone(docker.getImage(name).remove({ force: true })),
    );
  }

  #client(): Promise<Docker> {
    const agent = this.dial === undefined ? {} : { agent: dialAgent(this.dial) };
    return (this.#docker ??= connectEngine({ socketPath: this.socket, ...agent }));
  }

  async #call<T>(step: string, call: (docker: Docker) => Promise<T>): Promise<T> {
    try {
      return await this.#queue.answerOf(call(await this.#client()), silenceMs);
    } catch (error) {
      if (error instanceof InstallError) throw error;
      throw new InstallError(
        step,
        `Docker at ${this.socket}: ${reasonOf(error)}`,
        "docker_socket",
        { cause: error },
      );
    }
  }
}

/**
 * Creates a client for an engine. dockerode is loaded on first use, because most runs of the
 * provider never need it.
 */
export async function connectEngine(
  options: ConstructorParameters<typeof Docker>[0],
): Promise<Docker> {
  const { default: Client } = await import("dockerode");
  const client = new Client(options);
  nameDockerApi(client);
  return client;
}

/**
 * An HTTP agent with a new stream for each request; the streams share one connection beneath. A
 * function, not a subclass: Agent may be loaded late, and then cannot be extended.
 */
export function dialAgent(dial: Dial): Agent {
  const agent = new Agent({ keepAlive: false });
  agent.createConnection = (_options, callback) => {
    dial().then(
      (stream) => {
        // The caller may have given up, and an error without a listener would crash the provider.
        stream.on("error", () => undefined);
        callback?.(null, stream);
      },
      (error: unknown) =>
        callback?.(error instanceof Error ? error : new Error(String(error)), undefined as never),
    );
    return undefined;
  };
  return agent;
}

async function unlessGone(removal: Promise<unknown>): Promise<void> {
  try {
    await removal;
  } catch (error) {
    const status = (error as { statusCode?: unknown }).statusCode;
    // 409: another removal of the same container is under way.
    if (status !== 404 && status !== 409) throw error;
  }
}
