import type { CertificateView, ServiceView } from "../../../contract/index";
import { ControlError } from "../../../ports/control";
import type { FrameworkMetrics } from "../../../ports/framework";

interface Services {
  services(): ServiceView[];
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

export const certificateMetrics: FrameworkMetrics<Services> = {
  definitions: metrics.map(({ name, help }) => ({
    name,
    help,
    kind: "gauge",
    labels: ["service"],
  })),
  samples(commands) {
    const services = known(commands);
    return metrics.flatMap(({ name, read }) =>
      services.flatMap(({ spec, certificate }) => {
        const value = certificate && read(certificate);
        return value === undefined ? [] : { name, labels: { service: spec.name }, value };
      }),
    );
  },
};

/** Empty while a new master reads the store. */
function known(commands: Services): ServiceView[] {
  try {
    return commands.services();
  } catch (error) {
    if (error instanceof ControlError) return [];
    throw error;
  }
}
