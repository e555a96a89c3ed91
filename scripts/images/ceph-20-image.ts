import { join } from "node:path";
import { ensureSystemImage } from "./system-image";

/** As `ensureCephImage`, with Ceph 20.2.4 or later, which has keys of type aes256k. */
export function ensureCeph20Image(say: (line: string) => void): Promise<string> {
  return ensureSystemImage(
    {
      name: "covey-ceph-20:1",
      describedIn: [__filename],
      users: [{ name: "ceph", id: 167, home: "/var/lib/ceph" }],
      files: { [join(__dirname, "ceph-20/install.sh")]: "/tmp/install.sh" },
      instructions: ["RUN sh /tmp/install.sh && rm /tmp/install.sh"],
    },
    say,
  );
}
