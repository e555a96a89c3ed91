import { systemClock } from "../../adapters/system/clock";
import type { LoadConsole } from "../../api/http/console-routes";
import type { NodePart, PartContext } from "../part";

/** Loaded at the first request, with the files of its page. */
export function consolePart({ disk }: PartContext): NodePart {
  const load: LoadConsole = async (world) => {
    const { createConsole } = await import("../../api/console/console.js");
    const { builtFiles } = await import("../../api/console/built-files.js");
    return createConsole(world, { clock: systemClock, disk, files: builtFiles });
  };
  return { api: { console: load } };
}
