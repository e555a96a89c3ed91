/**
 * The real cluster of `npm test` is the README's demo, which checks each of its own steps:
 * `cdktf deploy`, DNS, the failover of the master, and `cdktf destroy`.
 */
import { describeWith, dockerProbe } from "../../agent/test/needs";
import { findRemains } from "../../scripts/demo/remains";
import { Demo } from "./demo-process";

describeWith("docker", dockerProbe, "npm run demo", () => {
  let demo: Demo | undefined;

  // After Ctrl-C or a timeout the demo still runs, and only it removes its cluster.
  afterAll(async () => {
    demo?.interrupt();
    await demo?.end();
  });

  it("succeeds and leaves nothing behind", async () => {
    demo = new Demo();
    const code = await demo.end();
    expect(code === 0 ? "ok" : demo.text).toBe("ok");
    expect(demo.text).toMatch(/demo: ok in \d+ s/);
    expect(await findRemains()).toEqual([]);
  }, 300_000);
});
