import { join } from "node:path";
import { mendedMariaDb } from "../../constructs/src/systems/default-images";
import { run } from "../command";
import { dockerSocket, repository } from "../paths";
import { ensureSystemImage, slimDebian } from "./system-image";

type Say = (line: string) => void;

const describedIn = [__filename];

/**
 * Replaces the base of Covey's own image. Its apt reads the recipe's packages from a folder, so that a
 * lab's host can build without a network.
 */
export function ensureMariaDbBase(say: Say): Promise<string> {
  return ensureSystemImage(
    {
      name: "covey-mariadb-base:1",
      describedIn,
      base: slimDebian,
      users: [],
      files: { [join(__dirname, "offline-apt")]: "/sources" },
      instructions: [
        "RUN sh /sources/gather.sh mariadb-server-core mariadb-client tzdata-legacy",
        `FROM ${slimDebian.name}`,
        "COPY --from=0 /debs /debs",
        "COPY --from=0 /sources/apt.conf /etc/apt/apt.conf.d/99stand-in",
      ],
    },
    say,
  );
}

/** Covey's own image, as a node would build it, for tests that have no time for that build. */
export async function ensureMariaDbImage(say: Say): Promise<string> {
  const name = "covey-mariadb:1";
  const recipe = join(repository, "constructs/src/systems/mariadb/program/mariadb");
  const args = [`BASE=${await ensureMariaDbBase(say)}`, `VERSION=${mendedMariaDb}`];
  const options = ["--force-rm", "--network=none", ...args.map((one) => `--build-arg=${one}`)];
  // Docker's cache knows whether the recipe or its base has changed.
  await run("docker", ["-H", `unix://${dockerSocket}`, "build", ...options, "-t", name, recipe], {
    deadlineMs: 900_000,
  });
  return name;
}
