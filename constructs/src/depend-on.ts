interface Resource {
  dependsOn?: string[] | undefined;
}

/** A service, a job, or another construct with one resource. */
export interface Deployed {
  readonly resource: { readonly terraformResourceType: string; readonly friendlyUniqueId: string };
}

/** Deploys `resource` after `other`, and destroys it before. */
export function dependOn(resource: Resource, other: Deployed): void {
  const { terraformResourceType, friendlyUniqueId } = other.resource;
  const address = `${terraformResourceType}.${friendlyUniqueId}`;
  const before = resource.dependsOn ?? [];
  if (!before.includes(address)) resource.dependsOn = [...before, address];
}
