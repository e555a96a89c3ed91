import { condaPrefix, ensureSystemImage, slimDebian, type SystemImage } from "./system-image";

/** The official image is a slim Debian 13: it has `sh` and the package perl-base, but no `ps`. */
const image: SystemImage = {
  name: "covey-valkey:1",
  describedIn: [__filename],
  base: slimDebian,
  users: [{ name: "valkey", id: 999, home: "/home/valkey" }],
  condaPackages: ["valkey-server=9.1"],
  instructions: [
    `RUN ln -s ${condaPrefix}/bin/valkey-* ${condaPrefix}/bin/redis-* /usr/local/bin`,
    "RUN install --directory --owner valkey --group valkey /data",
    "WORKDIR /data",
    "EXPOSE 6379",
    'CMD ["valkey-server"]',
  ],
};

/** Replaces Docker Hub's `valkey/valkey`, with its folders, user and tools. */
export function ensureValkeyImage(say: (line: string) => void): Promise<string> {
  return ensureSystemImage(image, say);
}
