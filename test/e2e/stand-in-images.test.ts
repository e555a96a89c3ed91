import { describeWith, dockerProbe } from "../../agent/test/needs";
import { docker } from "../../agent/test/docker/engine";
import { demoImage } from "../../scripts/paths";
import { lendName } from "./stand-in-images";

describeWith("docker", dockerProbe, "an official name that is lent", () => {
  const official = `covey-test/official-${process.pid}:1.2`;
  const names = () =>
    docker("images", "--format", "{{.Repository}}:{{.Tag}}")
      .split("\n")
      .filter((name) => name.includes(`official-${process.pid}`));

  it.each([
    [0, 1],
    [1, 0],
  ])("stays after run %i has ended, until run %i ends", async (first, last) => {
    const runs = [await lendName(official, demoImage), await lendName(official, demoImage)];
    await runs[first]?.();
    expect(names()).toContain(official);
    await runs[last]?.();
    expect(names()).toEqual([]);
  });

  it("stays if the machine has had it before", async () => {
    docker("tag", demoImage, official);
    try {
      const giveBack = await lendName(official, demoImage);
      await giveBack();
      expect(names()).toEqual([official]);
    } finally {
      docker("rmi", "--no-prune", official);
    }
  });
});
