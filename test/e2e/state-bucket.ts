import { createHash } from "node:crypto";
import { once } from "node:events";
import { createServer, type IncomingMessage } from "node:http";
import type { AddressInfo } from "node:net";
import { buffer } from "node:stream/consumers";

const identity = `<GetCallerIdentityResponse><GetCallerIdentityResult><Account>123456789012</Account>
<Arn>arn:aws:iam::123456789012:user/ci</Arn></GetCallerIdentityResult></GetCallerIdentityResponse>`;
const refusal = (code: string): string => `<Error><Code>${code}</Code></Error>`;

/** As much of S3 and STS on loopback as Terraform's backend `s3` uses. It checks no signature. */
export class StateBucket {
  /** By `/BUCKET/KEY`. */
  readonly objects = new Map<string, Buffer>();
  readonly #server = createServer((request, response) => {
    void buffer(request).then((sent) => {
      const [status, body] = this.#answer(request, sent);
      const etag = `"${createHash("md5").update(body).digest("hex")}"`;
      response.writeHead(status, { etag, "content-length": Buffer.byteLength(body) }).end(body);
    });
  });

  /** Returns the variables that lead Terraform here, and nowhere else. */
  async start(): Promise<Record<string, string>> {
    await once(this.#server.listen(0, "127.0.0.1"), "listening");
    const url = `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}`;
    const services = ["", "_S3", "_STS", "_IAM"].map(
      (one) => [`AWS_ENDPOINT_URL${one}`, url] as const,
    );
    return { ...Object.fromEntries(services), AWS_EC2_METADATA_DISABLED: "true" };
  }

  stop(): void {
    this.#server.close().closeAllConnections();
  }

  #answer({ method, url = "", headers }: IncomingMessage, sent: Buffer): [number, Buffer | string] {
    const { pathname: path, searchParams } = new URL(url, "http://bucket");
    const stored = this.objects.get(path);
    if (method === "POST") return [200, identity];
    if (searchParams.has("list-type")) return [200, "<ListBucketResult></ListBucketResult>"];
    if (method === "GET" || method === "HEAD")
      return stored ? [200, stored] : [404, refusal("NoSuchKey")];
    if (stored && headers["if-none-match"] === "*") return [412, refusal("PreconditionFailed")];
    if (method === "PUT") this.objects.set(path, sent);
    else this.objects.delete(path);
    return [200, ""];
  }
}
