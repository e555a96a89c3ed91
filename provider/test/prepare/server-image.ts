import { ensureSystemImage } from "../../../scripts/images/system-image";

/** Debian with both package managers, and with the tools that build packages. */
export function ensureServerImage(): Promise<string> {
  const debianPackages = ["dnf", "rpm", "createrepo-c", "apt-utils", "iproute2", "libatomic1"];
  const image = { name: "covey-bare-server:1", describedIn: [__filename], debianPackages };
  return ensureSystemImage({ ...image, users: [], instructions: [] }, () => undefined);
}
