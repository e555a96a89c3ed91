/** The parts that the buckets of Ceph and of Garage have in common. */
import { isLate } from "../kit";

/** Amazon's libraries demand a region, and some sign with this one unless they are told another. */
export const region = "us-east-1";

/** A bucket of S3, with a key that opens only this bucket. */
export abstract class S3Bucket {
  readonly name: string;
  /** Like `secretKey`, it opens only this bucket. */
  readonly accessKey: string;
  /** Give it to a client only as a secret. */
  readonly secretKey: string;

  protected constructor(name: string, accessKey: string, secretKey: string) {
    this.name = name;
    this.accessKey = accessKey;
    this.secretKey = secretKey;
  }

  /** Such as `http://store-s3.service.consul:7480`. Its users are deployed after the bucket. */
  abstract readonly endpoint: string;

  /** For `env` of a client, beside `clientSecrets()`. Amazon's libraries and tools read these variables. */
  clientEnv(): Record<string, string> {
    return {
      S3_BUCKET: this.name,
      AWS_ENDPOINT_URL: this.endpoint,
      AWS_REGION: region,
      AWS_SHARED_CREDENTIALS_FILE: "/run/secrets/aws-credentials",
    };
  }

  /** For `secrets` of a client. */
  clientSecrets(): Record<string, string> {
    const { accessKey, secretKey } = this;
    return {
      "aws-credentials": `[default]\naws_access_key_id = ${accessKey}\naws_secret_access_key = ${secretKey}\n`,
    };
  }
}

/** @throws Error that begins with `title` if the name is among `taken`, or S3 does not allow it */
export function checkBucketName(title: string, name: string, taken: readonly string[]): void {
  if (isLate(name) || !/^[a-z0-9][a-z0-9-]{1,61}[a-z0-9]$/.test(name))
    throw new Error(
      `${title}: the bucket's name '${name}' must be written out with 3 to 63 of a-z, 0-9 and '-', which is neither the first nor the last`,
    );
  if (taken.includes(name))
    throw new Error(`${title} already has a bucket '${name}'; names must differ`);
}
