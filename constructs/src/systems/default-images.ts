/**
 * Every image that Covey runs unless the program names another. `npm run generate` makes
 * docs/reference/default-images.md from this table, and a test compares each other mention with it.
 */
import type { Image, ServiceProps } from "../kit";

interface Published {
  readonly image: string;
  /** The processors for which its makers publish it, among the two that Covey has Node.js for. */
  readonly platforms: readonly string[];
}

interface FormerDefault extends Published {
  /** The steps and effects of a move to today's default, as whole sentences. */
  readonly upgrade: string;
}

export interface DefaultImage extends Published {
  readonly usedBy: string;
  /**
   * The day of the last search for security notices, the end of support and newer tags.
   * `npm run release` refuses an old one.
   */
  readonly reviewed: string;
  /** Existing data keeps these. When you change the default of a system with data, add the old one. */
  readonly former?: readonly FormerDefault[];
}

const both = ["linux/amd64", "linux/arm64"];
const debian = "debian:13.8-slim";

const table = {
  ceph: {
    usedBy: "Ceph",
    image: "quay.io/ceph/ceph:v20.2.5",
    platforms: both,
    reviewed: "2026-12-31",
    former: [
      {
        image: "quay.io/ceph/ceph:v19.2.3",
        platforms: both,
        upgrade:
          "Ceph 19.2.3 has a login bypass (CVE-2025-30156). Covey does not replace its keys in an upgrade, so read 'Versions and keys' in docs/systems/ceph.md first.",
      },
    ],
  },
  nodejs: {
    usedBy: "Ceph's coordinator",
    image: "node:26.15.1-slim",
    platforms: both,
    reviewed: "2026-12-31",
  },
  garage: {
    usedBy: "Garage, as the base of its image",
    image: "mambaorg/micromamba:2.9.0-debian13-slim",
    platforms: both,
    reviewed: "2027-01-08",
  },
  hadoop: {
    usedBy: "HDFS and YARN",
    // Docker Hub's copies lack arm64.
    image: "ghcr.io/apache/hadoop:3.4.3",
    platforms: both,
    reviewed: "2026-12-31",
    former: [
      {
        image: "apache/hadoop:3.4.2",
        platforms: ["linux/amd64"],
        upgrade:
          "The data needs no conversion. YARN's tasks get Java 11 and Python 3 in place of Java 8 and Python 2, and the names of the jars in /opt/hadoop change. Only the new image runs on Arm.",
      },
    ],
  },
  mariadb: {
    usedBy: "MariaDB, as the base of its image",
    image: debian,
    platforms: both,
    reviewed: "2027-01-05",
  },
  postgres: {
    usedBy: "PostgreSQL, as the base of its image",
    image: debian,
    platforms: both,
    reviewed: "2027-01-05",
    former: [
      {
        image: "ghcr.io/zalando/spilo-18:4.1-p2",
        platforms: both,
        upgrade:
          "The data moves by itself, unless it uses an extension or a collation that the plan then names. See docs/systems/postgres-versions.md.",
      },
    ],
  },
  rabbitmq: {
    usedBy: "RabbitMQ",
    image: "rabbitmq:4.3.7-management",
    platforms: both,
    reviewed: "2027-01-02",
    former: [
      {
        image: "rabbitmq:4.2.9-management",
        platforms: both,
        upgrade:
          "Run 'covey exec TASK rabbitmqctl enable_feature_flag all' before and after the change.",
      },
    ],
  },
  spark: {
    usedBy: "Spark",
    image: "spark:4.1.2-scala2.13-java17-python3-ubuntu",
    platforms: both,
    reviewed: "2026-12-31",
  },
  storm: {
    usedBy: "Storm",
    image: "storm:2.8.9",
    platforms: both,
    reviewed: "2026-12-31",
  },
  valkey: {
    usedBy: "Valkey",
    image: "valkey/valkey:9.1.4",
    platforms: both,
    reviewed: "2027-01-05",
  },
  zookeeper: {
    usedBy: "ZooKeeper",
    image: "zookeeper:3.9.6-jre-17",
    platforms: both,
    reviewed: "2027-01-02",
  },
  // Programs in HCL get the next two defaults too, so the provider's schemas repeat them.
  haproxy: {
    usedBy: "load balancers",
    image: "haproxy:3.0.31",
    platforms: both,
    reviewed: "2027-01-05",
  },
  restic: {
    usedBy: "backups",
    image: "restic/restic:0.18.1",
    platforms: both,
    reviewed: "2026-12-31",
  },
} satisfies Record<string, DefaultImage>;

/**
 * For each major version of PostgreSQL, the latest release with security fixes. A member that runs an
 * older one has a standing problem. Source: https://www.postgresql.org/support/security/
 */
export const mendedPostgres = {
  versions: ["18.7", "17.12", "16.16", "15.20", "14.25"],
  reviewed: "2027-01-03",
} as const;

/** The least version of Debian's MariaDB that the recipe accepts. A higher one builds users' images again. */
export const mendedMariaDb = "11.8.10";

/** The release of Garage that its default image installs from conda-forge. */
export const garageVersion = "2.2.0";

export type DefaultImageName = keyof typeof table;

export const defaultImageTable: Readonly<Record<DefaultImageName, DefaultImage>> = table;

export type ChosenImage = Pick<ServiceProps, "image" | "formerImages">;

type DefaultProps = ChosenImage & { readonly image: string };

/** Each row as props of a service. */
export const defaultImages = Object.fromEntries(
  Object.entries(defaultImageTable).map(([name, row]) => [name, propsOf(row)]),
) as Readonly<Record<DefaultImageName, DefaultProps>>;

function propsOf({ image, former }: DefaultImage): DefaultProps {
  return { image, ...(former && { formerImages: former.map((one) => one.image) }) };
}

/** The user's image applies at once, so it comes without `formerImages`. */
export function chosenImage(own: string | Image | undefined, defaults: ChosenImage): ChosenImage {
  return own === undefined ? defaults : { image: own };
}
