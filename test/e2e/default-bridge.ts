import { run } from "../../scripts/command";
import type { OneNode } from "./one-node";

/** A service `asking` that waits until the name `web` resolves by resolv.conf's search domain. */
export const findWeb = {
  name: "asking",
  command: ["sh", "-c", "until busybox ping -c 1 -W 1 web; do sleep 0.2; done; sleep 3600"],
  container: { cap_add: ["NET_RAW"] },
  ports: null,
  health: null,
};

/** Expects that the service `asking` is on Docker's default bridge and reaches `web` by name. */
export async function expectFoundOnBridge({ name, address }: OneNode): Promise<void> {
  const filters = ["--filter", `label=covey.cluster=${name}`, "--filter", "name=covey-asking."];
  const id = (await run("docker", ["ps", "-q", ...filters])).trim();
  const mode = await run("docker", ["inspect", "-f", "{{.HostConfig.NetworkMode}}", id]);
  expect(mode.trim()).toMatch(/^(bridge|default)$/);
  const found = await run("docker", ["exec", id, "busybox", "ping", "-c", "1", "web"]);
  expect(found).toContain(`PING web (${address})`);
}
