import { checked, isLate } from "../late";
import { readable } from "../literal";
import { isPort } from "../ports";
import { inFull, type Written } from "../written";
import type { AwsFence, AwsProps, CloudProps, HetznerFence, HetznerProps } from "./props";

/** The props of either cloud, with their defaults. */
export type Settings = CloudProps &
  Required<Pick<CloudProps, "image" | "range">> &
  Pick<AwsProps, "disk"> & { readonly fence?: AwsFence | HetznerFence };

const publicKey = /^(?:ssh|ecdsa|sk)-\S+ AAAA\S+(?: .*)?\s*$/;
const privateRange =
  /^(?:10\.\d{1,3}|172\.(?:1[6-9]|2\d|3[01])|192\.168)\.(?:1?\d?\d|2[0-4]\d|25[0-5])\.0\/24$/;

/** A cloud in which `Cluster.addServers` rents servers, and the kind of those servers. */
export class Cloud {
  /** @internal */
  readonly settings: Settings;

  private constructor(
    readonly kind: "aws" | "hetzner",
    /** The region of AWS, or the location of Hetzner. */
    readonly region: string,
    props: CloudProps,
  ) {
    const { image = "debian-13", range = "10.80.0.0/24" } = props;
    this.settings = readable(`Cloud.${kind}`, { ...props, image, range });
    check(`Cloud.${kind}`, this.settings);
  }

  /**
   * Amazon EC2. Terraform's provider finds the credentials, for example in `AWS_PROFILE`.
   * @throws Error if a key, the image, the range or a port is malformed
   */
  static aws<Text extends string>(written: Written<AwsProps, Text>): Cloud {
    const props = inFull<AwsProps>("Cloud.aws", written, {
      disk: "size",
      fence: { after: "time" },
    });
    checked(
      props.image,
      (image) => image === undefined || /^(?:ami-\w+|debian-\d+|ubuntu-\d\d\.\d\d)$/.test(image),
      () =>
        new Error(
          `Cloud.aws: image is '${props.image}', must be like "debian-13", "ubuntu-24.04" or "ami-0123456789abcdef0"`,
        ),
    );
    return new Cloud("aws", props.region, props);
  }

  /**
   * Hetzner Cloud. Terraform's provider takes the project's token from `HCLOUD_TOKEN`.
   * @throws Error if a key, the range or a port is malformed
   */
  static hetzner<Text extends string>(written: Written<HetznerProps, Text>): Cloud {
    const props = inFull<HetznerProps>("Cloud.hetzner", written, { fence: { after: "time" } });
    return new Cloud("hetzner", props.location, props);
  }
}

function check(what: string, { type, sshKeys, range, sshFrom, open = [] }: Settings): void {
  if (!type)
    throw new Error(`${what}: type is missing; clouds withdraw types, so choose a current one`);
  checkKeys(what, sshKeys);
  if (!privateRange.test(range))
    throw new Error(
      `${what}: range is '${range}', must be a private /24 that is written in the program, such as "10.80.0.0/24"`,
    );
  if (isLate(open))
    throw new Error(`${what}: open cannot be one late value; name each port in the list`);
  checkSources(`${what}: sshFrom`, sshFrom);
  for (const { port, from } of open) {
    checked(port, isPort, () => new RangeError(`${what}: open has ${port}, must be 1 to 65535`));
    checkSources(`${what}: 'from' of port ${port}`, from);
  }
}

/** The error shows no text, because the usual mistake is a private key. */
function checkKeys(what: string, keys: readonly string[]): void {
  if (isLate(keys)) return;
  const wrong = keys.findIndex((key) => !isLate(key) && !publicKey.test(key));
  if (keys.length > 0 && wrong === -1) return;
  throw new Error(
    `${what}: ${wrong === -1 ? "sshKeys is empty" : `sshKeys[${wrong}] is no public key`}; give the line in a file such as ~/.ssh/id_ed25519.pub, which begins with "ssh-ed25519 AAAA"`,
  );
}

function checkSources(what: string, sources: readonly string[] | undefined): void {
  if (sources && (isLate(sources) || sources.length === 0))
    throw new Error(
      `${what} must list at least one address or network, such as "203.0.113.0/24", and cannot be one late value`,
    );
}
