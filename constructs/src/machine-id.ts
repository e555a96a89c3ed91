import { type Construct, Lazy, TerraformResource, TerraformStack } from "./engine";
import { isLate } from "./late";

/** `aws_instance.web` or `aws_instance.web[0]`, before one of its attributes. */
const reference = /(?<![\w.])([a-z]\w*\.[\w-]+)(\[[^\]]+\])?(?=\.)/g;
/** As `aws_instance`, `hcloud_server`, `digitalocean_droplet` or `azurerm_linux_virtual_machine`. */
const ofServer = /_(instance(_v2)?|server|droplet|virtual_machine)\./;

type Resolve = (value: unknown) => unknown;

/**
 * The ids of the resources from which a host takes its addresses, and of their server. A plan knows an id
 * unless it replaces that resource, so the provider notices a new server also if its address stays. Terraform
 * gets nothing if an address has another origin, such as a module: the provider then judges by the address.
 */
export function machineIdOf(scope: Construct, addresses: readonly string[]): string | undefined {
  const late = addresses.filter(isLate);
  if (late.length === 0) return undefined;
  return Lazy.stringValue({
    produce(context) {
      const resolve: Resolve = (value) => context.resolve(value);
      const known = withIds(scope);
      const origins = late.map((address) => namedIn(String(resolve(address)), known));
      if (origins.some((some) => some.length === 0)) return undefined;
      const named = origins.flat();
      const isServerNamed = named.some((one) => ofServer.test(one));
      const all = new Set([
        ...named,
        ...(isServerNamed ? [] : serverBehind(named, known, resolve)),
      ]);
      return [...all].map((one) => `\${${one}.id}`).join();
    },
  });
}

type Resources = ReadonlyMap<string, TerraformResource>;

function namedIn(text: string, known: Resources): string[] {
  return [...text.matchAll(reference)]
    .filter(([, resource = ""]) => known.has(resource))
    .map(([instance]) => instance);
}

/**
 * A floating address names its server, or the server names the address, or a third resource names both. A
 * resource that several servers share, such as a subnet, leads to none.
 */
function serverBehind(named: readonly string[], known: Resources, resolve: Resolve): string[] {
  const tied = [...known]
    // Covey's own resources name the addresses of all nodes.
    .filter(([address]) => !address.startsWith("covey_"))
    .map(([address, one]) => {
      const own = one.count === undefined && one.forEach === undefined ? [address] : [];
      return [...own, ...namedIn(JSON.stringify(resolve(one.toTerraform())), known)];
    })
    .filter((group) => group.some((one) => named.includes(one)));
  const servers = new Set(tied.flat().filter((one) => ofServer.test(one) && !/\[\D/.test(one)));
  return servers.size === 1 ? [...servers] : [];
}

function withIds(scope: Construct): Resources {
  const resources = TerraformStack.of(scope)
    .node.findAll()
    .filter((one): one is TerraformResource => one instanceof TerraformResource && "id" in one);
  return new Map(
    resources.map((one) => [`${one.terraformResourceType}.${one.friendlyUniqueId}`, one]),
  );
}
