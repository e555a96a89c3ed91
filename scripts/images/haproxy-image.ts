import { join } from "node:path";
import { haproxyImage } from "../paths";
import { ensureSystemImage, slimDebian } from "./system-image";
import type { SystemImage } from "./system-image";

type Say = (line: string) => void;

/** Replaces Docker Hub's `haproxy`, with its user, folder and stop signal. */
function imageOf(name: string, base?: SystemImage["base"]): SystemImage {
  return {
    name,
    describedIn: [__filename],
    ...(base && { base }),
    users: [],
    files: { [join(__dirname, "haproxy/install.sh")]: "/install.sh" },
    instructions: [
      "RUN /install.sh && rm /install.sh",
      "STOPSIGNAL SIGUSR1",
      "USER haproxy",
      "WORKDIR /var/lib/haproxy",
      'CMD ["haproxy"]',
    ],
  };
}

/** HAProxy 3.0, as in the load balancer's default image. */
export function ensureHaproxyImage(say: Say): Promise<string> {
  return ensureSystemImage(imageOf(haproxyImage, slimDebian), say);
}

/** HAProxy 2.6, the oldest version that a load balancer may run. */
export function ensureOldHaproxyImage(say: Say): Promise<string> {
  return ensureSystemImage(imageOf("covey-haproxy-2.6:1"), say);
}
