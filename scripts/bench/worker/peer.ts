import { run } from "../../command";
import { haproxyImage } from "../../paths";

export interface Peer {
  /** `ADDRESS:PORT` */
  readonly endpoint: string;
  /** For all domains. */
  readonly own: { readonly certificate: string; readonly key: string };
  /** Those of Covey's load balancer, so that both have the same weight when processors are short. */
  readonly cpus: number;
}

interface Start {
  readonly script: string;
  readonly env: Readonly<Record<string, string>>;
  /** More options of `docker run`. */
  readonly options?: readonly string[];
}

/** Runs a peer of Covey's load balancer in a container, as that one runs. */
export async function startPeer({ cpus }: Peer, start: Start): Promise<AsyncDisposable> {
  const { script, env, options = [] } = start;
  const words = [
    ...["run", "--detach", "--network", "host", "--cpu-shares", `${cpus * 1024}`, ...options],
    ...Object.keys(env).flatMap((name) => ["--env", name]),
    ...[haproxyImage, "sh", "-c", script],
  ];
  const id = (await run("docker", words, { env: { ...process.env, ...env } })).trim();
  return {
    [Symbol.asyncDispose]: async () => {
      await run("docker", ["rm", "--force", id]);
    },
  };
}
