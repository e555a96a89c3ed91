import { checked } from "../../../kit";

const taken = /^(postgres|template[01]|public|none|pg_.*|replicator|rewinder)$/;

export function whyReserved(name: string): string | undefined {
  if (name === "postgres")
    return "belongs to the superuser; choose another name, and copy the tables as docs/reference/postgres.md shows";
  return taken.test(name) ? "belongs to PostgreSQL or Patroni; choose another name" : undefined;
}

/** @throws Error if no extension can have this name */
export function checkedExtension(title: string, name: string): string {
  const rule =
    "must have only letters, digits, '_' and '-'; give each its own entry, without quotes";
  return checked(
    name,
    (known) => /^[\w-]+$/.test(known),
    () => new Error(`${title}: the extension's name '${name}' ${rule}`),
  );
}

/** @throws Error if no locale can have this name */
export function checkedLocale(title: string, locale: string): string {
  const rule = `must be the name of a locale, such as "C" or "en_US.UTF-8"`;
  return checked(
    locale,
    (known) => /^[A-Za-z][\w.@-]*$/.test(known),
    () => new Error(`${title}: locale is '${locale}', ${rule}`),
  );
}
