import { ensureSystemImage, type SystemImage } from "./system-image";

const tools = "/opt/tools";

/** The official image is Alpine, so a script finds only BusyBox and the server on PATH. */
const image: SystemImage = {
  name: "covey-nats:1",
  describedIn: [__filename],
  users: [],
  debianPackages: ["busybox", "nats-server"],
  instructions: [
    `RUN mkdir ${tools} && busybox --install -s ${tools} && ln -s /usr/sbin/nats-server ${tools}`,
    `ENV PATH=${tools}`,
    'CMD ["nats-server"]',
  ],
};

/** Replaces Docker Hub's `nats:alpine`, for examples/own-system. */
export function ensureNatsImage(say: (line: string) => void): Promise<string> {
  return ensureSystemImage(image, say);
}
