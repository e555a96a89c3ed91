import vm from "node:vm";
import { TestEnvironment } from "jest-environment-node";

const { compileFunction, createContext } = vm;
const compiled = new Map<string, { readonly text: string; readonly script: vm.Script }>();

/**
 * Compiles a module once in each worker. jest compiles it again for each test file, although one
 * script can run in any context, and keeps the bytecode of all functions that have run.
 */
function compileOnce(...given: Parameters<typeof compileFunction>): unknown {
  const [code, parameters = [], { filename, parsingContext } = {}] = given;
  if (filename === undefined || parsingContext === undefined) return compileFunction(...given);
  const text = `(function (${parameters.join(", ")}) {\n${code}\n})`;
  let known = compiled.get(filename);
  if (known?.text !== text) {
    known = { text, script: new vm.Script(text, { filename, lineOffset: -1 }) };
    compiled.set(filename, known);
  }
  return known.script.runInContext(parsingContext);
}

// jest has no setting for this or for the kind of context, but it looks both functions up late.
Object.assign(vm, { compileFunction: compileOnce });

/**
 * jest's environment for Node.js, with an ordinary global object. In jest's own, each use of `Math`,
 * `Infinity` or another global goes through C++ and a proxy, which doubles the time of a simulation.
 */
export default class FastEnvironment extends TestEnvironment {
  constructor(...given: ConstructorParameters<typeof TestEnvironment>) {
    Object.assign(vm, { createContext: () => createContext(vm.constants.DONT_CONTEXTIFY) });
    super(...given);
    Object.assign(vm, { createContext });
  }
}
