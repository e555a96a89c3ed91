import { type Construct, Lazy, TerraformResource, TerraformStack } from "./engine";
import { isLate } from "./late";

/** `aws_instance.web` or `aws_instance.web[0]`, before one of its attributes. */
const reference = /(?<![\w.])([a-z]\w*\.[\w-]+)(\[[^\]]+\])?(?=\.)/g;

/**
 * The ids of the resources from which a host takes its addresses. A plan knows an id unless it replaces
 * that resource, so the provider notices a new server also if its address stays. Terraform gets nothing
 * if an address has another origin, such as a module: the provider then judges by the address.
 */
export function machineIdOf(scope: Construct, addresses: readonly string[]): string | undefined {
  const late = addresses.filter(isLate);
  if (late.length === 0) return undefined;
  return Lazy.stringValue({
    produce(context) {
      const known = withIds(scope);
      const ids = late.map((address) =>
        [...String(context.resolve(address)).matchAll(reference)]
          .filter(([, resource = ""]) => known.has(resource))
          .map(([instance]) => `\${${instance}.id}`),
      );
      return ids.some((some) => some.length === 0) ? undefined : [...new Set(ids.flat())].join();
    },
  });
}

function withIds(scope: Construct): Set<string> {
  const resources = TerraformStack.of(scope)
    .node.findAll()
    .filter((one): one is TerraformResource => one instanceof TerraformResource && "id" in one);
  return new Set(resources.map((one) => `${one.terraformResourceType}.${one.friendlyUniqueId}`));
}
