import { existsSync, mkdirSync, mkdtempSync, renameSync, rmSync } from "node:fs";
import { join } from "node:path";
import { run } from "../command";
import { cacheDir } from "../paths";
import { ensureDebianImage } from "./debian-image";
import { condaPrefix, ensureSystemImage } from "./system-image";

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

/** Replaces Spilo, with its layout and environment: Patroni 4, and PostgreSQL 15, 16 and 18. */
export async function ensurePostgresImage(say: Say): Promise<string> {
  // Two versions from conda-forge cannot share a prefix.
  const sixteen = await ensureSystemImage(
    {
      name: "covey-postgres-16:1",
      describedIn,
      users: [],
      condaPackages: ["postgresql=16"],
      instructions: [],
    },
    say,
  );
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
