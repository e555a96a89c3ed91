import type { MachineSettings } from "../../ports/self-test";
import type { DockerOptions } from "../docker/docker";
import { connectEngine } from "../docker/engine/engine-calls";
import { followEvents } from "../docker/engine/event-stream";
import { label } from "../docker/spec-label";

interface Network {
  readonly Name: string;
  readonly Id: string;
  readonly Labels?: Readonly<Record<string, string>> | null;
  readonly Options?: Readonly<Record<string, string>> | null;
}

interface Info {
  readonly DefaultRuntime?: string;
  readonly DockerRootDir?: string;
  readonly SecurityOptions?: readonly string[] | null;
}

export interface Networks extends Pick<MachineSettings, "bridge" | "masquerades"> {
  readonly otherBridges: readonly string[];
  /** The number of nodes that have a network of their own in this Docker. */
  readonly nodes: number;
}

/** The settings of Docker that the self-test watches, or explains a failure with. */
export class DockerSettings {
  /** How often Docker has restarted or reloaded its configuration. */
  reloads = 0;
  private readonly client: ReturnType<typeof connectEngine>;

  constructor(private readonly options: DockerOptions) {
    this.client = connectEngine(options);
  }

  watch(signal: AbortSignal): void {
    const count = (): void => void (this.reloads += 1);
    void followEvents(
      this.client.docker,
      // Each event of the daemon has the attribute `name`.
      { filters: { type: ["daemon"] }, taskLabel: "name", retryFirstMs: 1000, retryMaxMs: 5000 },
      { event: count, reconnected: count },
      { signal, log: this.options.log },
    );
  }

  async networks(): Promise<Networks> {
    const all = (await this.get("/networks")) as readonly Network[];
    const own = all.find(({ Name }) => Name === (this.options.network ?? "bridge"));
    const deviceOf = ({ Id, Options }: Network): string =>
      Options?.["com.docker.network.bridge.name"] ?? `br-${Id.slice(0, 12)}`;
    return {
      bridge: own && deviceOf(own),
      masquerades: own?.Options?.["com.docker.network.bridge.enable_ip_masquerade"] !== "false",
      otherBridges: all.filter((one) => one !== own).map(deviceOf),
      nodes: all.filter(({ Labels }) => Labels?.[label.node] !== undefined).length,
    };
  }

  async daemon(): Promise<Pick<MachineSettings, "defaultRuntime" | "confinement">> {
    const info = (await this.get("/info")) as Info;
    const option = (["userns", "selinux"] as const).find((name) =>
      info.SecurityOptions?.includes(`name=${name}`),
    );
    const isSnap = info.DockerRootDir?.startsWith("/var/snap/");
    return { defaultRuntime: info.DefaultRuntime ?? "runc", confinement: isSnap ? "snap" : option };
  }

  private get(path: string): Promise<unknown> {
    const { engine } = this.client;
    return engine.call("reading Docker's settings", (signal) => engine.dial(path, signal));
  }
}
