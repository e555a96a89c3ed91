import { ensureDebianImage } from "./debian-image";
import { condaPrefix, ensureSystemImage, type SystemImage } from "./system-image";

type Say = (line: string) => void;

const tools = "/opt/tools";

/** The official image is Alpine, so a script finds only BusyBox, ssh and restic on PATH. */
const image: SystemImage = {
  name: "covey-restic:2",
  describedIn: [__filename],
  users: [],
  debianPackages: ["busybox", "openssh-client"],
  condaPackages: ["restic=0.18.1"],
  instructions: [
    `RUN mkdir ${tools} && busybox --install -s ${tools} && ln -s /usr/bin/ssh ${condaPrefix}/bin/restic ${tools}`,
    `ENV PATH=${tools}`,
    'ENTRYPOINT ["restic"]',
  ],
};

/** Replaces Docker Hub's `restic/restic`, in the version that volumes use by default. */
export function ensureResticImage(say: Say): Promise<string> {
  return ensureSystemImage(image, say);
}

/** Debian's restic 0.14, the oldest that Covey supports. It also has fio, for the bench of volumes. */
export function ensureOldResticImage(say: Say): Promise<string> {
  const packages = ["restic", "openssh-client", "ca-certificates", "fio"];
  return ensureDebianImage(
    { name: "covey-restic:1", describedIn: [__filename], packages, changes: ['CMD ["sh"]'] },
    say,
  );
}
