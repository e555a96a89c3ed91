import { existsSync, mkdirSync, mkdtempSync, renameSync, rmSync } from "node:fs";
import { join } from "node:path";
import { mendedPostgres } from "../../constructs/src/systems/default-images";
import { run } from "../command";
import { cacheDir, dockerSocket, repository } from "../paths";
import { ensureDebianImage } from "./debian-image";
import { condaPrefix, ensureSystemImage, slimDebian } from "./system-image";

type Say = (line: string) => void;

const describedIn = [__filename];
const fromPyPi = ["patroni==4.1.5", "py-consul==1.7.1", "ydiff==1.4.2"];
const pythonLibraries = "click dateutil prettytable psutil psycopg2 requests urllib3 yaml";
const home = "/home/postgres";
const programs = "/usr/lib/postgresql";
/** As long as `condaPrefix`, which it replaces inside the programs. */
const secondPrefix = "/opt/pg-16";

/** Spilo has one `pg_basebackup` for all versions, and none of the programs that only wrap SQL. */
const layOut = [
  `grep -rl ${condaPrefix} ${secondPrefix}/bin | xargs sed -i 's|${condaPrefix}|${secondPrefix}|g'`,
  `ln -s ${secondPrefix} ${programs}/16`,
  `ln -s ${condaPrefix} ${programs}/18`,
  `for old in 15 16; do ln -sf ${programs}/18/bin/pg_basebackup ${programs}/$old/bin; done`,
  `rm ${programs}/*/bin/createdb ${programs}/*/bin/createuser ${programs}/*/bin/dropdb`,
  "sed -i '1s|.*|#!/usr/bin/python3|' /usr/local/lib/python3.11/dist-packages/bin/patroni*",
  "mv /usr/local/lib/python3.11/dist-packages/bin/patroni* /usr/local/bin",
  "python3 -m compileall -q /usr/local/lib/python3.11",
  "localedef -i en_US -f UTF-8 en_US.UTF-8",
  `install --directory --owner postgres --group root --mode 775 ${home}`,
  "usermod --append --groups root postgres",
];

/** Two versions from conda-forge cannot share a prefix, and Debian has no release with this one. */
function ensureSixteen(say: Say): Promise<string> {
  const image = { name: "covey-postgres-16:1", describedIn, users: [], instructions: [] };
  return ensureSystemImage({ ...image, condaPackages: ["postgresql=16"] }, say);
}

/**
 * Replaces the base of Covey's own image. Its apt reads Debian's builds of the recipe's packages from a
 * folder, in place of all sources, so that a lab's host can build without a network.
 */
export async function ensurePostgresBase(say: Say): Promise<string> {
  const sources = join(__dirname, "postgres");
  return ensureSystemImage(
    {
      name: "covey-postgres-base:1",
      describedIn: [...describedIn, join(sources, "gather.sh"), join(sources, "apt.conf")],
      base: slimDebian,
      users: [],
      files: { [sources]: "/sources" },
      instructions: [
        `COPY --from=${await ensureSixteen(say)} ${condaPrefix} /sixteen${condaPrefix}`,
        "RUN sh /sources/gather.sh",
        `FROM ${slimDebian.name}`,
        "COPY --from=0 /debs /debs",
        "COPY --from=0 /sources/apt.conf /etc/apt/apt.conf.d/99stand-in",
        // Debian gets PostgreSQL's security fixes later than PostgreSQL's own repository.
        "ENV ALLOW_OLD_VERSION=1",
      ],
    },
    say,
  );
}

/** Covey's own image, as a node would build it, for tests that have no time for that build. */
export async function ensurePostgresImage(say: Say): Promise<string> {
  return buildPostgresOn(await ensurePostgresBase(say), "covey-postgres:3");
}

export async function buildPostgresOn(base: string, name: string): Promise<string> {
  const recipe = join(repository, "constructs/src/systems/postgres/image/program/postgres");
  const args = [`BASE=${base}`, `VERSIONS=${mendedPostgres.versions.join(" ")}`];
  const options = ["--force-rm", "--network=host", ...args.map((one) => `--build-arg=${one}`)];
  // Docker's cache knows whether the recipe or its base has changed.
  await run("docker", ["-H", `unix://${dockerSocket}`, "build", ...options, "-t", name, recipe], {
    deadlineMs: 900_000,
  });
  return name;
}

/** Replaces Spilo, the default of 0.5.0, with its layout and environment: Patroni 4, and PostgreSQL 15, 16 and 18. */
export async function ensureSpiloImage(say: Say): Promise<string> {
  const sixteen = await ensureSixteen(say);
  return ensureSystemImage(
    {
      name: "covey-postgres:2",
      describedIn,
      // Spilo fixes no number. This one differs from the old image's, so that data changes its owner.
      users: [{ name: "postgres", id: 999, home }],
      debianPackages: [
        "postgresql",
        "locales",
        ...pythonLibraries.split(" ").map((name) => `python3-${name}`),
      ],
      condaPackages: ["postgresql=18"],
      files: { [await ensurePatroni(say)]: "/usr/local/lib/python3.11/dist-packages" },
      instructions: [
        `COPY --from=${sixteen} ${condaPrefix} ${secondPrefix}`,
        `RUN ${layOut.join(" && ")}`,
        `ENV LC_ALL=en_US.utf-8 PATH=$PATH:${programs}/18/bin PGDATA=${home}/pgdata/pgroot/data`,
        `WORKDIR ${home}`,
        "EXPOSE 5432 8008 8080",
      ],
    },
    say,
  );
}

/** Debian's Patroni 3.0.2 and PostgreSQL 15, for tests of upgrades. */
export function ensureOldPostgresImage(say: Say): Promise<string> {
  const packages = ["postgresql", "python3-consul", "patroni"];
  const changes = ['CMD ["sh"]'];
  return ensureDebianImage({ name: "covey-postgres:1", describedIn, packages, changes }, say);
}

/** A folder of the user's cache with the packages from PyPI, which are pure Python. */
async function ensurePatroni(say: Say): Promise<string> {
  const folder = join(cacheDir, fromPyPi.join("_").replaceAll("==", "-"));
  if (existsSync(folder)) return folder;
  say(`fetching ${fromPyPi.join(", ")} from PyPI`);
  mkdirSync(cacheDir, { recursive: true });
  const work = mkdtempSync(`${folder}-`);
  try {
    const options = ["--no-deps", "--no-compile", "--target", join(work, "packages")];
    await run("python3", ["-m", "pip", "install", ...options, ...fromPyPi], {
      deadlineMs: 300_000,
    });
    // Another run may have finished first.
    if (!existsSync(folder)) renameSync(join(work, "packages"), folder);
  } finally {
    rmSync(work, { recursive: true, force: true });
  }
  return folder;
}
