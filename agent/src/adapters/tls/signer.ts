import { createPublicKey, X509Certificate } from "node:crypto";
import { Semaphore } from "../../model/semaphore";
import type { Clock } from "../../ports/clock";
import type { Log } from "../../ports/log";
import { RenewalRefusal, type RenewalRequest, type SignRenewal } from "../../ports/renewal";
import type { KeyPair, RenewalOrder } from "../../lib/x509/index";
import { runProgram } from "../system/run-program";

const signWithinMs = 30_000;
const maxWaiting = 8;

interface SignerWorld {
  readonly clock: Pick<Clock, "wallMs">;
  readonly log: Log;
  readonly issue: (order: RenewalOrder) => Promise<string>;
}

/** Signs new keys for the nodes that this authority has certified, one at a time. */
export function signer(authority: KeyPair, { clock, log, issue }: SignerWorld): SignRenewal {
  const turns = new Semaphore(1);
  let waiting = 0;
  return async (request) => {
    const nowMs = clock.wallMs();
    const { subject } = checked(request, new X509Certificate(authority.certificate), nowMs);
    if (waiting >= maxWaiting)
      throw new RenewalRefusal("unable", `${maxWaiting} nodes wait for this voter: try again`);
    waiting++;
    const order = { ...request, authority, nowMs };
    const certificate = await turns.run(() => issue(order)).finally(() => waiting--);
    log.info("signed a node's new key", { subject });
    return certificate;
  };
}

/** Runs `covey sign-renewal`, because a process cannot unload the X.509 library. */
export function issueInChild([program = "", ...words]: readonly string[]): SignerWorld["issue"] {
  return async (order) => {
    const command = [program, ...words, "sign-renewal"] as const;
    const options = { deadlineMs: signWithinMs, input: JSON.stringify(order), env: process.env };
    const { code, output, errors } = await runProgram(command, options);
    if (code === 0) return output;
    const said = errors || `Command failed: ${command.join(" ")}`;
    throw new RenewalRefusal("unable", `signing failed: ${said}`);
  };
}

function checked(
  request: RenewalRequest,
  authority: X509Certificate,
  nowMs: number,
): X509Certificate {
  const present = new X509Certificate(request.certificate);
  if (present.ca || !present.verify(authority.publicKey))
    throw new RenewalRefusal(
      "stranger",
      "the client's certificate is not a node's of this voter's authority: a deploy gives the node a new one",
    );
  if (!isP256(request.publicKey))
    throw new RenewalRefusal(
      "bad-key",
      "publicKey must be a public key on the curve P-256, as PEM",
    );
  const { validFrom, validTo } = authority;
  if (nowMs < Date.parse(validFrom) || nowMs > Date.parse(validTo))
    throw new RenewalRefusal(
      "unable",
      `the authority is valid from ${validFrom} to ${validTo}, but this voter's clock says ${new Date(nowMs).toISOString()}: set the clock, or replace the authority`,
    );
  return present;
}

function isP256(pem: string): boolean {
  try {
    return createPublicKey(pem).asymmetricKeyDetails?.namedCurve === "prime256v1";
  } catch {
    return false;
  }
}
