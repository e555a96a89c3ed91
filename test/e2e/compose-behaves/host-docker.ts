/** Uses the Docker of a lab's host from this machine. */
import { defaultImageTable } from "../../../constructs/src/systems/default-images";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { run } from "../../../scripts/command";
import { ensureHaproxyImage } from "../../../scripts/images/haproxy-image";
import type { Lab } from "../../../scripts/lab/lab";
import type { LabHost } from "../../../scripts/lab/lab-host";
import { demoImage } from "../../../scripts/paths";
import { settled } from "../../../scripts/settled";
import { standInForImages } from "../stand-in-images";

export const dockerHostOf = (host: LabHost): string => `unix://${host.engineSocket ?? "/off"}`;

export function docker(host: LabHost, ...words: string[]): Promise<string> {
  return run("docker", ["-H", dockerHostOf(host), ...words], { deadlineMs: 180_000 });
}

/** Gives all hosts the images of images/Dockerfile, and that of the load balancer. */
export async function supplyImages(lab: Lab, builder: LabHost, scratch: string): Promise<void> {
  const haproxy = await ensureHaproxyImage(() => undefined);
  await standInForImages(
    lab,
    { [defaultImageTable.haproxy.image]: haproxy, "busybox:1": demoImage },
    scratch,
  );
  const folder = join(__dirname, "images");
  const stages = readFileSync(join(folder, "Dockerfile"), "utf8").match(/(?<= AS )\w+$/gm) ?? [];
  const bases = [`--build-arg=BUSYBOX=${demoImage}`, `--build-arg=DEBIAN=${haproxy}`];
  const tagOf = (stage: string): string => `stand-in/${stage}:1`;
  for (const stage of stages)
    await docker(builder, "build", ...bases, "--target", stage, "--tag", tagOf(stage), folder);
  const archive = join(scratch, "stand-ins.tar");
  await docker(builder, "save", "-o", archive, ...stages.map(tagOf));
  const others = lab.hosts.filter(({ name }) => name !== builder.name);
  await settled(others.map((host) => docker(host, "load", "-i", archive)));
}
