import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { attempt, run } from "../command";
import { hashOf } from "../hash";
import { dockerSocket } from "../paths";
import { ensureMmdebstrap } from "./mmdebstrap";

const label = "covey.made-from";
const docker = ["-H", `unix://${dockerSocket}`];
const buildDeadlineMs = 600_000;

/** An image made of Debian packages. */
export interface DebianImage {
  readonly name: string;
  /** The files that describe the image, which is rebuilt when one of them changes. */
  readonly describedIn: readonly string[];
  /** Default: `bookworm`, which is Debian 12. */
  readonly suite?: string;
  readonly packages: readonly string[];
  /** Removed after the installation; below `/usr/bin`. */
  readonly unused?: readonly string[];
  /** Local files by their absolute path in the image; executable by all. */
  readonly scripts?: Readonly<Record<string, string>>;
  /** In the form of `docker import --change`. */
  readonly changes: readonly string[];
}

/** Documentation that nobody reads in a container. Java's packages fail without man1. */
const leftOut = [
  "path-exclude=/usr/share/doc/*",
  "path-exclude=/usr/share/info/*",
  "path-exclude=/usr/share/locale/*",
  "path-exclude=/usr/share/man/*",
  "path-include=/usr/share/man/man1",
];

/**
 * Builds the image from Debian packages and loads it into this machine's engine, unless the engine
 * has the current one.
 */
export async function ensureDebianImage(
  image: DebianImage,
  say: (line: string) => void,
): Promise<string> {
  const { name, suite = "bookworm" } = image;
  const wanted = hashOf([__filename, ...image.describedIn]).slice(0, 12);
  const format = `{{index .Config.Labels "${label}"}}`;
  const seen = await attempt("docker", [...docker, "image", "inspect", "-f", format, name]);
  if (seen.stdout.trim() === wanted) return name;
  await ensureMmdebstrap(say);
  say(`building image ${name} from Debian packages (about a minute)`);
  const work = mkdtempSync(join(tmpdir(), "covey-image-"));
  try {
    const archive = join(work, "image.tar");
    await run("mmdebstrap", [...recipe(image), suite, archive], { deadlineMs: buildDeadlineMs });
    const changes = [`LABEL ${label}=${wanted}`, ...image.changes];
    await run(
      "docker",
      [...docker, "import", ...changes.flatMap((one) => ["--change", one]), archive, name],
      { deadlineMs: buildDeadlineMs },
    );
  } finally {
    rmSync(work, { recursive: true, force: true });
  }
  return name;
}

function recipe({ packages, unused = [], scripts = {} }: DebianImage): readonly string[] {
  const removed = unused.map((one) => `"$1/usr/bin/${one}"`).join(" ");
  const hooks = [
    ...(unused.length === 0 ? [] : [`rm -f ${removed}`]),
    ...Object.entries(scripts).map(([here, there]) => `install -D -m 755 "${here}" "$1${there}"`),
  ];
  return [
    "--variant=minbase",
    `--include=${packages.join(",")}`,
    '--aptopt=APT::Install-Recommends "false"',
    ...leftOut.map((option) => `--dpkgopt=${option}`),
    ...hooks.map((hook) => `--customize-hook=${hook}`),
  ];
}
