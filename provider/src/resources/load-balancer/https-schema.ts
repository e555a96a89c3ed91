import { httpsPortFields, serviceInputFields } from "@covey/agent/contract";
import { attributes, sizeBetween } from "../../plugin";
import { attributesOf } from "../defined/attributes";

const { listNested, single, string } = attributes;

/** All of them stand in one line of the configuration, which has at most 64 words. */
const certificatesMax = 16;

const { fields } = serviceInputFields.certificate;
/** As a service's `certificate`, but a load balancer with its own certificates needs no domains. */
export const acmeFields = {
  ...fields,
  domains: {
    ...fields.domains,
    optional: true,
    says: "The cluster gets one certificate for these domains and renews it. Their port 80 must lead to the load balancer. A wildcard such as `*.example.org` needs `dns` instead. You thereby accept the authority's terms of service.",
  },
} as const;

export const httpsAttribute = single(
  {
    ...attributesOf(acmeFields),
    certificates: listNested(
      {
        certificate: string({
          required: true,
          // Many PEM files hold the key, too.
          sensitive: true,
          description: "The certificate and its chain, as PEM.",
        }),
        key: string({
          required: true,
          sensitive: true,
          description: "Its private key, as PEM without a passphrase.",
        }),
      },
      {
        optional: true,
        validators: [sizeBetween(1, certificatesMax)],
        description: "Your own certificates. The host that a client asks for chooses among them.",
      },
    ),
    ...attributesOf(httpsPortFields),
  },
  {
    optional: true,
    description:
      "Serves the listener on port 443, or else the one on port 80, by HTTPS, and redirects HTTP to it. Needs `domains`, `certificates` or the load balancer's `serves_domains`.",
  },
);
