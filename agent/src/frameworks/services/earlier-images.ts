import type { ServiceSpec } from "../../model/service";
import type { Records } from "../../ports/framework";
import type { ImageUse } from "../../ports/images";

export function useOf({ name, image }: Pick<ServiceSpec, "name" | "image">): ImageUse {
  return { image, user: `service '${name}'` };
}

/** The images of all good versions and histories. Throws if a record cannot be read. */
export async function earlierImages(records: Records): Promise<ImageUse[]> {
  const folders = await Promise.all([records.read("good/"), records.read("history/")]);
  return folders
    .flatMap((folder) => [...folder.values()])
    .map((text) => useOf((JSON.parse(text) as { readonly spec: ServiceSpec }).spec));
}
