import { tmpdir } from "node:os";
import { join } from "node:path";
import { ensureHaproxyImage } from "../../images/haproxy-image";
import { ensureOldPostgresImage } from "../../images/postgres-image";
import { type Lab, withLab } from "../../lab/lab";
import { demoImage, haproxyImage } from "../../paths";
import { createProject, deployOnLab, type Front } from "../cdktf-project";
import type { Figure } from "../figure";
import { withScratch } from "../scratch";
import { distantPort } from "./distant";

const roundTripMs = 50;
const fronts: readonly Front[] = ["covey", "cdktf"];

/** The seconds of each deploy, by each command. */
type Round = Record<"unchanged" | "scaled", Record<Front, number>>;

/** Times `covey deploy` of an edit beside `cdktf deploy` of the same edit. */
export async function runEditBench(count: number): Promise<Figure[]> {
  await ensureHaproxyImage(console.error);
  const postgres = await ensureOldPostgresImage(console.error);
  const rounds = await withScratch((signal) =>
    withLab(3, signal, (lab) => measure(lab, postgres, count, signal)),
  );
  return [
    ...figuresOf("no change", rounds.near, "unchanged", 0.45),
    ...figuresOf("one more instance", rounds.near, "scaled", 0.6),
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
  const pairs = rounds.map((one) => one[key]);
  const peer = { name: "cdktf deploy", samples: pairs.map(({ cdktf }) => cdktf) };
  const ratios = pairs.map(({ covey, cdktf }) => covey / cdktf);
  return [
    { name, unit: "s", samples: pairs.map(({ covey }) => covey), peer },
    { name: `${name}, as a part of cdktf's time`, unit: "", samples: ratios, goal },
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
  const cwd = join(tmpdir(), "program");
  const deploy = async (front: Front): Promise<number> => {
    const beganMs = performance.now();
    await deployOnLab(lab, { cwd, env, signal }, front);
    return (performance.now() - beganMs) / 1000;
  };
  createProject(cwd, join(__dirname, "program.ts"));
  await deploy("cdktf");
  const timeRounds = async (): Promise<Round[]> => {
    const rounds: Round[] = [];
    while (rounds.length < count) {
      const round = { unchanged: { covey: 0, cdktf: 0 }, scaled: { covey: 0, cdktf: 0 } };
      // The order alternates, so that neither command always follows the other.
      for (const front of rounds.length % 2 === 0 ? fronts : fronts.toReversed()) {
        round.unchanged[front] = await deploy(front);
        env["INSTANCES"] = String(Number(env["INSTANCES"]) + 1);
        round.scaled[front] = await deploy(front);
      }
      rounds.push(round);
      // Otherwise the hosts would fill up.
      env["INSTANCES"] = "1";
      await deploy("covey");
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
    await deploy("covey");
    return { near, distant: await timeRounds() };
  } finally {
    for (const one of ports) one.close();
  }
}
