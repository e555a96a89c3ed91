/**
 * `command.js`, which the package's `covey` runs. It starts the parts of `covey.js` from V8's compiled
 * code of earlier runs, and Node.js does not read that whole file. Nodes keep no such cache.
 */
import { join } from "node:path";
import { runCompiled } from "./lib/files/index";
import { type Parts, start as startParts } from "./start";

export function start(parts: Parts): void {
  startParts(parts, join(__dirname, "covey.js"), runCompiled);
}
