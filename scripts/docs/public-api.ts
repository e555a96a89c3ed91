/** Reads what a package exports, with the doc comments, from TypeScript's type checker. */
import ts from "typescript";

export interface Prop {
  readonly name: string;
  readonly type: string;
  readonly text: string;
  readonly optional: boolean;
  readonly default: string;
}

/** A constructor, method or property of a class, or a function. */
export interface Member {
  readonly signature: string;
  readonly text: string;
}

export interface Export {
  readonly name: string;
  /** The absolute path of the file that declares it. */
  readonly file: string;
  readonly text: string;
  /** Exported interfaces that it extends. `props` does not repeat theirs. */
  readonly bases: readonly string[];
  readonly props: readonly Prop[];
  readonly members: readonly Member[];
  /** What a type without props stands for, such as a union. */
  readonly definition?: string;
}

const printer = ts.createPrinter({ removeComments: true });

export class PublicApi {
  readonly #checker: ts.TypeChecker;
  readonly #exported: ReadonlySet<ts.Symbol>;

  /**
   * @param sources the folder with the package's `index.ts`
   * @param keptNames aliases that are not exported, and still appear by their name
   */
  constructor(
    sources: string,
    private readonly keptNames: readonly string[] = [],
  ) {
    const entry = `${sources}/index.ts`;
    // Generated classes and libraries stay unread: they are not documented, and take seconds to parse.
    const files = ts.sys.readDirectory(sources, [".ts"], ["generated", "**/*.test.ts"]);
    const options = { strict: true, noResolve: true, lib: ["lib.es5.d.ts"], types: [] };
    const program = ts.createProgram(files, options);
    this.#checker = program.getTypeChecker();
    const file = program.getSourceFile(entry);
    const module = file && this.#checker.getSymbolAtLocation(file);
    if (!module) throw new Error(`${entry} is missing or exports nothing`);
    const all = this.#checker.getExportsOfModule(module);
    this.#exported = new Set(
      all.map((one) => this.#resolved(one)).filter((one) => one.declarations),
    );
  }

  exports(): Export[] {
    return [...this.#exported].flatMap((symbol) => {
      const declaration = symbol.declarations?.find(isHandWritten);
      if (!declaration) return [];
      const { name } = symbol;
      const file = declaration.getSourceFile().fileName;
      const empty = { bases: [], props: [], members: [] };
      // The checker would give an interface without a comment the comment of its base.
      const text = ts.getJSDocCommentsAndTags(declaration).length > 0 ? this.#text(symbol) : "";
      return [{ name, file, text, ...empty, ...this.#content(symbol, declaration) }];
    });
  }

  #content(symbol: ts.Symbol, declaration: ts.Declaration): Partial<Export> {
    if (ts.isFunctionDeclaration(declaration))
      return { text: "", members: [this.#member(symbol.name, symbol, declaration)] };
    if (ts.isClassDeclaration(declaration)) return { members: this.#members(symbol, declaration) };
    if (ts.isInterfaceDeclaration(declaration)) {
      const bases = (declaration.heritageClauses ?? [])
        .flatMap(({ types }) => types)
        .flatMap(({ expression }) => this.#symbolAt(expression) ?? [])
        .filter((base) => this.#exported.has(base));
      return { bases: bases.map(({ name }) => name), ...this.#fields(symbol, bases) };
    }
    if (!ts.isTypeAliasDeclaration(declaration)) return {};
    // The comment explains a type that computes another one better than its definition does.
    if (ts.isConditionalTypeNode(declaration.type) || ts.isMappedTypeNode(declaration.type))
      return {};
    const fields = ts.isUnionTypeNode(declaration.type) ? undefined : this.#fields(symbol, []);
    return fields?.props.length ? fields : { definition: this.#typeText(declaration.type) };
  }

  #fields(symbol: ts.Symbol, bases: readonly ts.Symbol[]): Pick<Export, "props" | "members"> {
    const inherited = new Set(bases.flatMap((base) => this.#properties(base)));
    const props: Prop[] = [];
    const members: Member[] = [];
    for (const field of this.#properties(symbol).filter((one) => !inherited.has(one))) {
      const declaration = field.declarations?.find(isHandWritten);
      if (!declaration) continue;
      if (ts.isMethodSignature(declaration))
        members.push(this.#member(field.name, field, declaration));
      else
        props.push({
          name: field.name,
          type: this.#valueType(declaration),
          text: this.#text(field),
          optional: (field.flags & ts.SymbolFlags.Optional) !== 0,
          default: this.#tags(field, "default")[0] ?? "",
        });
    }
    return { props, members };
  }

  #members(symbol: ts.Symbol, { members }: ts.ClassDeclaration): Member[] {
    const listed = (prefix: string, fields: readonly ts.Symbol[]) =>
      fields.flatMap((field) => {
        const declaration = field.declarations?.find(isHandWritten);
        return declaration && ts.isClassElement(declaration) && isPublic(declaration)
          ? [this.#member(prefix + field.name, field, declaration)]
          : [];
      });
    // Users can call a constructor only if they can name its props.
    const constructors = members.filter(ts.isConstructorDeclaration).filter((one) => {
      const props = one.parameters.at(-1)?.type;
      const named = props && ts.isTypeReferenceNode(props) && this.#symbolAt(props.typeName);
      return isPublic(one) && named && this.#exported.has(named);
    });
    return [
      ...constructors.map((one) => ({
        signature: `new ${symbol.name}(${this.#parameters(one)})`,
        text: this.#callText(this.#checker.getSignatureFromDeclaration(one) ?? symbol),
      })),
      ...listed(`${symbol.name}.`, this.#checker.getTypeOfSymbol(symbol).getProperties()),
      ...listed("", this.#properties(symbol)),
    ];
  }

  #member(name: string, symbol: ts.Symbol, declaration: ts.Declaration): Member {
    if (!ts.isFunctionLike(declaration) || ts.isAccessor(declaration))
      return { signature: `${name}: ${this.#valueType(declaration)}`, text: this.#text(symbol) };
    const result = declaration.type ? `: ${this.#typeText(declaration.type)}` : "";
    const signature = `${name}(${this.#parameters(declaration)})${result}`;
    return { signature, text: this.#callText(symbol) };
  }

  #parameters({ parameters }: ts.SignatureDeclaration): string {
    const written = parameters.map((parameter) => {
      const name = ts.isIdentifier(parameter.name) ? parameter.name.text : "options";
      const optional = parameter.questionToken ?? parameter.initializer;
      return `${name}${optional ? "?" : ""}: ${this.#valueType(parameter)}`;
    });
    return written.join(", ");
  }

  #valueType(declaration: ts.Declaration & { readonly type?: ts.TypeNode }): string {
    return declaration.type
      ? this.#typeText(declaration.type)
      : this.#checker.typeToString(this.#checker.getTypeAtLocation(declaration));
  }

  /** The type as it is written, on one line. Aliases that users cannot import are spelled out. */
  #typeText(type: ts.TypeNode): string {
    const hidden = new Map<string, string>();
    const visit = (node: ts.Node): void => {
      const symbol = ts.isTypeReferenceNode(node) ? this.#symbolAt(node.typeName) : undefined;
      const alias = symbol?.declarations?.filter(isHandWritten).find(ts.isTypeAliasDeclaration);
      if (symbol && alias && !this.#exported.has(symbol) && !this.keptNames.includes(symbol.name))
        hidden.set(symbol.name, this.#typeText(alias.type));
      node.forEachChild(visit);
    };
    visit(type);
    return oneLine(printer.printNode(ts.EmitHint.Unspecified, type, type.getSourceFile()))
      .replace(/\w+/g, (word) => hidden.get(word) ?? word)
      .replace(/Readonly<(Record<(?:[^<>]|<[^<>]*>)*>)>/g, "$1")
      .replaceAll("readonly ", "")
      .replaceAll("; }", " }");
  }

  #callText(call: ts.Symbol | ts.Signature): string {
    const parameters = this.#tags(call, "param").map((one) =>
      one.replace(/^(\w+) (.*)/, "`$1`: $2."),
    );
    const errors = this.#tags(call, "throws").map((one) => `Throws ${one}.`);
    return [this.#text(call), ...parameters, ...errors].join(" ").trim();
  }

  #text(documented: ts.Symbol | ts.Signature): string {
    return oneLine(ts.displayPartsToString(documented.getDocumentationComment(this.#checker)));
  }

  #tags(documented: ts.Symbol | ts.Signature, name: string): string[] {
    return documented
      .getJsDocTags()
      .filter((tag) => tag.name === name)
      .map(({ text }) => oneLine(ts.displayPartsToString(text)));
  }

  #properties(symbol: ts.Symbol): ts.Symbol[] {
    return this.#checker.getDeclaredTypeOfSymbol(symbol).getProperties();
  }

  #symbolAt(node: ts.Node): ts.Symbol | undefined {
    const symbol = this.#checker.getSymbolAtLocation(node);
    return symbol && this.#resolved(symbol);
  }

  #resolved(symbol: ts.Symbol): ts.Symbol {
    return symbol.flags & ts.SymbolFlags.Alias ? this.#checker.getAliasedSymbol(symbol) : symbol;
  }
}

function isHandWritten(declaration: ts.Declaration): boolean {
  return !declaration.getSourceFile().isDeclarationFile;
}

function isPublic(member: ts.ClassElement): boolean {
  const hidden =
    ts.getCombinedModifierFlags(member) & ts.ModifierFlags.NonPublicAccessibilityModifier;
  return hidden === 0 && !(member.name && ts.isPrivateIdentifier(member.name));
}

function oneLine(text: string): string {
  return text.replace(/\s+/g, " ").trim();
}
