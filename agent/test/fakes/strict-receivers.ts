/** Stand-ins for chat services, with their limits on form, size and rate. */
import { once } from "node:events";
import { createServer, type IncomingMessage } from "node:http";
import type { AddressInfo } from "node:net";
import { text } from "node:stream/consumers";
import * as z from "zod";

interface Service {
  /** Gives the text that people see. */
  readonly form: z.ZodType<string>;
  readonly status: number;
  readonly bytesMost: number;
  readonly perSecond: number;
}

const run = z.object({ type: z.literal("TextRun"), text: z.string().min(1) });
const card = z.object({
  contentType: z.literal("application/vnd.microsoft.card.adaptive"),
  content: z.object({
    type: z.literal("AdaptiveCard"),
    version: z.enum(["1.2", "1.3", "1.4", "1.5"]),
    body: z.array(z.object({ type: z.literal("RichTextBlock"), inlines: z.tuple([run]) })).min(1),
  }),
});

/** Where the real service would mention somebody or make a link, the stand-in refuses. */
const services: Readonly<Record<string, Service>> = {
  slack: {
    form: z
      .object({
        text: z
          .string()
          .max(40_000)
          .regex(/^[^<>]+$/),
      })
      .transform((body) => body.text),
    status: 200,
    bytesMost: 100_000,
    perSecond: 1,
  },
  discord: {
    form: z
      .object({
        content: z.string().min(1).max(2000),
        allowed_mentions: z.object({ parse: z.tuple([]) }),
      })
      .transform((body) => body.content),
    status: 204,
    bytesMost: 100_000,
    perSecond: 2,
  },
  teams: {
    form: z
      .object({ type: z.literal("message"), attachments: z.tuple([card]) })
      .transform(({ attachments }) =>
        attachments[0].content.body.map(({ inlines }) => inlines[0].text).join("\n"),
      ),
    status: 202,
    bytesMost: 28_000,
    perSecond: 4,
  },
  json: {
    form: z
      .object({ text: z.string(), alerts: z.array(z.object({ id: z.string() })) })
      .transform((body) => body.text),
    status: 200,
    bytesMost: 1_000_000,
    perSecond: Infinity,
  },
};

export class StrictReceivers {
  static readonly secret = "s3cretT0ken";
  /** Services whose webhook was deleted. */
  readonly revoked = new Set<string>();
  heartbeats = 0;
  private readonly taken: { name: string; text: string; atMs: number }[] = [];
  private readonly server = createServer((request, response) => {
    void text(request).then(
      (body) => {
        const status = this.answer(request, body);
        response.writeHead(status, status === 429 ? { "retry-after": "1" } : {});
        response.end(status < 300 ? "" : `cannot post to ${request.url ?? ""}`);
      },
      () => response.destroy(),
    );
  });

  async listen(address: string): Promise<void> {
    await once(this.server.listen(0, address), "listening");
  }

  close(): void {
    this.server.closeAllConnections();
    this.server.close();
  }

  /** `name`: a service, or `heartbeat`. */
  url(name: string): string {
    const { address, port } = this.server.address() as AddressInfo;
    return `http://${address}:${port}/${name}/${StrictReceivers.secret}`;
  }

  texts(name: string): string[] {
    return this.taken.filter((one) => one.name === name).map((one) => one.text);
  }

  private answer({ url = "", method, headers }: IncomingMessage, body: string): number {
    const [, name = ""] = url.split("/");
    if (this.revoked.has(name)) return 404;
    if (headers["user-agent"] === undefined) return 403;
    if (name === "heartbeat") {
      this.heartbeats++;
      return 200;
    }
    return method === "POST" && headers["content-type"] === "application/json"
      ? this.take(name, body)
      : 400;
  }

  private take(name: string, body: string): number {
    const service = services[name];
    if (!service) return 404;
    if (Buffer.byteLength(body) > service.bytesMost) return 413;
    const atMs = performance.now();
    const recent = this.taken.filter((one) => one.name === name && atMs - one.atMs < 1000);
    if (recent.length >= service.perSecond) return 429;
    const { data } = service.form.safeParse(JSON.parse(body));
    if (data === undefined) return 400;
    this.taken.push({ name, text: data, atMs });
    return service.status;
  }
}
