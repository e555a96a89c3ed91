import type { Repository } from "../../kit";
import { S3Bucket } from "../s3";

/** A bucket of S3, with a user that can use only it. Made by `Ceph.addBucket`. */
export class Bucket extends S3Bucket {
  constructor(
    name: string,
    readonly endpoint: string,
    secretKey: string,
  ) {
    super(name, name, secretKey);
  }

  /** For a volume's `backup`, beside a `password`. `folder` lets several repositories share the bucket. */
  repository(folder = ""): Required<Pick<Repository, "repository" | "credentials">> {
    return {
      repository: `s3:${this.endpoint}/${this.name}/${folder}`.replace(/\/$/, ""),
      credentials: { AWS_ACCESS_KEY_ID: this.accessKey, AWS_SECRET_ACCESS_KEY: this.secretKey },
    };
  }
}
