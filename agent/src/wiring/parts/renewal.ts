/** Joins the renewal of this node's certificate, and a voter's signing, with the API. */
import { systemClock as clock } from "../../adapters/system/clock";
import { systemRandom as random } from "../../adapters/system/random";
import { ownCertificate } from "../../adapters/tls/own-certificate";
import { issueInChild, signer } from "../../adapters/tls/signer";
import { askForRenewal } from "../../api/http/renewal-route";
import type { AgentConfig } from "../../contract/index";
import type { CertificateEnds } from "../../model/node/tls";
import { Renewal } from "../../node/renewal/renewal";
import type { Log } from "../../ports/log";
import type { SignRenewal } from "../../ports/renewal";
import type { NodePart, PartContext } from "../part";
import { program } from "../settings";

/** undefined: the node lacks the authority's key. */
function signerOf({ ca, caKey }: AgentConfig["tls"], log: Log): SignRenewal | undefined {
  if (caKey === undefined) return undefined;
  return signer(
    { certificate: ca, privateKey: caKey },
    { clock, log, issue: issueInChild(program) },
  );
}

/** A voter signs for itself without TLS, so a cluster returns even if all certificates have expired. */
export function renewalPart({
  config,
  log,
  node,
}: PartContext): NodePart & { readonly ends: () => CertificateEnds } {
  const { host: self, ports, tls, secrets } = config;
  const sign = signerOf(config.declaredTls, log);
  const certificate = ownCertificate(tls, (host, publicKey) =>
    sign && host === self
      ? sign({ certificate: tls.cert, publicKey })
      : askForRenewal(`https://${host}:${ports.api}`, { tls, token: secrets.token() }, publicKey),
  );
  const signers = (): string[] => [...new Set([...(sign ? [self] : []), ...node().seedHosts()])];
  const changed = (): void => node().certificateChanged();
  const renewal = new Renewal({ clock, random, log, certificate, signers, changed });
  return {
    api: { sign },
    start: () => renewal.start(),
    stop: () => renewal.stop(),
    ends: () => renewal.ends,
  };
}
