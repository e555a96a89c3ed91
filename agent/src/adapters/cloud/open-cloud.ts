import type { FenceSettings } from "../../model/fence";
import type { Cloud, OpenCloud } from "../../ports/cloud";

/** A cloud's code is loaded with the first call: most agents never make one. */
export const openCloud: OpenCloud = (settings) => {
  let cloud: Promise<Cloud> | undefined;
  const loaded = (): Promise<Cloud> => (cloud ??= load(settings));
  return {
    find: async (id) => (await loaded()).find(id),
    powerOff: async (id) => (await loaded()).powerOff(id),
    tryPowerOff: async (id) => (await loaded()).tryPowerOff(id),
  };
};

async function load(settings: FenceSettings): Promise<Cloud> {
  switch (settings.cloud) {
    case "aws":
      return new (await import("./ec2.js")).Ec2(settings);
    case "hetzner":
      return new (await import("./hetzner.js")).Hetzner(settings);
  }
}
