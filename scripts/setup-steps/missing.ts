import { join } from "node:path";
import { coveyDir } from "../paths";

/** Where `scripts/setup --optional` lists what it could not get. A complete setup removes it. */
export const missingFile = join(coveyDir, "missing");
