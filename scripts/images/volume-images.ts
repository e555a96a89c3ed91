import { ensureDebianImage } from "./debian-image";

type Say = (line: string) => void;
const common = { describedIn: [__filename], changes: ['CMD ["sh"]'] };

/** Replaces Spilo, with the parts of its layout that `addPostgres` uses. */
export function ensurePostgresImage(say: Say): Promise<string> {
  const packages = ["postgresql", "python3-consul", "patroni"];
  return ensureDebianImage({ ...common, name: "covey-postgres:1", packages }, say);
}
