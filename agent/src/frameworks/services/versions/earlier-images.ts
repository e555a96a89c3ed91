import type { ServiceSpec } from "../../../model/service";
import { ControlError } from "../../../ports/control";
import type { ImageUse } from "../../../ports/images";
import type { RecordReader } from "../../kit/record-reader";

export function useOf({ name, image }: Pick<ServiceSpec, "name" | "image">): ImageUse {
  return { image, user: `service '${name}'` };
}

/** The images of all these records. Throws ControlError if one cannot be read: its image must stay. */
export async function earlierImages(
  ...readers: Pick<RecordReader<{ readonly spec: ServiceSpec }>, "read">[]
): Promise<ImageUse[]> {
  const folders = await Promise.all(readers.map((reader) => reader.read()));
  if (folders.some(({ unread }) => unread.size > 0))
    throw new ControlError("conflict", "an earlier version cannot be read: see 'covey problems'");
  return folders.flatMap(({ found }) => [...found.values()].map(({ spec }) => useOf(spec)));
}
