import { join } from "node:path";
import { Op, Token } from "../../engine";
import { checked, defaultPort, domainsOf, given, Health, isLate, MemberSet, Size } from "../../kit";
import type {
  BackupTerms,
  DataVolume,
  DataVolumeProps,
  Ground,
  Image,
  IsolatedProps,
  MemberDefinition,
  MemberProps,
  Service,
} from "../../kit";
import { defaultImages, garageVersion } from "../default-images";
import { recipeImage } from "../recipe-image";
import { checkBucketName, region } from "../s3";
import { type BucketServer, GarageBucket, type GarageBucketProps, s3Host } from "./bucket";
import { misusesOf } from "./misuse";

export interface GarageProps
  extends MemberProps, IsolatedProps, Pick<DataVolumeProps, "restoreFrom" | "refreshFrom"> {
  /** 1, or 3 to survive the loss of a server. Only a restore can change it. @default 3 */
  readonly members?: number;
  /** The size of each member's volume. Each member holds all objects. @default 10 GiB */
  readonly size?: Size;
  /**
   * The port of S3. The members also take the three ports above it.
   * @default 3900; in a scope, ports that follow from the name
   */
  readonly port?: number;
  /**
   * A build of Covey's recipe, for nodes that cannot build it themselves.
   * @default Covey's own, which a node builds
   */
  readonly image?: string | Image;
  /** The processors that are reserved for each member. It may also use idle ones. @default 0.1 */
  readonly cpus?: number;
  /** The memory of each member. @default 256 MiB */
  readonly memory?: Size;
  /** Saves all buckets to a restic repository. With `false`, they may be lost. @default the cluster's */
  readonly backup?: Omit<BackupTerms, "check" | "before" | "after" | "pointInTime"> | false;
  /**
   * Each answer for the `domains` of its buckets gets these headers, beside or in place of the default.
   * @default `Content-Security-Policy: script-src 'none'` and `X-Content-Type-Options: nosniff`
   */
  readonly responseHeaders?: Readonly<Record<string, string>>;
}

/** Garage, a small store for buckets of S3. Made by `Cluster.addGarage`. */
export class Garage {
  readonly volume: DataVolume;
  readonly service: Service;
  /** The port of S3. */
  readonly port: number;
  readonly #server: BucketServer & { readonly props: GarageProps };
  readonly #buckets: GarageBucket[] = [];
  readonly #domains: string[] = [];

  /** @throws Error if the props cannot work */
  constructor(cluster: Ground, name: string, written: GarageProps) {
    const usuals = {
      ...(cluster.backup && { backup: {} }),
      ...(written.isolated && { members: 1 }),
    };
    const props = { ...usuals, ...written };
    const ports = portsOf(cluster, name, props.port);
    const members = new MemberSet(cluster, name, props, membersOf(name, props, ports));
    this.volume = members.volume;
    this.service = members.service;
    this.port = ports.s3;
    // A link to an isolated member leads only to its declared ports.
    const status = props.isolated && this.service.ports.find((one) => one.name === "status");
    const orderPort = status ? status.port : ports.peer;
    this.#server = { cluster, members, props, s3Port: ports.s3, orderPort };
    this.service.node.addValidation({ validate: () => misusesOf(this.#server, this.#buckets) });
  }

  /**
   * Adds a bucket for one app, with a key of its own. It takes over a bucket that exists already. No
   * member restarts, and removing the call deletes nothing.
   * @throws Error if the name or a domain is taken, or no bucket can have it
   */
  addBucket(name: string, props: GarageBucketProps = {}): GarageBucket {
    const { title } = this.#server.members;
    checkBucketName(
      title,
      name,
      this.#buckets.map((one) => one.name),
    );
    const domains = this.#publish(`${title}, bucket '${name}'`, props.domains);
    const bucket = new GarageBucket(this.#server, name, { ...props, domains });
    this.#buckets.push(bucket);
    return bucket;
  }

  /** The load balancers lead all domains to the members, which choose the bucket by the host's name. */
  #publish(title: string, written: readonly string[] | undefined): string[] {
    if (isLate(written))
      throw new Error(`${title}: domains is known only at the deploy; write out the list`);
    const domains = domainsOf(`${title}: domains`, written);
    for (const domain of domains) {
      checked(
        domain,
        (known) => known.includes(".") && known.length <= 63,
        () =>
          new Error(`${title}: the domain '${domain}' must have a dot, and at most 63 characters`),
      );
      if (this.#domains.includes(domain))
        throw new Error(`${title}: another bucket has the domain '${domain}'; give each its own`);
      this.#domains.push(domain);
      this.service.resource.domains = this.#domains.toSorted();
      this.service.resource.responseHeaders = headersOf(this.#server.props);
    }
    return domains;
  }
}

/** An uploaded page must not run scripts under the app's domain. Garage 2.2 does not escape its errors either. */
const safeHeaders = {
  "Content-Security-Policy": "script-src 'none'",
  "X-Content-Type-Options": "nosniff",
};

function headersOf({ responseHeaders: own = {} }: GarageProps): Record<string, string> {
  const names = Object.keys(own).map((name) => name.toLowerCase());
  const kept = Object.entries(safeHeaders).filter(([name]) => !names.includes(name.toLowerCase()));
  return { ...Object.fromEntries(kept), ...own };
}

type Ports = Readonly<Record<"s3" | "rpc" | "web" | "peer", number>>;

function portsOf(cluster: Ground, name: string, port: number | undefined): Ports {
  checked(
    port,
    (known) => known === undefined || (Number.isInteger(known) && known >= 1 && known <= 65_532),
    () =>
      new RangeError(
        `Garage '${name}': port is ${port}, must be a whole number from 1 to 65532, because the members also take the three ports above it`,
      ),
  );
  const at = (offset: number): number => {
    if (port === undefined) return defaultPort(cluster, name, 3900 + offset);
    return isLate(port) ? Token.asNumber(Op.add(port, offset)) : port + offset;
  };
  return { s3: at(0), rpc: at(1), web: at(2), peer: at(3) };
}

const members = { default: 3, most: 3, odd: true };
const python = (...words: string[]) => ["python3", "-B", ...words];
const hook = (name: string) => python("/program/backup.py", name);
const hooks = { check: hook("check"), before: hook("before"), after: hook("after") };

function membersOf(name: string, props: GarageProps, ports: Ports): MemberDefinition {
  const { backup, isolated } = props;
  const count = `${props.members ?? members.default}`;
  const status = { name: "status", port: 0 };
  return {
    kind: "garage",
    title: "Garage",
    members,
    image: recipeImage(name, join(__dirname, "program/garage"), {
      BASE: defaultImages.garage.image,
      GARAGE_VERSION: garageVersion,
    }),
    ...given(props, "isolated"),
    cpus: 0.1,
    memory: Size.mebibytes(256),
    dataAt: "/data",
    volume: {
      size: Size.gibibytes(10),
      ...given(props, "restoreFrom", "refreshFrom"),
      ...(backup !== undefined && { backup: backup && { ...backup, ...hooks } }),
    },
    scratch: { "/tmp": Size.mebibytes(16) },
    program: join(__dirname, "program/member"),
    start: python("/program/start.py"),
    checkCopy: python("/program/check_copy.py"),
    scrubCopy: python("/program/scrub_copy.py"),
    mayUpdate: ["sh", "/program/fits.sh", count],
    // Domains lead to the first port, and an isolated member declares only the first shared one.
    ...(isolated
      ? { sharedPorts: [ports.s3], ports: [{ name: "web", port: 0 }, status] }
      : { sharedPorts: [ports.web, ports.s3, ports.rpc, ports.peer], ports: [status] }),
    passwords: { members: undefined, buckets: undefined },
    env: {
      MEMBERS: count,
      S3_PORT: `${ports.s3}`,
      RPC_PORT: `${ports.rpc}`,
      PEER_PORT: `${ports.peer}`,
      PORT_WEB: `${ports.web}`,
      S3_HOST: s3Host,
      REGION: region,
      GARAGE_CONFIG_FILE: "/tmp/garage.toml",
      // At the level `info`, Garage logs each presigned URL with its signature.
      RUST_LOG: "warn",
      NO_COLOR: "1",
    },
    container: { init: true, user: "1000:1000", workdir: "/" },
    readiness: Health.http("/ready", { port: "status", timeoutMs: 3000 }),
    problems: {
      space: Health.command(python("/program/space.py"), { intervalMs: 20_000, timeoutMs: 30_000 }),
    },
  };
}
