import { tmpdir } from "node:os";
import { join } from "node:path";
import { ensureHaproxyImage } from "../../images/haproxy-image";
import { ensureOldPostgresImage } from "../../images/postgres-image";
import { type Lab, withLab } from "../../lab/lab";
import { demoImage, haproxyImage } from "../../paths";
import { createProject, deployOnLab } from "../cdktf-project";
import type { Figure } from "../figure";
import { withScratch } from "../scratch";
import { distantPort } from "./distant";

const roundTripMs = 50;

/** The seconds of three deploys in a row. */
interface Round {
  readonly unchanged: number;
  readonly floor: number;
  readonly scaled: number;
}

/** Times the deploy of an edit beside the smallest possible `cdktf deploy`. */
export async function runEditBench(count: number): Promise<Figure[]> {
  await ensureHaproxyImage(console.error);
  const postgres = await ensureOldPostgresImage(console.error);
  const rounds = await withScratch((signal) =>
    withLab(3, signal, (lab) => measure(lab, postgres, count, signal)),
  );
  return [
    ...figuresOf("no change", rounds.near, "unchanged", 1.25),
    ...figuresOf("one more instance", rounds.near, "scaled", 1.45),
    ...figuresOf("no change, through SSH with 50 ms", rounds.distant, "unchanged"),
    ...figuresOf("one more instance, through SSH with 50 ms", rounds.distant, "scaled"),
  ];
}

function figuresOf(
  name: string,
  rounds: readonly Round[],
  key: keyof Round,
  goal?: number,
): Figure[] {
  const peer = { name: "one terraform_data", samples: rounds.map(({ floor }) => floor) };
  return [
    { name, unit: "s", samples: rounds.map((one) => one[key]), peer },
    {
      name: `${name}, in times of the floor`,
      unit: "",
      samples: rounds.map((one) => one[key] / one.floor),
      ...(goal !== undefined && { goal }),
    },
  ];
}

async function measure(
  lab: Lab,
  postgres: string,
  count: number,
  signal: AbortSignal,
): Promise<Record<"near" | "distant", Round[]>> {
  const images = { APP_IMAGE: demoImage, FRONT_IMAGE: haproxyImage, DB_IMAGE: postgres };
  const env: Record<string, string> = { INSTANCES: "1" };
  for (const [name, image] of Object.entries(images)) {
    await lab.push(image);
    env[name] = `${lab.state.registry}/${image}`;
  }
  const deploy = async (project: string): Promise<number> => {
    const beganMs = performance.now();
    await deployOnLab(lab, { cwd: join(tmpdir(), project), env, signal });
    return (performance.now() - beganMs) / 1000;
  };
  for (const project of ["program", "floor"]) {
    createProject(join(tmpdir(), project), join(__dirname, `${project}.ts`));
    await deploy(project);
  }
  const timeRounds = async (): Promise<Round[]> => {
    const rounds: Round[] = [];
    while (rounds.length < count) {
      const [unchanged, floor] = [await deploy("program"), await deploy("floor")];
      env["INSTANCES"] = String(Number(env["INSTANCES"]) + 1);
      rounds.push({ unchanged, floor, scaled: await deploy("program") });
    }
    return rounds;
  };
  const near = await timeRounds();
  const ports = await Promise.all(
    lab.state.hosts.map(({ address }) => distantPort({ host: address, port: 22 }, roundTripMs)),
  );
  try {
    const SSH_PORTS = JSON.stringify(ports.map(({ port }) => port));
    Object.assign(env, { SSH_PORTS, COVEY_ROUTE: "ssh" });
    await deploy("program");
    return { near, distant: await timeRounds() };
  } finally {
    for (const one of ports) one.close();
  }
}
