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
    broughtProblems(spec, acmeAuthority, endMs - days * 86_400_000),
  );
  expect(found).toMatchObject([[], [{ severity: "warning" }], [{ severity: "error" }]]);
});
