import { join } from "node:path";
import { ensureSystemImage, type SystemImage } from "./system-image";

/** Replaces Docker Hub's `redis`, with its folders, user, port and entrypoint. */
const image: SystemImage = {
  name: "covey-redis:1",
  describedIn: [__filename],
  users: [{ name: "redis", id: 999, home: "/home/redis" }],
  // The package `redis-server` adds only a service, a configuration and a link to these programs.
  debianPackages: ["redis-tools"],
  files: {
    [join(__dirname, "redis/docker-entrypoint.sh")]: "/usr/local/bin/docker-entrypoint.sh",
  },
  instructions: [
    "RUN mv /usr/bin/redis-* /usr/local/bin",
    "RUN cd /usr/local/bin && ln -s redis-check-rdb redis-server && ln -s redis-server redis-sentinel",
    "RUN install --directory --owner redis --group redis /data",
    "VOLUME /data",
    "WORKDIR /data",
    "EXPOSE 6379",
    'ENTRYPOINT ["docker-entrypoint.sh"]',
    'CMD ["redis-server"]',
  ],
};

/** Debian's Redis, for the tests of imported Compose files. */
export function ensureRedisImage(say: (line: string) => void): Promise<string> {
  return ensureSystemImage(image, say);
}
