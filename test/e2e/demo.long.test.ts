/** A demo that Ctrl-C ends during the deploy, and the remains of one that ended with its machine. */
import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { attempt } from "../../scripts/command";
import { clusterDir, clusterName, findRemains } from "../../scripts/demo/remains";
import { Demo } from "./demo-process";

/** Leaves what a power cut leaves: a stopped container, a network and a folder. */
async function leaveRemainsOfADeadDemo(): Promise<void> {
  const label = ["--label", `covey.cluster=${clusterName}`];
  await expectDocker("network", "create", ...label, "covey-hello-node-1");
  await expectDocker("create", ...label, "covey-demo-web:1");
  mkdirSync(join(clusterDir, "node-1"), { recursive: true });
  expect(await findRemains()).toHaveLength(4);
}

async function expectDocker(...args: string[]): Promise<void> {
  const { code, stderr } = await attempt("docker", args);
  expect(code === 0 ? "ok" : stderr).toBe("ok");
}

describe("npm run demo", () => {
  it("removes the remains of a demo that died with its machine, and cleans up after Ctrl-C during the deploy", async () => {
    await leaveRemainsOfADeadDemo();
    const demo = new Demo();
    await demo.says(/removing what is left of one that ended with its machine/);
    await demo.says(/covey_node.*Creation complete|Still creating/);
    demo.interrupt();
    expect(await demo.end()).toBe(130);
    expect(await findRemains()).toEqual([]);
  }, 120_000);
});
