import ts from "typescript";

const whole: ts.TypeFormatFlags =
  ts.TypeFormatFlags.NoTruncation | ts.TypeFormatFlags.UseAliasDefinedOutsideCurrentScope;

/**
 * The type of each export of one of the program's files, and of each public member. The keys are `Name`,
 * `new Name`, `Name.static`, `Name#member` and `Name#optional?`.
 */
export function exportedTypes(program: ts.Program, file: string): Record<string, string> {
  const checker = program.getTypeChecker();
  const source = program.getSourceFile(file);
  const module = source && checker.getSymbolAtLocation(source);
  if (!module) throw new Error(`${file} is missing or exports nothing`);
  return Object.fromEntries(
    checker.getExportsOfModule(module).flatMap((one) => entriesOf(checker, one)),
  );
}

function entriesOf(checker: ts.TypeChecker, exported: ts.Symbol): (readonly [string, string])[] {
  const { name } = exported;
  const symbol =
    exported.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(exported) : exported;
  const text = (type: ts.Type, more = ts.TypeFormatFlags.None): string =>
    checker.typeToString(type, undefined, whole | more);
  const members = (type: ts.Type, mark: string) =>
    type
      .getProperties()
      .filter(isOwnAndPublic)
      .map((member) => {
        const optional = member.flags & ts.SymbolFlags.Optional ? "?" : "";
        return [
          `${name}${mark}${member.name}${optional}`,
          text(checker.getTypeOfSymbol(member)),
        ] as const;
      });
  const [value, declared] = [
    checker.getTypeOfSymbol(symbol),
    checker.getDeclaredTypeOfSymbol(symbol),
  ];
  if (symbol.flags & ts.SymbolFlags.Class) {
    const constructors = value
      .getConstructSignatures()
      .filter(isCallable)
      .map((one) => checker.signatureToString(one, undefined, whole));
    return [
      [name, "class"],
      [`new ${name}`, constructors.join("; ")],
      ...members(value, "."),
      ...members(declared, "#"),
    ];
  }
  if (symbol.flags & ts.SymbolFlags.Value) return [[name, text(value)]];
  const fields = declared.isUnion() ? [] : members(declared, "#");
  return [
    [name, fields.length > 0 ? "object" : text(declared, ts.TypeFormatFlags.InTypeAlias)],
    ...fields,
  ];
}

/** A program cannot call a protected or private constructor by `new`. */
function isCallable({ declaration }: ts.Signature): boolean {
  const flags = declaration ? ts.getCombinedModifierFlags(declaration) : ts.ModifierFlags.None;
  return (flags & ts.ModifierFlags.NonPublicAccessibilityModifier) === 0;
}

/** Members that come from the engine or from JavaScript are not Covey's promise. */
function isOwnAndPublic({ name, declarations: [first] = [] }: ts.Symbol): boolean {
  if (!first || name.startsWith("#") || first.getSourceFile().fileName.includes("/node_modules/"))
    return false;
  return (ts.getCombinedModifierFlags(first) & ts.ModifierFlags.Private) === 0;
}
