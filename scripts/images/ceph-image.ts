import { join } from "node:path";
import { condaPrefix, ensureSystemImage } from "./system-image";

type Say = (line: string) => void;

/** Replaces `quay.io/ceph/ceph`. Like that, it starts as root, and has no entrypoint and no configuration. */
export function ensureCephImage(say: Say): Promise<string> {
  return ensureSystemImage(
    {
      name: "covey-ceph:1",
      describedIn: [__filename],
      users: [{ name: "ceph", id: 167, home: "/var/lib/ceph" }],
      files: { [join(__dirname, "ceph/install.sh")]: "/tmp/install.sh" },
      instructions: ["RUN sh /tmp/install.sh && rm /tmp/install.sh"],
    },
    say,
  );
}

/** Replaces Docker Hub's `node`, which runs Ceph's coordinator. */
export function ensureNodeJsImage(say: Say): Promise<string> {
  return ensureSystemImage(
    {
      name: "covey-nodejs:1",
      describedIn: [__filename],
      users: [{ name: "node", id: 1000, home: "/home/node" }],
      condaPackages: ["nodejs=26"],
      instructions: [`RUN ln -s ${condaPrefix}/bin/node /usr/local/bin/node`],
    },
    say,
  );
}
