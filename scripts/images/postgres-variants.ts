/** Images on top of the stand-in for Spilo. */
import { ensurePostgresImage } from "./postgres-image";
import { condaPrefix, ensureSystemImage } from "./system-image";

type Say = (line: string) => void;

const describedIn = [__filename, require.resolve("./postgres-image")];

/** With pgvector for PostgreSQL 18, which Spilo has too. */
export async function ensurePgvectorImage(say: Say): Promise<string> {
  const instructions = [
    `FROM ${await ensurePostgresImage(say)}`,
    `COPY --from=0 ${condaPrefix}/lib/vector.so ${condaPrefix}/lib/`,
    `COPY --from=0 ${condaPrefix}/share/extension/ ${condaPrefix}/share/extension/`,
  ];
  const condaPackages = ["pgvector", "libpq=18"];
  const image = { name: "covey-pgvector:1", describedIn, users: [], condaPackages, instructions };
  return ensureSystemImage(image, say);
}
