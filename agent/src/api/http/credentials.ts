import { createHash } from "node:crypto";
import type { IncomingMessage } from "node:http";
import { TLSSocket } from "node:tls";

export type Scheme = "Bearer" | "Basic";

export interface Credentials {
  readonly scheme: Scheme;
  readonly token: string;
  /** The name that the sender claims; undefined: none. */
  readonly principal: string | undefined;
}

/**
 * Reads an `Authorization` header: with Basic, the password is the token and the user name the
 * principal. Clients of DC/OS write `token=` for `Bearer `.
 */
export function credentialsOf(authorization = ""): Credentials | undefined {
  const [, bearer] = /^(?:Bearer +|token=)(\S+)$/i.exec(authorization) ?? [];
  if (bearer !== undefined) return { scheme: "Bearer", token: bearer, principal: undefined };
  const [, basic] = /^Basic +([A-Za-z0-9+/]+=*)$/i.exec(authorization) ?? [];
  if (basic === undefined) return undefined;
  const text = Buffer.from(basic, "base64").toString();
  const [, user, token] = /^([^:]*):(.*)$/s.exec(text) ?? [];
  if (token === undefined) return undefined;
  return { scheme: "Basic", token, principal: user === "" ? undefined : user };
}

/**
 * Digest of the client's certificate, whose key the handshake has proven; undefined: there is no
 * certificate that is valid today.
 */
export function certificateDigest({ socket }: IncomingMessage): string | undefined {
  const certificate = socket instanceof TLSSocket ? socket.getPeerX509Certificate() : undefined;
  if (!certificate) return undefined;
  const now = Date.now();
  const valid = Date.parse(certificate.validFrom) <= now && now <= Date.parse(certificate.validTo);
  return valid ? digestOf(certificate.raw).toString("hex") : undefined;
}

export function digestOf(secret: string | Buffer): Buffer {
  return createHash("sha256").update(secret).digest();
}
