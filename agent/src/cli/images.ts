import { type ImageView, shortName, sizeText } from "../contract/index";
import { formatRelative } from "../contract/text/durations";
import type { Question } from "./question";
import { cell, table } from "./table";

export const imagesQuestion: Question<ImageView[]> = {
  ask: (client, call) => client.images(call),
  show: (images) => showImages(images, Date.now()),
};

export function showImages(images: readonly ImageView[], nowMs: number): string {
  if (images.length === 0) return "no images: Image.build in the program makes one\n";
  return table(
    ["IMAGE", "STORED", "SIZE", "PLATFORMS", "COPIES", "USERS"],
    images.map((image) => [
      shortName(image.reference),
      formatRelative(image.atMs, nowMs),
      sizeText(image.bytes),
      image.platforms.join(","),
      image.isLost ? "lost" : cell(image.copies?.join(",")),
      cell(usersOf(image)),
    ]),
  );
}

function usersOf({ source, users, earlierUsers }: ImageView): string {
  const all = [...users, ...earlierUsers.map((user) => `a rollback of ${user}`)];
  return all.length === 0 && source !== undefined ? "the program" : all.join(", ");
}
