import { createHash } from "node:crypto";
import { brotliDecompressSync, gzipSync } from "node:zlib";
import type { FastifyReply, FastifyRequest } from "fastify";
import { consolePaths, type ConsoleFile, type ConsoleFiles } from "../../contract/console";
import { partOf } from "../http/input";
import { clip, refuse } from "../http/problems";
import { accepts } from "./encodings";

const policy = [
  "default-src 'none'",
  "script-src 'self'",
  "style-src 'self'",
  "img-src 'self' data:",
  "font-src 'self'",
  "connect-src 'self'",
  "base-uri 'none'",
  "form-action 'none'",
  "frame-ancestors 'none'",
  "require-trusted-types-for 'script'",
].join("; ");

const pageHeaders = {
  "content-security-policy": policy,
  "x-frame-options": "DENY",
  "x-content-type-options": "nosniff",
  "cross-origin-opener-policy": "same-origin",
  "cross-origin-resource-policy": "same-origin",
  "referrer-policy": "same-origin",
  vary: "accept-encoding",
};

const forever = "public, max-age=31536000, immutable";

/** The files of the page. They are the same for everybody, and say nothing about the cluster. */
export class Page {
  private readonly gzipped = new Map<ConsoleFile, Buffer>();

  constructor(private readonly files: ConsoleFiles) {}

  send(request: FastifyRequest, reply: FastifyReply): FastifyReply {
    const name = partOf(request, "*");
    const path = `${consolePaths.page}/${name}`;
    const file = this.files.get(name) ?? this.pageFor(path);
    const tag = `W/"${createHash("sha256").update(file.brotli).digest("base64url")}"`;
    const isAsset = path.startsWith(`${consolePaths.assets}/`);
    void reply.headers({
      ...pageHeaders,
      etag: tag,
      "cache-control": isAsset ? forever : "no-cache",
    });
    if (request.headers["if-none-match"] === tag) return reply.code(304).send();
    void reply.type(file.type);
    if (accepts(request, "br"))
      return reply.header("content-encoding", "br").send(Buffer.from(file.brotli));
    if (accepts(request, "gzip"))
      return reply.header("content-encoding", "gzip").send(this.gzip(file));
    return reply.send(brotliDecompressSync(file.brotli));
  }

  /** Every view has a link of its own, and all of them are one page. */
  private pageFor(path: string): ConsoleFile {
    if ([consolePaths.assets, consolePaths.api].some((folder) => path.startsWith(`${folder}/`)))
      throw refuse(404, "not-found", `the console has no ${clip(path)}: load the page again`);
    const page = this.files.get("index.html");
    if (page) return page;
    throw refuse(
      404,
      "not-found",
      "this agent runs from its sources, without the console's page: run the built agent instead",
    );
  }

  private gzip(file: ConsoleFile): Buffer {
    const gzipped = this.gzipped.get(file) ?? gzipSync(brotliDecompressSync(file.brotli));
    this.gzipped.set(file, gzipped);
    return gzipped;
  }
}
