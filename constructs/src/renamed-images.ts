/**
 * Keeps a renamed system on its image. A provider can plan only the configured value for a new
 * resource, so the former one comes from the local state. With another state the plan refuses.
 */
import type { TerraformStack } from "./engine";
import { Service as ServiceResource } from "./generated/service";
import { storedResources } from "./local-state";

const isPartOf = (system: string, service: string): boolean =>
  service === system || service.startsWith(`${system}-`);

/** Call it when the stack has all its resources. */
export function keepRenamedImages(stack: TerraformStack): void {
  const services = stack.node.findAll().filter((one) => one instanceof ServiceResource);
  for (const { systemAttributeInput: system, node } of services) {
    const { name, renamedFrom } =
      (system as { name?: string; renamedFrom?: string } | undefined) ?? {};
    if (name === undefined || renamedFrom === undefined) continue;
    const cluster = node.scope?.node.scope as { readonly name?: string } | undefined;
    const parts = services.filter(
      (one) => one.node.scope?.node.scope === cluster && isPartOf(name, one.nameInput ?? ""),
    );
    keepImages(stack, parts, `${cluster?.name ?? ""}/`, { name, renamedFrom });
  }
}

function keepImages(
  stack: TerraformStack,
  parts: readonly ServiceResource[],
  prefix: string,
  { name, renamedFrom }: { readonly name: string; readonly renamedFrom: string },
): void {
  const stored = storedResources(stack).filter(({ address }) =>
    address.startsWith("covey_service."),
  );
  const find = (service: string) => stored.find(({ id }) => id === prefix + service);
  const pasts = parts.map(({ nameInput = "" }) => ({
    own: find(nameInput),
    former: find(renamedFrom + nameInput.slice(name.length)),
  }));
  // An interrupted deploy may have destroyed a part before it has created the successor.
  const others = pasts.flatMap(({ own, former }) => own ?? former ?? []);
  for (const [index, part] of parts.entries()) {
    const { own, former } = pasts[index] ?? {};
    if (own && !own.isTainted) continue;
    const past = own ?? former;
    const kept = (past ? [past] : others).find(({ image = "" }) =>
      part.formerImagesInput?.includes(image),
    );
    if (kept?.image !== undefined) part.image = kept.image;
  }
}
