/** Joins the renewal of this node's certificate, and a voter's signing, with the API. */
import { systemClock as clock } from "../adapters/system/clock";
import { systemRandom as random } from "../adapters/system/random";
import type { TlsHolder } from "../adapters/tls/holder";
import { ownCertificate } from "../adapters/tls/own-certificate";
import { issueInChild, signer } from "../adapters/tls/signer";
import { askForRenewal } from "../api/http/renewal-route";
import type { AgentConfig } from "../contract/index";
import { Renewal } from "../node/renewal/renewal";
import type { Log } from "../ports/log";
import type { SignRenewal } from "../ports/renewal";
import type { CoveyNode } from "../runtime/node";

/** `program`: the words that start this program. undefined: the node lacks the authority's key. */
export function signerOf(
  { ca, caKey }: AgentConfig["tls"],
  program: readonly string[],
  log: Log,
): SignRenewal | undefined {
  if (caKey === undefined) return undefined;
  return signer(
    { certificate: ca, privateKey: caKey },
    { clock, log, issue: issueInChild(program) },
  );
}

interface RenewalConfig extends Pick<AgentConfig, "ports"> {
  readonly host: string;
  readonly tls: TlsHolder;
  readonly sign: SignRenewal | undefined;
  readonly secrets: { token(): string };
}

/** A voter signs for itself without TLS, so a cluster returns even if all certificates have ended. */
export function renewalOf(config: RenewalConfig, log: Log, node: () => CoveyNode): Renewal {
  const { host: self, ports, tls, sign, secrets } = config;
  const certificate = ownCertificate(tls, (host, publicKey) =>
    sign && host === self
      ? sign({ certificate: tls.cert, publicKey })
      : askForRenewal(`https://${host}:${ports.api}`, { tls, token: secrets.token() }, publicKey),
  );
  const signers = (): string[] => [...new Set([...(sign ? [self] : []), ...node().seedHosts()])];
  const changed = (): void => node().certificateChanged();
  return new Renewal({ clock, random, log, certificate, signers, changed });
}
