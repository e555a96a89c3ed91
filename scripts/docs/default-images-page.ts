import type { DefaultImage } from "../../constructs/src/systems/default-images";
import { table } from "./markdown-table";

/** The text of docs/reference/default-images.md. */
export function defaultImagesPage(rows: readonly DefaultImage[]): string {
  const current = rows.map((row) => [row.usedBy, ...published(row)]);
  const former = rows.flatMap((row) =>
    (row.former ?? []).map((one) => [row.usedBy, ...published(one), one.upgrade]),
  );
  return [
    "<!-- Generated from constructs/src/systems/default-images.ts by `npm run generate`. -->",
    "# Default images",
    "Covey runs these images unless your program sets `image`. Read [what was tested](../start/platforms.md#data-systems) before you rely on them.",
    table(["used by", "image", "processors"], current),
    "## Former defaults",
    "A system with data [keeps its image](../operations/upgrade.md#default-images) until you set `image`, unless its row says otherwise.",
    table(["used by", "image", "processors", "when you upgrade"], former),
  ].join("\n\n");
}

function published({ image, platforms }: Pick<DefaultImage, "image" | "platforms">): string[] {
  return [`\`${image}\``, platforms.map((one) => one.replace("linux/", "")).join(", ")];
}
