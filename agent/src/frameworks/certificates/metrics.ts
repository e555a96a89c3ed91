import type { CertificateView, RaisedProblem } from "../../contract/index";
import type { FrameworkMetrics } from "../../ports/framework";

export interface CertificatesCommands {
  /** One for each service that wants one. Empty while a new master reads the store. */
  certificates(): (CertificateView & { readonly service: string })[];
  /** Of those that users have brought. Services report the others. */
  certificateProblems(): RaisedProblem[];
}

const metrics: readonly {
  readonly name: string;
  readonly help: string;
  readonly read: (certificate: CertificateView) => number | undefined;
}[] = [
  {
    name: "covey_certificate_expiry_timestamp_seconds",
    help: "When the service's newest certificate expires.",
    read: ({ notAfterMs }) => notAfterMs && Math.round(notAfterMs / 1000),
  },
  {
    name: "covey_certificate_failing",
    help: "1 if the last attempt to get or renew the certificate failed.",
    read: ({ problem }) => Number(problem !== undefined),
  },
];

export const certificateMetrics: FrameworkMetrics<CertificatesCommands> = {
  definitions: metrics.map(({ name, help }) => ({
    name,
    help,
    kind: "gauge",
    labels: ["service"],
  })),
  samples(commands) {
    const certificates = commands.certificates();
    return metrics.flatMap(({ name, read }) =>
      certificates.flatMap((certificate) => {
        const value = read(certificate);
        return value === undefined ? [] : { name, labels: { service: certificate.service }, value };
      }),
    );
  },
};
