import { ensureOldPostgresImage } from "./postgres-image";
import { ensureSystemImage } from "./system-image";

type Say = (line: string) => void;

const describedIn = [__filename, require.resolve("./postgres-image")];

/** Spilo's build scripts delete these, and make /var/tmp a link that leads nowhere. */
const strippedAsSpilo = [
  "rm -rf /usr/share/man /usr/share/doc /usr/share/postgresql/*/man /usr/lib/postgresql/*/bin/createdb /var/tmp",
  "ln -s /run/tmp /var/tmp",
];

/** With the PostgreSQL 15 of Debian's last point release, which lacks later security fixes. */
export async function ensureUnmendedPostgresImage(say: Say): Promise<string> {
  const packages = ["postgresql-15", "postgresql-client-15", "libpq5"];
  const steps = [
    "mkdir -p /usr/share/man/man1 /usr/share/man/man3 /usr/share/man/man7",
    "apt-get update",
    `apt-get install --yes --allow-downgrades ${packages.map((one) => `${one}/bookworm`).join(" ")}`,
    "apt-get clean && rm -rf /var/lib/apt/lists/*",
    ...strippedAsSpilo,
  ];
  const instructions = [`FROM ${await ensureOldPostgresImage(say)}`, `RUN ${steps.join(" && ")}`];
  const name = "covey-postgres-unmended:1";
  return ensureSystemImage({ name, describedIn, users: [], instructions }, say);
}
