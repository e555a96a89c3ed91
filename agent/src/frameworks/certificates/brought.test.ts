import { X509Certificate } from "node:crypto";
import { TestAuthority } from "../../../test/fakes/certificates";
import { serviceSpec } from "../../../test/samples/specs";
import { acmeAuthority } from "../../adapters/acme/acme";
import { balancerEnv } from "../../model/balancer/balancer";
import { broughtProblems } from "./brought";

it("warns 14 days before the first of a load balancer's own certificates expires", async () => {
  const { ca, cert, key } = await (await TestAuthority.make()).issue("shop.test", "127.0.0.1");
  const secrets = [ca, [cert, ca, key].join("\n"), "damaged"].map((value, index) => ({
    name: `certificate-${index}.pem`,
    value,
    digest: "",
  }));
  const spec = serviceSpec("front", {
    env: balancerEnv(),
    provision: { secrets },
  });
  const endMs = Date.parse(new X509Certificate(cert).validTo);
  const found = [15, 14, 0].map((days) =>
    broughtProblems([spec], acmeAuthority, endMs - days * 86_400_000),
  );
  expect(found).toMatchObject([
    [],
    [{ severity: "warning", role: "services" }],
    [{ severity: "error" }],
  ]);
});

it("names the domains, and stands at each service with only that service's domains", () => {
  const dayMs = 86_400_000;
  // A certificate is its day of expiry and its names.
  const authority = {
    expiryOf: (pem: string) => parseInt(pem) * dayMs,
    namesOf: (pem: string) => pem.split(" ").slice(1),
  };
  const secrets = ["5 *.shop.test", "1 old.test", "90 new.shop.test"].map((value, index) => ({
    name: `certificate-${index}.pem`,
    value,
    digest: "",
  }));
  const front = serviceSpec("front", {
    env: balancerEnv(),
    servesDomains: { https: true },
    provision: { secrets },
  });
  const services = [
    serviceSpec("web", { domains: ["a.shop.test", "b.shop.test", "elsewhere.test"] }),
    serviceSpec("blog", { domains: ["old.test"] }),
    serviceSpec("renewed", { domains: ["new.shop.test"] }),
  ];
  const told = (balancer: typeof front) =>
    broughtProblems([balancer, ...services], authority, 2 * dayMs).map(
      ({ name, severity, message }) => `${name} ${severity}: ${message}`,
    );
  expect(told(front)).toEqual([
    "front error: the certificate for old.test has expired at 1970-01-02T00:00:00Z; the certificate for *.shop.test expires at 1970-01-06T00:00:00Z: put a new one into its 'https.certificates', and deploy",
    "web warning: the certificate for a.shop.test, b.shop.test expires at 1970-01-06T00:00:00Z: put a new one into the load balancer's 'https.certificates', and deploy",
    expect.stringMatching(/^blog error: the certificate for old.test has expired/),
  ]);
  const { servesDomains: _, ...forRules } = front;
  expect(told(forRules)).toEqual([expect.stringMatching(/^front /)]);
});
