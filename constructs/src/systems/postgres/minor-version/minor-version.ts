import { join, relative } from "node:path";
import { checked, Health, Image, isLate } from "../../../kit";
import { mendedPostgres } from "../../default-images";

/** Each member says which PostgreSQL it runs, and warns if that lacks security fixes. */
export const versionCheck = Health.command(
  ["sh", "/program/version.sh", ...mendedPostgres.versions],
  // On a busy node, a check may have to wait for long.
  { intervalMs: 30_000, timeoutMs: 60_000, minFailures: 2 },
);

/**
 * The image `base` with the newest minor versions of its package sources.
 * @param name PostgreSQL's
 * @throws Error if `least` is no version, or the user builds `base`
 */
export function upgradedImage(name: string, least: string, base: string | Image): Image {
  const title = `PostgreSQL '${name}'`;
  if (base instanceof Image)
    throw new Error(
      `${title}: minorVersion cannot build on the image '${base.name}', which the deploy builds itself; remove minorVersion, upgrade the packages in that Dockerfile, and change the image's revision for each new version`,
    );
  // With a relative path, the plan is the same in every clone of the project.
  return Image.build(relative(".", join(__dirname, "program/postgres")), {
    // A late name is that of a scope, which puts it before the folder's.
    ...(!isLate(name) && { name: `${name}-postgres` }),
    args: { BASE: base, MINOR_VERSION: checkedMinor(name, least) },
  });
}

/** @throws Error if it is no version */
export function checkedMinor(name: string, least: string): string {
  const rule = `must be a major and a minor version as text, such as "${mendedPostgres.versions[0]}"`;
  return checked(
    least,
    // As a number, 15.20 would be 15.2.
    (known: unknown) => typeof known === "string" && /^\d+\.\d+$/.test(known),
    () => new Error(`PostgreSQL '${name}': minorVersion is ${JSON.stringify(least)}, ${rule}`),
  );
}
