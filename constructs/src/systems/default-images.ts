import type { Image, ServiceProps } from "../kit";

export type ChosenImage = Pick<ServiceProps, "image" | "formerImages">;

/**
 * The default image of each system with data. When you change one, add the old one to `formerImages`:
 * existing systems then keep it.
 */
export const defaultImages = {
  ceph: { image: "quay.io/ceph/ceph:v19.2.3" },
  hadoop: { image: "apache/hadoop:3.4.2" },
  postgres: {
    image: "ghcr.io/zalando/spilo-18:4.1-p2",
    formerImages: ["ghcr.io/zalando/spilo-16:3.3-p3"],
  },
  rabbitmq: { image: "rabbitmq:4.3.5-management", formerImages: ["rabbitmq:4.2.9-management"] },
  storm: { image: "storm:2.8.9" },
  zookeeper: { image: "zookeeper:3.9.5-jre-17" },
} as const satisfies Record<string, ChosenImage>;

/** The user's image applies at once, so it comes without `formerImages`. */
export function chosenImage(own: string | Image | undefined, defaults: ChosenImage): ChosenImage {
  return own === undefined ? defaults : { image: own };
}
