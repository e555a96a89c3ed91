/** The members' image: Covey's own recipe, or one of the user's. */
import { join } from "node:path";
import type { Image, ServiceProps } from "../../../kit";
import { defaultImages, mendedPostgres } from "../../default-images";
import { recipeImage } from "../../recipe-image";
import { checkedMinor, upgradedImage } from "../minor-version/minor-version";
import { inlined } from "../python";

export interface ImageProps {
  /**
   * Patroni with Consul's client, and PostgreSQL 14 or later in Debian's layout.
   * @default Covey's own, which a node builds
   */
  readonly image?: string | Image;
  /**
   * Such as `"18.7"`. The deploy builds the image with the newest minor versions of its apt sources,
   * and fails unless it gets at least this one.
   * @default the newest for Covey's own image, and its own for `image`
   */
  readonly minorVersion?: string;
  /**
   * Existing data moves to Covey's own image even if a database's collation may differ there. Writes
   * pause while the indexes of that database are rebuilt.
   * @default false
   */
  readonly reindex?: boolean;
}

/** The user's image, with the packages that `minorVersion` asks for. */
export function ownImageOf(
  name: string,
  { image, minorVersion }: ImageProps,
): Pick<ImageProps, "image"> {
  if (image === undefined) return {};
  return { image: minorVersion === undefined ? image : upgradedImage(name, minorVersion, image) };
}

export function defaultImageOf(
  name: string,
  { minorVersion, reindex = false }: ImageProps,
): Pick<ServiceProps, "image" | "formerImages" | "mayChangeImage"> {
  const { image: base, ...former } = defaultImages.postgres;
  const { versions } = mendedPostgres;
  const majors = versions.map((one) => Number.parseInt(one)).join(" ");
  return {
    image: recipeImage(name, join(__dirname, "program/postgres"), {
      BASE: base,
      VERSIONS: versions.join(" "),
      ...(minorVersion !== undefined && { MINOR_VERSION: checkedMinor(name, minorVersion) }),
    }),
    ...former,
    mayChangeImage: [
      "python3",
      "-c",
      inlined(join(__dirname, "program/may_move.py")),
      majors,
      `${reindex}`,
    ],
  };
}
