/** The labels by which the service of a shared storage describes that storage. */
export const storageLabels = {
  /** The service whose checks report the storage's health. */
  health: "storage.health",
  /** The services without which the storage has no data, separated by blanks. */
  needs: "storage.needs",
  /** The former name of this service. Copies on that storage follow it. */
  renamedFrom: "storage.renamed-from",
} as const;

/** The storage's own service, and those that its labels say it needs. */
export function servicesOfStorage(
  storage: string,
  labels: Readonly<Record<string, string>> | null | undefined,
): string[] {
  return [storage, ...(labels?.[storageLabels.needs]?.split(" ") ?? [])];
}
