/** For expectations, so that a further built-in framework changes no test. */
import { builtInFrameworks } from "../../src/frameworks/built-in";

export const builtInNames = builtInFrameworks.map(({ name }) => name);
export const builtInIds = builtInNames.map((id) => ({ id }));
export const builtInRoles = [...builtInNames].sort().map((name) => ({ name }));
export const anyBuiltIn = builtInNames.map(() => ({}));
