/** The facts that an import takes from this machine's Docker, if there is one. */
import type { ExposedPort } from "../../../cli/init/dockerfile";
import type { Terminal } from "../../../cli/terminal";

export interface ImageFacts {
  readonly ports: readonly ExposedPort[];
  /** The paths of `VOLUME`. */
  readonly volumes: readonly string[];
  /** The words of `HEALTHCHECK`, from `CMD` or `CMD-SHELL` on. */
  readonly check: readonly string[];
}

/** A service's container, if Compose has one on this machine. */
interface ContainerFacts {
  /** The TCP ports on which others can reach it. undefined: it is stopped, or has no `cat`. */
  readonly ports: readonly number[] | undefined;
  /** The names of its volumes, by their paths. */
  readonly volumes: ReadonlyMap<string, string | undefined>;
}

export class LocalDocker {
  private answers = true;
  private readonly images = new Map<string, ImageFacts | undefined>();
  private volumes: readonly string[] | undefined;
  private containers: ReadonlyMap<string | undefined, ContainerFacts> | undefined;

  constructor(
    private readonly terminal: Pick<Terminal, "outputOf" | "folder">,
    private readonly project: string,
  ) {}

  /** undefined: Docker lacks the image. */
  image(name: string): ImageFacts | undefined {
    if (name !== "" && !this.images.has(name)) {
      const config = this.ask("image", "inspect", "--format", "{{json .Config}}", "--", name);
      this.images.set(name, config === undefined ? undefined : factsIn(config));
    }
    return this.images.get(name);
  }

  /** undefined: Docker does not answer. */
  hasVolume(name: string): boolean | undefined {
    this.volumes ??= this.ask("volume", "ls", "--quiet")?.split(/\s+/);
    return this.volumes?.includes(name);
  }

  container(service: string): ContainerFacts | undefined {
    this.containers ??= new Map(
      this.inspectAll().map((one) => [
        one.Config.Labels["com.docker.compose.service"],
        this.factsOf(one),
      ]),
    );
    return this.containers.get(service);
  }

  private inspectAll(): Container[] {
    const labels = [`project=${this.project}`, "oneoff=False"];
    const filters = labels.map((one) => `--filter=label=com.docker.compose.${one}`);
    const ids = this.ask("ps", "--all", "--quiet", ...filters)?.match(/\w+/g);
    return JSON.parse((ids && this.ask("container", "inspect", ...ids)) ?? "[]") as Container[];
  }

  private factsOf({ Id, State, Mounts }: Container): ContainerFacts {
    const read = (file: string) => (State.Running ? this.ask("exec", Id, "cat", file) : undefined);
    const table = read("/proc/net/tcp");
    return {
      ports: table === undefined ? undefined : listeningIn(table + (read("/proc/net/tcp6") ?? "")),
      volumes: new Map(Mounts.map(({ Destination, Name }) => [Destination, Name])),
    };
  }

  private ask(...words: string[]): string | undefined {
    if (!this.answers) return undefined;
    try {
      return this.terminal.outputOf("docker", words, this.terminal.folder);
    } catch (error) {
      // An engine that hangs would otherwise cost its time-out for each image.
      this.answers = words[0] === "exec" || /no such image|invalid reference/i.test(String(error));
      return undefined;
    }
  }
}

interface Container {
  readonly Id: string;
  readonly Config: { readonly Labels: Readonly<Record<string, string>> };
  readonly State: { readonly Running: boolean };
  readonly Mounts: readonly { readonly Destination: string; readonly Name?: string }[];
}

/** In Linux's table, the state 0A is LISTEN, and the bytes of an address stand in reverse. */
function listeningIn(table: string): number[] {
  return [...table.matchAll(/: (\w+):(\w{4}) \S+ 0A /g)]
    .filter(([, address = ""]) => !/7F$|^0{24}01000000$/.test(address))
    .map(([, , port = ""]) => Number.parseInt(port, 16));
}

interface Config {
  readonly ExposedPorts?: object | null;
  readonly Volumes?: object | null;
  readonly Healthcheck?: { readonly Test?: string[] } | null;
}

function factsIn(text: string): ImageFacts {
  const config = (JSON.parse(text) ?? {}) as Config;
  return {
    ports: Object.keys(config.ExposedPorts ?? {}).map((one) => ({
      port: Number.parseInt(one),
      protocol: one.endsWith("/udp") ? "udp" : "tcp",
    })),
    volumes: Object.keys(config.Volumes ?? {}),
    check: config.Healthcheck?.Test ?? [],
  };
}
