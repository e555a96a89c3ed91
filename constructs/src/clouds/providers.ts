import { type Construct, TerraformProvider, TerraformStack } from "../engine";

/** Resources of AWS have the attribute `region` since version 6. */
const providers = {
  aws: { source: "hashicorp/aws", version: "~> 6.46" },
  hcloud: { source: "hetznercloud/hcloud", version: "~> 1.72" },
  tls: { source: "hashicorp/tls", version: "~> 4.3" },
};
type Name = keyof typeof providers;
type Config = Readonly<Record<string, string>>;

interface Needs {
  readonly providers: Map<Name, Config>;
  /** One value for each server, which is known when the server exists. */
  readonly servers: string[];
}

const needs = new WeakMap<TerraformStack, Needs>();

function needsOf(scope: Construct): Needs {
  const stack = TerraformStack.of(scope);
  const found = needs.get(stack) ?? { providers: new Map<Name, Config>(), servers: [] };
  needs.set(stack, found);
  return found;
}

/** The stack gets this provider, unless the program declares it itself. */
export function requireProvider(scope: Construct, name: Name, config: Config = {}): void {
  needsOf(scope).providers.set(name, config);
}

/** Covey's provider changes nothing before this value is known. */
export function awaitServer(scope: Construct, value: string): void {
  needsOf(scope).servers.push(value);
}

/** Call it when the stack has all its constructs. */
export function declareCloudProviders(stack: TerraformStack, covey: TerraformProvider): void {
  const { providers: required, servers } = needsOf(stack);
  // Terraform destroys a resource without waiting for any new one, except for those that its
  // provider refers to. So a node leaves only when its successor's server exists.
  if (servers.length > 0) covey.addOverride("after", servers);
  const declared = stack.node
    .findAll()
    .filter((one) => TerraformProvider.isTerraformProvider(one))
    .filter((one) => TerraformStack.of(one) === stack);
  for (const [name, config] of required) {
    const own = declared.filter((one) => one.terraformResourceType === name);
    if (own.some(({ alias }) => alias === undefined)) continue;
    // A stack has one version of a provider, and the program's comes first.
    const version = own[0]?.terraformGeneratorMetadata ?? {
      providerName: name,
      providerVersionConstraint: providers[name].version,
    };
    const provider = new CloudProvider(stack, `covey_${name}`, {
      terraformResourceType: name,
      terraformProviderSource: own[0]?.terraformProviderSource ?? providers[name].source,
      terraformGeneratorMetadata: version,
    });
    for (const [attribute, value] of Object.entries(config)) provider.addOverride(attribute, value);
  }
}

class CloudProvider extends TerraformProvider {}
