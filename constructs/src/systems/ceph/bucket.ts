import type { Repository } from "../../kit";

/** A bucket of S3, with a user that can use only it. Made by `Ceph.addBucket`. */
export class Bucket {
  /** Like `secretKey`, it opens only this bucket. */
  readonly accessKey: string;

  /** @param endpoint such as `http://store-s3.service.consul:7480`; its users are deployed after the bucket */
  constructor(
    readonly name: string,
    readonly endpoint: string,
    readonly secretKey: string,
  ) {
    this.accessKey = name;
  }

  /** For a volume's `backup`, beside a `password`. `folder` lets several repositories share the bucket. */
  repository(folder = ""): Required<Pick<Repository, "repository" | "credentials">> {
    return {
      repository: `s3:${this.endpoint}/${this.name}/${folder}`.replace(/\/$/, ""),
      credentials: { AWS_ACCESS_KEY_ID: this.accessKey, AWS_SECRET_ACCESS_KEY: this.secretKey },
    };
  }

  /** For `env` of a client, beside `clientSecrets()`. Amazon's libraries and tools read these variables. */
  clientEnv(): Record<string, string> {
    return {
      S3_BUCKET: this.name,
      AWS_ENDPOINT_URL: this.endpoint,
      AWS_REGION: "us-east-1",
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
