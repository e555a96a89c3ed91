/** Ways to the containers of a lab's tasks that go around Covey. */
import { run } from "../../scripts/command";
import type { Lab } from "../../scripts/lab/lab";
import type { LabHost } from "../../scripts/lab/lab-host";

export interface Container {
  readonly host: LabHost;
  readonly id: string;
  /** undefined: the task belongs to no service. */
  readonly service: string | undefined;
  /** The first port that it has on its host. */
  readonly port: number | undefined;
}

interface Listed {
  readonly Id: string;
  readonly Labels: Readonly<Record<string, string>>;
  readonly Ports: readonly { readonly PublicPort?: number }[] | null;
}

/** Asks Docker on each living host for the running containers whose task's id begins so. */
export async function containersOf(lab: Lab, prefix = ""): Promise<Container[]> {
  const ofHosts = lab.livingHosts.map(async (host) => {
    const all = (await host.engine("GET", "/containers/json")) as Listed[];
    return all
      .filter(({ Labels }) => Labels["covey.task"]?.startsWith(prefix))
      .map(({ Id: id, Labels, Ports }) => ({
        host,
        id,
        service: serviceOf(Labels["covey.spec"]),
        port: Ports?.find(({ PublicPort }) => PublicPort)?.PublicPort,
      }));
  });
  return (await Promise.all(ofHosts)).flat();
}

function serviceOf(spec = "{}"): string | undefined {
  const { id, framework } = JSON.parse(spec) as { id?: string; framework?: string };
  return framework === "services" ? id?.split(".")[0] : undefined;
}

/** Runs a script of `sh`, and resolves to its output. */
export function shellIn({ host, id }: Container, script: string, input = ""): Promise<string> {
  const [program, ...args] = host.enterCommand(["docker", "exec", "-i", id, "sh", "-ec", script]);
  return run(program, args, { input: Buffer.from(input), deadlineMs: 120_000 });
}

/**
 * Runs statements, and resolves to the lines of their result.
 * @param target a word of the container's shell
 */
export async function psql(inside: Container, target: string, text: string): Promise<string[]> {
  const output = await shellIn(inside, `psql -qAt -v ON_ERROR_STOP=1 ${target}`, text);
  return output.split("\n").filter((line) => line !== "");
}
