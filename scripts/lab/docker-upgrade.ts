/** Upgrades of a living host's Docker. */
import { ensureNewDocker } from "./current-docker";
import type { Lab } from "./lab";

/**
 * Upgrades the host in place to the current Docker, and reboots it in order. Its containers,
 * networks and images stay. Prints the version.
 */
export async function upgradeDocker(lab: Lab, name: string): Promise<void> {
  const host = lab.host(name);
  host.installDocker(await ensureNewDocker());
  await host.shutDown();
  await lab.boot(name);
  process.stderr.write(`Host ${name} runs Docker ${await host.dockerVersion()}.\n`);
}

/** Restarts the host with a Docker that keeps its images in containerd's store. Call it before a deploy. */
export async function useContainerdStore(lab: Lab, name: string): Promise<void> {
  lab.host(name).configureEngine({ features: { "containerd-snapshotter": true } });
  await upgradeDocker(lab, name);
}
