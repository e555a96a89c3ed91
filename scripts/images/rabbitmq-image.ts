import { join } from "node:path";
import { ensureSystemImage } from "./system-image";
import type { SystemImage } from "./system-image";

const home = "/var/lib/rabbitmq";

const image: SystemImage = {
  name: "covey-rabbitmq:2",
  describedIn: [__filename],
  users: [{ name: "rabbitmq", id: 999, home }],
  condaPackages: ["rabbitmq-server=4.2", "erlang=27"],
  files: { [join(__dirname, "rabbitmq")]: "/usr/local/bin" },
  instructions: [
    "RUN lay-out.sh && rm /usr/local/bin/lay-out.sh",
    "ENV PATH=/opt/rabbitmq/sbin:/opt/erlang/bin:$PATH",
    `ENV HOME=${home} LANG=C.UTF-8 LC_ALL=C.UTF-8 RUNNING_UNDER_SYSTEMD=true`,
    `VOLUME ${home}`,
    "EXPOSE 4369 5671 5672 15671 15672 15691 15692 25672",
    'ENTRYPOINT ["docker-entrypoint.sh"]',
    'CMD ["rabbitmq-server"]',
  ],
};

/** Replaces Docker Hub's `rabbitmq:4.2-management`, with its layout, user, ports and entrypoint. */
export function ensureRabbitMQImage(say: (line: string) => void): Promise<string> {
  return ensureSystemImage(image, say);
}
