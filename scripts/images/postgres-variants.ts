/** Images on top of the stand-in for Spilo. */
import { ensureOldPostgresImage, ensurePostgresImage } from "./postgres-image";
import { condaPrefix, ensureSystemImage } from "./system-image";

type Say = (line: string) => void;

const describedIn = [__filename, require.resolve("./postgres-image")];

/** With pgvector for PostgreSQL 18, which Spilo has too. */
export async function ensurePgvectorImage(say: Say): Promise<string> {
  const instructions = [
    `FROM ${await ensurePostgresImage(say)}`,
    `COPY --from=0 ${condaPrefix}/lib/vector.so ${condaPrefix}/lib/`,
    `COPY --from=0 ${condaPrefix}/share/extension/ ${condaPrefix}/share/extension/`,
  ];
  const condaPackages = ["pgvector", "libpq=18"];
  const image = { name: "covey-pgvector:1", describedIn, users: [], condaPackages, instructions };
  return ensureSystemImage(image, say);
}

/** For tests that expect no standing problem: conda-forge gets PostgreSQL's security fixes late. */
export async function ensureUnwarnedPostgresImage(say: Say): Promise<string> {
  const instructions = [`FROM ${await ensurePostgresImage(say)}`, "ENV ALLOW_OLD_VERSION=1"];
  const name = "covey-postgres-unwarned:1";
  return ensureSystemImage({ name, describedIn, users: [], instructions }, say);
}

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
