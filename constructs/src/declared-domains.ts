import { TerraformStack, Token } from "./engine";
import type { TerraformProvider } from "./engine";
import { Service as ServiceResource } from "./generated/service";
import { isLate } from "./late";

/**
 * Tells the provider which service has each domain. Terraform may remove a renamed service long before
 * it shows the provider the new one, and the old one must serve until then.
 */
export function declareDomains(stack: TerraformStack, provider: TerraformProvider): void {
  const services = stack.node
    .findAll()
    .filter((one) => one instanceof ServiceResource)
    .filter((one) => TerraformStack.of(one) === stack);
  const entries = services.flatMap(({ domainsInput = [], pathInput = "", nameInput }) =>
    isLate(domainsInput)
      ? []
      : domainsInput.map((domain) => [domain + pathInput.replace(/\/+$/, ""), nameInput] as const),
  );
  // The provider cannot wait for a value that one of its own resources gives.
  const known = entries.filter((entry) => !Token.isUnresolved(entry.join()));
  if (known.length > 0) provider.addOverride("domains", Object.fromEntries(known));
}
