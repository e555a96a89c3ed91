import { join } from "node:path";
import { Fn } from "../../engine";
import { File, given, Health, isLate, Size } from "../../kit";
import type {
  Companions,
  Ground,
  IsolatedProps,
  MemberProps,
  MemberSet,
  Service,
  Usable,
} from "../../kit";
import { region, S3Bucket } from "../s3";

export interface GarageBucketProps {
  /**
   * Host names such as `media.example.org`. Everybody can read each object there by its key, through
   * the load balancers with `servesDomains`.
   * @default none: only the bucket's key opens it
   */
  readonly domains?: readonly string[];
  /** It may take the place of a bucket of another name, whose objects it does not get. @default false */
  readonly startEmpty?: boolean;
}

/** The Garage in which a bucket lies. */
export interface BucketServer {
  readonly cluster: Ground;
  readonly members: MemberSet;
  readonly props: MemberProps & IsolatedProps;
  readonly s3Port: number;
  /** The members take a keeper's orders on this port. */
  readonly orderPort: number;
}

/** Garage takes the part of a request's host before this name for the bucket. */
export const s3Host = "s3.uses.internal";

/** Amazon's libraries need these settings for Garage 2.2. */
export const forGarage = {
  // Garage refuses a signed checksum after the body, which the library for Java sends with each upload.
  AWS_REQUEST_CHECKSUM_CALCULATION: "WHEN_REQUIRED",
  // For an object of several parts, Garage sends a checksum that the libraries take for that of all its bytes.
  AWS_RESPONSE_CHECKSUM_VALIDATION: "WHEN_REQUIRED",
};

/** A bucket of S3, with a key that opens only this bucket. Made by `Garage.addBucket`. */
export class GarageBucket extends S3Bucket implements Usable {
  /** For `links` of a client: the members that are ready. */
  readonly link: string;
  /** It sets the bucket up at the deploy, and again after a restore. */
  readonly service: Service;
  /** `uses` adds these to a client, so that Amazon's libraries need no settings. */
  readonly companions: Companions;
  readonly #server: BucketServer;
  /** It is a late value, which `misusesOf` recognizes only if each reader gets the same one. */
  #endpoint: string | undefined;

  constructor(server: BucketServer, name: string, props: GarageBucketProps) {
    const garage = server.members.service.name;
    const secret = server.cluster.passwordFor(`garage/${garage}/bucket/${name}`);
    const keeper = addKeeper(server, name, secret, props);
    // As `id_of` in buckets.py. The engine warns of a function around the generated secret itself.
    const stored = Fn.lookup(keeper.resource.getStringMapAttribute("secrets"), "key") as string;
    super(name, `GK${Fn.substr(Fn.sha256(stored), 0, 24)}`, secret);
    this.#server = server;
    this.service = keeper;
    this.link = this.#whenReady(garage);
    this.companions = {
      // Most libraries put the bucket before the endpoint's host, and no variable turns that off.
      hosts: [s3Host, `${name}.${s3Host}`],
      variables: {
        S3_BUCKET: name,
        AWS_ENDPOINT_URL: `http://${s3Host}:${server.s3Port}`,
        AWS_REGION: region,
        AWS_DEFAULT_REGION: region,
        AWS_ACCESS_KEY_ID: this.accessKey,
        AWS_SECRET_ACCESS_KEY: secret,
        AWS_EC2_METADATA_DISABLED: "true",
        ...forGarage,
      },
    };
  }

  /** For a client without a link, which must put the bucket into the path. It is deployed after the bucket. */
  get endpoint(): string {
    const { members, s3Port } = this.#server;
    return (this.#endpoint ??= `http://${this.#whenReady(members.hostForClients())}:${s3Port}`);
  }

  /** For `env` of a client without a link, beside `clientSecrets()`. */
  override clientEnv(): Record<string, string> {
    return { ...super.clientEnv(), ...forGarage };
  }

  /** `http://ACCESS_KEY:SECRET_KEY@HOST:PORT/BUCKET`, for a client that has the bucket under this name in its `links`. */
  urlAt(host: string): string {
    return `http://${this.accessKey}:${this.secretKey}@${host}:${this.#server.s3Port}/${this.name}`;
  }

  /** The same text with a reference to the service, so Terraform deploys a client after it. */
  #whenReady(text: string): string {
    return Fn.element([text, this.service.resource.name], 0) as string;
  }
}

const labelMost = 63;

function keeperName({ title, service }: MemberSet, bucket: string): string {
  const name = `${service.name}-bucket-${bucket}`;
  const refuse = (why: string): Error =>
    new Error(`${title}: the bucket's name '${bucket}' ${why}`);
  // In DNS, two hyphens in a row name a member.
  if (/--|-s3alias$/.test(bucket))
    throw refuse("must neither have '--' nor end with '-s3alias'; choose another");
  if (isLate(name) || name.length <= labelMost) return name;
  throw refuse(`is too long beside this Garage's name; shorten it by ${name.length - labelMost}`);
}

function addKeeper(
  { cluster, members, props, orderPort }: BucketServer,
  name: string,
  secretKey: string,
  { domains = [], ...rest }: GarageBucketProps,
): Service {
  const member = members.wayTo("status");
  return cluster.addService(keeperName(members, name), {
    content: { kind: "bucket", name, within: members.service.name, ...given(rest, "startEmpty") },
    ...member.props,
    // From a bridge, it could not reach members on a node with a loopback address.
    ...(!props.isolated && { network: "host" }),
    image: members.service.runningImage,
    ...given(props, "registryAuth", "constraints"),
    // The members' nodes have the image already.
    near: members.volume,
    rebalance: false,
    cpus: 0.01,
    memory: Size.mebibytes(32),
    container: {
      entrypoint: ["python3", "/keep.py"],
      init: true,
      user: "1000:1000",
      workdir: "/",
      ...given(props, "readOnlyRoot"),
    },
    files: { "/keep.py": File.program(join(__dirname, "program/keep.py")) },
    env: {
      BUCKET: name,
      DOMAINS: domains.toSorted().join(" "),
      MEMBER_HOST: member.host,
      MEMBER_PORT: `${orderPort}`,
    },
    secrets: { key: secretKey, buckets: members.password("buckets") },
    keepsFormer: ["key"],
    readiness: Health.command(["test", "-e", "/dev/shm/ready"], {
      intervalMs: 5000,
      timeoutMs: 5000,
    }),
  });
}
