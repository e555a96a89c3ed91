import { cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { attempt, run } from "../command";
import { installFromCondaForge } from "../conda-forge";
import { hashOf } from "../hash";
import { dockerSocket } from "../paths";
import { type DebianImage, ensureDebianImage } from "./debian-image";

type Say = (line: string) => void;

const label = "covey.made-from";
const docker = ["-H", `unix://${dockerSocket}`];
const deadlineMs = 900_000;

/** Where an image has conda-forge's packages. Its `bin` is not on PATH unless the image says so. */
export const condaPrefix = "/opt/conda";

/** All of these images share one Debian system, so the engine stores it once. */
const base = {
  name: "covey-system-base:1",
  describedIn: [__filename],
  packages: ["ca-certificates", "procps"],
  changes: ['CMD ["sh"]'],
};

/** As Docker Hub's `debian:13-slim`, on which some official images are built. */
export const slimDebian = {
  name: "covey-debian-13:1",
  describedIn: [__filename],
  suite: "trixie",
  packages: ["tzdata"],
  changes: ['CMD ["sh"]'],
};

/** A user and a group of the same name, both with the number that the official image gives them. */
interface User {
  readonly name: string;
  readonly id: number;
  readonly home: string;
}

/** An image that stands in for a system's official one. Its parts are applied in this order. */
export interface SystemImage {
  readonly name: string;
  /** The files that describe the image, which is rebuilt when one of them or of `files` changes. */
  readonly describedIn: readonly string[];
  /** Default: a Debian 12 with `ps` and the public authorities. */
  readonly base?: DebianImage;
  /** Java 17 is the first layer, so that a host pulls it once for all images that have it. */
  readonly hasJava?: boolean;
  /** They exist before the packages do, which would otherwise choose numbers of their own. */
  readonly users: readonly User[];
  readonly debianPackages?: readonly string[];
  /** Such as `rabbitmq-server=4.2.5`; installed in `condaPrefix`. */
  readonly condaPackages?: readonly string[];
  /** For each local file or folder, its absolute path in the image. Files keep their modes. */
  readonly files?: Readonly<Record<string, string>>;
  /** The last lines of the Dockerfile: RUN, ENV, ENTRYPOINT and so on. */
  readonly instructions: readonly string[];
}

/** Builds the image in this machine's engine, unless the engine has the current one. */
export async function ensureSystemImage(image: SystemImage, say: Say): Promise<string> {
  const { name, describedIn, condaPackages = [], files = {} } = image;
  const wanted = hashOf([__filename, ...describedIn, ...Object.keys(files)]).slice(0, 12);
  const format = `{{index .Config.Labels "${label}"}}`;
  const seen = await attempt("docker", [...docker, "image", "inspect", "-f", format, name]);
  if (seen.stdout.trim() === wanted) return name;
  await ensureDebianImage(image.base ?? base, say);
  say(`building image ${name} from packages (a few minutes)`);
  const work = mkdtempSync(join(tmpdir(), "covey-image-"));
  try {
    const context = join(work, "context");
    mkdirSync(context);
    if (condaPackages.length > 0)
      await installFromCondaForge({
        packages: condaPackages,
        prefix: join(context, "conda"),
        scratch: join(work, "mamba"),
        options: ["--relocate-prefix", condaPrefix],
      });
    for (const [index, here] of Object.keys(files).entries())
      cpSync(here, join(context, `file-${index}`), { recursive: true });
    writeFileSync(join(context, "Dockerfile"), dockerfile(image));
    const options = ["--force-rm", "--network", "host", "--label", `${label}=${wanted}`];
    await run("docker", [...docker, "build", ...options, "--tag", name, context], { deadlineMs });
  } finally {
    rmSync(work, { recursive: true, force: true });
  }
  return name;
}

function dockerfile(image: SystemImage): string {
  const { users, debianPackages = [], condaPackages = [], files = {} } = image;
  return [
    `FROM ${(image.base ?? base).name}`,
    ...(image.hasJava === true ? [installDebian(["default-jre-headless"])] : []),
    ...users.map(addUser),
    ...(debianPackages.length === 0 ? [] : [installDebian(debianPackages)]),
    ...(condaPackages.length === 0 ? [] : [`COPY conda ${condaPrefix}`]),
    ...Object.values(files).map((there, index) => `COPY file-${index} ${there}`),
    ...image.instructions,
    "",
  ].join("\n");
}

function addUser({ name, id, home }: User): string {
  return `RUN groupadd --gid ${id} ${name} && useradd --uid ${id} --gid ${id} --home-dir ${home} ${name}`;
}

function installDebian(packages: readonly string[]): string {
  const install = "DEBIAN_FRONTEND=noninteractive apt-get install --yes --no-install-recommends";
  const cleanUp = "apt-get clean && rm -rf /var/lib/apt/lists/*";
  return `RUN apt-get update && ${install} ${packages.join(" ")} && ${cleanUp}`;
}
