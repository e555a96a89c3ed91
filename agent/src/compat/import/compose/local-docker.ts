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

export class LocalDocker {
  private answers = true;
  private readonly images = new Map<string, ImageFacts | undefined>();
  private volumes: ReadonlySet<string> | undefined;

  constructor(private readonly terminal: Pick<Terminal, "outputOf" | "folder">) {}

  /** undefined: Docker lacks the image. */
  image(name: string): ImageFacts | undefined {
    if (name !== "" && !this.images.has(name)) {
      const config = this.ask("image", "inspect", "--format", "{{json .Config}}", "--", name);
      this.images.set(name, config === undefined ? undefined : factsIn(config));
    }
    return this.images.get(name);
  }

  hasVolume(name: string): boolean {
    this.volumes ??= new Set(this.ask("volume", "ls", "--quiet")?.split(/\s+/));
    return this.volumes.has(name);
  }

  private ask(...words: string[]): string | undefined {
    if (!this.answers) return undefined;
    try {
      return this.terminal.outputOf("docker", words, this.terminal.folder);
    } catch (error) {
      // An engine that hangs would otherwise cost its time-out for each image.
      this.answers = /no such image|invalid reference/i.test(String(error));
      return undefined;
    }
  }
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
