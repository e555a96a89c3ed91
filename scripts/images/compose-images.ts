import { join } from "node:path";
import { ensureSystemImage, type SystemImage } from "./system-image";

type Say = (line: string) => void;

const data = "/var/lib/postgresql/data";

/** Replaces Docker Hub's `postgres`, with its folders, user, port and entrypoint. */
const postgres: SystemImage = {
  name: "covey-plain-postgres:1",
  describedIn: [__filename],
  users: [{ name: "postgres", id: 999, home: "/var/lib/postgresql" }],
  debianPackages: ["postgresql", "python3-psycopg2"],
  files: {
    [join(__dirname, "compose/postgres-entrypoint.sh")]: "/usr/local/bin/docker-entrypoint.sh",
  },
  instructions: [
    "RUN pg_dropcluster 15 main && mkdir /docker-entrypoint-initdb.d",
    `RUN echo "listen_addresses = '*'" >> /usr/share/postgresql/15/postgresql.conf.sample`,
    `RUN install --directory --owner postgres --group postgres --mode 1777 ${data}`,
    `ENV LANG=C.UTF-8 PATH=$PATH:/usr/lib/postgresql/15/bin PGDATA=${data}`,
    `VOLUME ${data}`,
    "STOPSIGNAL SIGINT",
    "EXPOSE 5432",
    'ENTRYPOINT ["docker-entrypoint.sh"]',
    'CMD ["postgres"]',
  ],
};

/** Replaces Docker Hub's `nginx`, which reads only `conf.d` and logs to its output. */
const nginx: SystemImage = {
  name: "covey-nginx:1",
  describedIn: [__filename],
  users: [{ name: "nginx", id: 101, home: "/nonexistent" }],
  debianPackages: ["nginx"],
  instructions: [
    "RUN sed -i -e /sites-enabled/d -e s/www-data/nginx/ /etc/nginx/nginx.conf",
    "RUN mv /etc/nginx/sites-available/default /etc/nginx/conf.d/default.conf",
    "RUN ln -sf /dev/stdout /var/log/nginx/access.log && ln -sf /dev/stderr /var/log/nginx/error.log",
    "STOPSIGNAL SIGQUIT",
    "EXPOSE 80",
    'CMD ["nginx", "-g", "daemon off;"]',
  ],
};

/** It also has Python with a client, so that a test's app can be built on it. */
export function ensurePlainPostgresImage(say: Say): Promise<string> {
  return ensureSystemImage(postgres, say);
}

export function ensureNginxImage(say: Say): Promise<string> {
  return ensureSystemImage(nginx, say);
}
