import type { DefaultImage } from "../../constructs/src/systems/default-images";
import { table } from "./markdown-table";

/** The text of docs/reference/default-images.md. */
export function defaultImagesPage(rows: readonly DefaultImage[]): string {
  const current = rows.map((row) => [row.usedBy, ...published(row), row.tested]);
  const former = rows.flatMap((row) =>
    (row.former ?? []).map((one) => [row.usedBy, ...published(one), one.upgrade]),
  );
  return [
    "<!-- Generated from constructs/src/systems/default-images.ts by `npm run generate`. -->",
    "# Default images",
    "Covey runs these images unless your program sets `image`. Its tests run stand-ins with the same users and paths, which `npm run images` builds from packages.",
    table(["used by", "image", "processors", "version in the tests"], current),
    "## Former defaults",
    "A system with data [keeps its image](../operations/upgrade.md#default-images) until you set `image`.",
    table(["used by", "image", "processors", "when you upgrade"], former),
  ].join("\n\n");
}

function published({ image, platforms }: Pick<DefaultImage, "image" | "platforms">): string[] {
  return [`\`${image}\``, platforms.map((one) => one.replace("linux/", "")).join(", ")];
}
