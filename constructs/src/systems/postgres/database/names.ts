import { checked, isLate } from "../../../kit";

const pattern = /^[A-Za-z]([\w-]*[A-Za-z0-9])?$/;
const taken = /^(postgres|template[01]|public|none|pg_.*|replicator|rewinder)$/;
const labelMost = 63;

/**
 * The name of the service that keeps a database.
 * @param title PostgreSQL's, in messages
 * @throws Error if the database cannot have this name
 */
export function keeperName(title: string, postgres: string, database: string): string {
  const prefix = `${postgres}-database-`;
  const why = whyNot(database, isLate(postgres) ? labelMost : labelMost - prefix.length);
  if (why !== undefined) throw new Error(`${title}: the database's name '${database}' ${why}`);
  // Two hyphens in a row would name a member in DNS.
  return prefix + database.toLowerCase().replaceAll(/[_-]+/g, "-");
}

function whyNot(name: string, most: number): string | undefined {
  if (isLate(name)) return "is known only at the deploy, but must be written out";
  if (!pattern.test(name))
    return "must have only A-Z, a-z, 0-9, '_' and '-', begin with a letter, and end with a letter or digit; it needs no quotes";
  if (name === "postgres")
    return "belongs to the superuser; choose another name, and copy the tables as docs/systems/postgres.md shows";
  if (taken.test(name)) return "belongs to PostgreSQL or Patroni; choose another name";
  if (name.length > most)
    return `has ${name.length} characters, but beside this PostgreSQL's name ${most} is the most`;
  return undefined;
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
