import { Aspects, TerraformProvider, TerraformStack } from "./engine";
import type { IConstruct } from "./engine";
import { bringProvider } from "./bring-provider";
import { declareCloudProviders } from "./clouds/providers";
import { declareDomains } from "./declared-domains";
import { CoveyProvider } from "./generated/provider";
import { declareMoves } from "./moves";
import { keepRenamedImages } from "./renamed-images";

const prepared = new WeakSet<TerraformStack>();

/**
 * Declares Covey's provider when the stack of `scope` is synthesised, unless the program declares
 * one itself, and puts the provider where Terraform finds it. It also declares the moves of
 * resources whose constructs have a new path.
 * @throws Error if the stack belongs to another engine than Covey's constructs
 */
export function declareProvider(scope: IConstruct): void {
  const stack = TerraformStack.of(scope);
  if (prepared.has(stack)) return;
  checkEngine(stack);
  prepared.add(stack);
  Aspects.of(stack).add({
    visit: (node) => {
      if (node !== stack) return;
      const provider = declaredIn(stack) ?? new CoveyProvider(stack, "covey");
      declareDomains(stack, provider);
      declareCloudProviders(stack, provider);
      declareMoves(stack);
      keepRenamedImages(stack);
    },
  });
  bringProvider(stack);
}

/**
 * The provider that the program declares, by any class: users may generate one from the schema.
 * A provider with an alias does not count, because resources use it only by name.
 */
function declaredIn(stack: TerraformStack): TerraformProvider | undefined {
  return stack.node
    .findAll()
    .filter((one) => TerraformProvider.isTerraformProvider(one))
    .find(
      (one) =>
        one.terraformResourceType === CoveyProvider.tfResourceType &&
        one.alias === undefined &&
        // Nested stacks have their own providers.
        TerraformStack.of(one) === stack,
    );
}

/** Classes of both engines carry their full name, such as "cdktf.TerraformStack". */
const classInformation = Symbol.for("jsii.rtti");

function engineOf(constructor: object): string | undefined {
  const { fqn } =
    (constructor as Record<symbol, { fqn?: string } | undefined>)[classInformation] ?? {};
  return fqn?.split(".")[0];
}

function checkEngine(stack: TerraformStack): void {
  const [ours, theirs] = [engineOf(TerraformStack), engineOf(stack.constructor)];
  if (ours === undefined || theirs === undefined || ours === theirs) return;
  throw new Error(
    `stack '${stack.node.path}' uses ${theirs}, but Covey's constructs use ${ours}, because both are installed: uninstall ${ours}, or import ${theirs} before covey`,
  );
}
