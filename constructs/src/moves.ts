/**
 * Terraform knows a resource by its construct's path, and Covey by its name. `moved` blocks tell
 * Terraform that the same name at a new path is the same thing.
 */
import { Construct, TerraformElement, TerraformResource, TerraformStack } from "./engine";
import { isLate } from "./late";
import { storedResources } from "./local-state";

/** The construct of a cluster, whose children are its resources. */
interface Home {
  readonly name: string;
  readonly movedFrom: string | undefined;
}

interface Move {
  readonly from: string;
  readonly resource: TerraformResource;
}

const movedId = "moved";
const homes = new WeakMap<object, Home>();

/** The one resource of these types has no attribute `name`. */
const fixedNames: Readonly<Record<string, string>> = {
  covey_notify: "notify",
  covey_backup: "backup",
  covey_survival: "survival",
  covey_fence: "fence",
};

/** @throws Error if `movedFrom` is no path */
export function followMoves(cluster: Construct, home: Home): void {
  const { movedFrom } = home;
  if (movedFrom !== undefined && (isLate(movedFrom) || movedFrom.split("/").includes("")))
    throw new Error(
      `cluster '${home.name}': movedFrom is '${movedFrom}', must be the ids from the stack down to the cluster, such as "shop" or "site/shop"`,
    );
  homes.set(cluster, home);
}

/** Call it when the stack has all its resources. Moves that the program declares itself stay. */
export function declareMoves(stack: TerraformStack): void {
  const resources = stack.node
    .findAll()
    .filter((one) => TerraformResource.isTerraformResource(one));
  const own = resources.filter(
    (one) =>
      one.terraformResourceType.startsWith("covey_") &&
      TerraformStack.of(one) === stack &&
      !one.hasResourceMove(),
  );
  // Terraform refuses a move from an address that is still declared, and two moves from one address.
  const taken = new Set(resources.flatMap((one) => [addressOf(one), ...declaredSources(one)]));
  for (const { from, resource } of [...foundInState(stack, own), ...own.flatMap(stated)]) {
    if (taken.has(from) || resource.node.tryFindChild(movedId)) continue;
    taken.add(from);
    new MovedBlock(resource, { from, to: addressOf(resource) });
  }
}

/** The engine's `moveFromId` would fail on a machine whose Terraform is called `tofu`. */
class MovedBlock extends TerraformElement {
  constructor(
    resource: TerraformResource,
    private readonly move: { readonly from: string; readonly to: string },
  ) {
    super(resource, movedId);
  }

  override toTerraform(): object {
    return { moved: [this.move] };
  }

  override toHclTerraform(): object {
    const reference = (value: string) => ({ value, type: "simple", storageClassType: "reference" });
    return { moved: [{ from: reference(this.move.from), to: reference(this.move.to) }] };
  }
}

function addressOf(resource: TerraformResource, id = resource.friendlyUniqueId): string {
  return `${resource.terraformResourceType}.${id}`;
}

function declaredSources(resource: TerraformResource): string[] {
  const move = resource.hasResourceMove();
  return move && "from" in move ? [move.from] : [];
}

function homeOf(resource: TerraformResource): (Home & { readonly depth: number }) | undefined {
  const { scopes } = resource.node;
  const depth = scopes.findLastIndex((one) => homes.has(one));
  const home = homes.get(scopes[depth] ?? resource);
  return home && { ...home, depth };
}

/** The address that the resource had when its cluster was at `movedFrom`. */
function stated(resource: TerraformResource): Move[] {
  const home = homeOf(resource);
  if (home?.movedFrom === undefined) return [];
  const below = resource.node.scopes.slice(home.depth + 1).map(({ node }) => node.id);
  // A tree outside the app, so that the stack's own rule names the address.
  const former = [...home.movedFrom.split("/"), ...below].reduce<Construct | undefined>(
    (scope, id) => new Construct(scope as Construct, id),
    undefined,
  ) as Construct;
  const from = addressOf(resource, TerraformStack.of(resource).getLogicalId(former.node));
  return [{ from, resource }];
}

function foundInState(stack: TerraformStack, resources: readonly TerraformResource[]): Move[] {
  const stored = storedResources(stack);
  const addresses = new Set(stored.map(({ address }) => address));
  const keys = resources.map(keyOf);
  return resources.flatMap((resource, index) => {
    if (stored.length === 0 || addresses.has(addressOf(resource))) return [];
    const key = keys[index];
    const [found, other] = stored.filter(
      ({ address, id }) => `${address.split(".", 1).join()} ${id}` === key,
    );
    // Two clusters of one name cannot be told apart here.
    const isClear = !other && keys.filter((one) => one === key).length === 1;
    return found && isClear ? { from: found.address, resource } : [];
  });
}

/** The resource's type and `id`. A name that is known only later matches no stored one. */
function keyOf(resource: TerraformResource): string | undefined {
  const type = resource.terraformResourceType;
  const name = fixedNames[type] ?? (resource as { readonly nameInput?: string }).nameInput;
  const cluster = homeOf(resource)?.name;
  if (name === undefined || cluster === undefined) return undefined;
  return `${type} ${type === "covey_cluster" ? name : `${cluster}/${name}`}`;
}
