import type { CliExtension } from "../cli/extension";
import { composeImporter, registerImport } from "./import/import";
import { registerMesosDoor } from "./mesos-door/command";

/** The commands for users of other schedulers. */
export const compatCommands: CliExtension = {
  register: (add, world) => {
    const door = "accept clients of Mesos, Marathon and Chronos in plain HTTP, on this machine";
    registerMesosDoor(add("mesos-door", door), world);
    const imports = "make a program for a cluster from the files of another scheduler";
    registerImport(add("import", imports), world);
  },
  composeImporter,
};
