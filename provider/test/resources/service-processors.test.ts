import { defaultImageTable } from "../../../constructs/src/systems/default-images";
import { aService } from "./a-service";

const platformOf = { x86: "linux/amd64", arm: "linux/arm64" };
const defaults = Object.values(defaultImageTable).flatMap((row) => [row, ...(row.former ?? [])]);

it("the plan names each node whose processor a default image lacks, unless the program sets it", async () => {
  const { cluster, config, terraform } = await aService();
  cluster.nodes = [
    ...Object.entries(platformOf).map(([name, platform]) => ({ name, platform })),
    { name: "removed", platform: "linux/arm64", gone: true },
    { name: "older" },
  ];
  const nodesNamed = async (more: object): Promise<string[]> => {
    const { diagnostics } = await terraform.plan({ ...config, ...more });
    const said = diagnostics.map(({ detail }) => detail).join();
    return said.match(/\w+ \(linux\/\w+\)/g) ?? [];
  };
  try {
    for (const { image, platforms } of defaults) {
      const lacking = Object.entries(platformOf).filter(([, one]) => !platforms.includes(one));
      expect([image, await nodesNamed({ image, former_images: ["old:1"] })]).toEqual([
        image,
        lacking.map(([name, platform]) => `${name} (${platform})`),
      ]);
      expect(await nodesNamed({ image })).toEqual([]);
    }
  } finally {
    await cluster.close();
  }
});
