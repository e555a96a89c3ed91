/** For expectations, so that a further built-in framework changes no test. */
import { builtInFrameworks } from "../../src/frameworks/built-in";

/** The names of the built-in frameworks that appear in the lists of frameworks and roles. */
export const builtInNames = builtInFrameworks
  .map(({ name }) => name)
  .filter(
    (name) =>
      ![
        "alerts",
        "certificates",
        "images",
        "backups",
        "maintenance",
        "owners",
        "network",
        "domains",
        "requests",
        "dns",
        "what-if",
        "fence",
      ].includes(name),
  );
export const builtInIds = builtInNames.map((id) => ({ id }));
export const builtInRoles = [...builtInNames].sort().map((name) => ({ name }));
export const anyBuiltIn = builtInNames.map(() => ({}));
