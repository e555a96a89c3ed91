/** Collects the statements of an imported program, and the summary that goes with it. */
import { backupLines } from "../../contract/text/backup-prop";
import { comment, escapedUnseen, namesIn, statement } from "../../contract/text/layout";
import {
  call,
  type Expression,
  type Fields,
  filled,
  named,
  noted,
  template,
  type Value,
} from "../../contract/text/typescript";
import { isDistinctive, isSecret, passwordsIn } from "./secrets";
import { Summary } from "./summary";
import { UniqueNames } from "./unique-names";

export interface Imported {
  readonly program: string;
  /** A line for each thing that the user must know or do. */
  readonly summary: readonly string[];
  /** The Terraform variables that the program declares. */
  readonly variables: readonly string[];
}

interface Statement {
  readonly value?: Value;
  readonly variable?: string;
  readonly comments: readonly string[];
  /** No empty line comes before it. */
  readonly isAttached?: boolean;
}

interface Secret {
  readonly name: string;
  readonly variable: string;
  readonly source: string;
  readonly declare: "secretVariable" | "textVariable";
}

const functions = ["dependOn", "literal", "secretVariable", "textVariable"];
const reservedWords =
  "arguments await break case catch class cluster const continue debugger default delete do else enum eval export exports extends false finally for function if implements import in instanceof interface let module new null package private protected public require return static super switch this throw true try typeof undefined var void while with yield";
/** Terraform refuses these names for variables. */
const reservedVariables =
  "count depends_on for_each lifecycle locals provider providers source version";

export class Program {
  private readonly constants: Statement[] = [];
  private readonly statements: Statement[] = [];
  private readonly secrets: Secret[] = [];
  private readonly secretsByValue = new Map<
    string,
    { readonly variable: Expression; id: string | undefined }[]
  >();
  private readonly distinctive: string[] = [];
  private hasVolume = false;
  private readonly summary = new Summary();
  private readonly identifiers = new UniqueNames("", [...reservedWords.split(" "), ...functions]);
  private readonly secretNames = new UniqueNames("_", reservedVariables.split(" "));

  /**
   * @param functionName of the function that the program exports
   * @param prefix of its variables in Terraform, where several imports meet
   */
  constructor(
    private readonly functionName: string,
    private readonly prefix = "",
  ) {
    this.identifiers.take(functionName);
  }

  /** Adds a statement. Its variable is declared only if other code uses it. */
  add(name: string, value: Value, comments: readonly string[] = []): Expression {
    const variable = this.identifier(name);
    this.statements.push({ value, variable, comments });
    return named(variable);
  }

  /** Adds a volume. The first one brings the lines that back up all. */
  addVolume(
    variable: string,
    name: string,
    props: Value,
    comments: readonly string[] = [],
  ): Expression {
    const about = "This prop of the cluster backs up all volumes:";
    const backup = this.hasVolume ? [] : [about, ...backupLines()];
    this.hasVolume = true;
    const text =
      "only the cluster's 'backup' saves the data, and on servers a deploy needs it; a comment has its lines";
    this.summary.add(text, `volume ${name}`);
    return this.add(variable, call("cluster.addVolume", name, props), [...backup, ...comments]);
  }

  /** Adds a statement right below the last one. */
  run(value: Value): void {
    this.statements.push({ value, comments: [], isAttached: true });
  }

  /** A constant at the top of the file. It is printed only if other code uses it. */
  constant(name: string, value: Value, about: string): Expression {
    const variable = this.identifier(name);
    this.constants.push({ value, variable, comments: [about] });
    return named(variable);
  }

  /** Adds a line to the summary, and returns the text for a comment. */
  remark(owner: string, text: string): string {
    const safe = this.withoutPasswords(text);
    this.summary.add(safe, owner);
    return safe;
  }

  /** A key without a match: a line of the summary, and a comment to put among the properties. */
  unmatched(owner: string, key: string, why: string): Expression {
    return noted(undefined, this.remark(owner, `${key}: ${why}`));
  }

  leaveOut(name: string, why: string): void {
    const text = `TODO ${name} is left out: ${this.withoutPasswords(why)}`;
    const last = this.statements.at(-1);
    this.summary.add(text);
    this.statements.push({ comments: [text], isAttached: !!last && last.value === undefined });
  }

  /**
   * A sensitive variable of Terraform. Equal values share one, so that a server and its clients keep
   * the same password.
   * @param source tells the user where the value is
   * @param id of a secret that the files name. Two of them never share a variable, because the user
   * changes one without the other.
   */
  secret(wanted: string, source: string, value?: string, id?: string): Expression {
    if (value === undefined) return this.declared(wanted, source, "secretVariable");
    const equals = this.secretsByValue.get(value) ?? [];
    const known = equals.find((one) => id === undefined || (one.id ?? id) === id);
    if (known) {
      known.id ??= id;
      return known.variable;
    }
    const variable = this.declared(wanted, source, "secretVariable");
    this.secretsByValue.set(value, [...equals, { variable, id }]);
    if (equals.length === 0 && isDistinctive(value)) this.distinctive.push(value);
    return variable;
  }

  /** A variable of Terraform for a value that the files leave open. */
  input(wanted: string, source: string): Expression {
    const isHidden = isSecret(wanted, "any value");
    return this.declared(wanted, source, isHidden ? "secretVariable" : "textVariable");
  }

  /** Splits variables into the props `env` and `secretEnv`. */
  environment(
    owner: string,
    variables: Readonly<Record<string, string>>,
  ): { readonly env: Fields | undefined; readonly secretEnv: Fields | undefined } {
    const all = Object.entries(this.maskedFields(owner, variables));
    const [env, secretEnv] = [true, false].map((isPlain) =>
      filled(Object.fromEntries(all.filter(([, one]) => (typeof one === "string") === isPlain))),
    );
    return { env, secretEnv };
  }

  /** Variables, labels or options, with sensitive variables in place of their passwords. */
  maskedFields(owner: string, texts: Readonly<Record<string, string>>): Fields {
    const whole = Object.entries(texts).map(([name, text]) => {
      const source = `the value of ${name} in ${owner}`;
      const secret = isSecret(name, text) && this.secret(`${owner} ${name}`, source, text);
      return { name, text, secret };
    });
    return Object.fromEntries(
      whole.map(({ name, text, secret }) => [name, secret || this.masked(owner, text, name)]),
    );
  }

  /** A text with sensitive variables in place of the passwords inside it. */
  masked(owner: string, text: string, key = "command"): string | Expression {
    if (text !== text.normalize("NFC"))
      this.remark(
        owner,
        `TODO ${key}: Terraform joins letters and accents (NFC); files keep them apart`,
      );
    const parts: (string | Expression)[] = [];
    let done = 0;
    for (const { start, end } of passwordsIn(text, this.distinctive)) {
      const source = `the password inside ${key} of ${owner}`;
      const secret = this.secret(`${owner} ${key} password`, source, text.slice(start, end));
      parts.push(text.slice(done, start), secret);
      done = end;
    }
    return template(...parts, text.slice(done));
  }

  print(): Imported {
    const inBody = namesIn(this.statements.map(({ value }) => value));
    const constants = this.constants.filter(({ variable = "" }) => inBody.has(variable));
    const secrets = this.secrets.filter(({ variable }) => inBody.has(variable));
    const declared = secrets.map(({ name, variable, declare }) => ({
      value: call(declare, named("cluster"), name),
      variable,
      comments: [],
      isAttached: true,
    }));
    const used = new Set([
      ...inBody,
      ...namesIn([...constants, ...declared].map((one) => one.value)),
    ]);
    const top = constants.map((one) => `\n${textOf([one], used, "")}`).join("");
    const body = textOf([...declared, ...this.statements], used, "  ");
    const head = `export function ${this.functionName}(${used.has("cluster") ? "" : "_"}cluster: Cluster): void`;
    const settings = secrets.map(({ name, source }) => `set TF_VAR_${name} to ${source}`);
    return {
      program: `${importsOf(used)}${top}\n${head} {${body && "\n"}${body}}\n`,
      summary: [...this.summary.lines(), ...settings].map((line) =>
        escapedUnseen(line.replace(/\s+/g, " ")),
      ),
      variables: secrets.map(({ name }) => name),
    };
  }

  private declared(wanted: string, source: string, declare: Secret["declare"]): Expression {
    const words = wordsOf(`${this.prefix} ${wanted}`).join("_").slice(0, 60);
    const plain = /^[a-z]/.test(words) ? words : `secret_${words}`;
    const name = this.secretNames.take(plain);
    const variable = this.identifier(this.prefix ? wanted : name);
    this.secrets.push({ name, variable, source, declare });
    return named(variable);
  }

  private withoutPasswords(text: string): string {
    return passwordsIn(text, this.distinctive).reduceRight(
      (rest, { start, end }) => `${rest.slice(0, start)}***${rest.slice(end)}`,
      text,
    );
  }

  private identifier(name: string): string {
    const camel = wordsOf(name)
      .map((word, index) => (index === 0 ? word : word.charAt(0).toUpperCase() + word.slice(1)))
      .join("")
      .slice(0, 48);
    return this.identifiers.take(/^[a-z]/.test(camel) ? camel : `the${camel}`);
  }
}

function wordsOf(name: string): string[] {
  const parted = name.replace(/([a-z])([A-Z])/g, "$1 $2").toLowerCase();
  // 'db' and 'DB_PASSWORD' make 'db_password'.
  return (parted.match(/[a-z\d]+/g) ?? []).filter((word, index, all) => word !== all[index - 1]);
}

function textOf(all: readonly Statement[], used: ReadonlySet<string>, indent: string): string {
  const texts = all.map(({ value, variable = "", comments, isAttached }, index) => {
    const above = comments.map((text) => comment(text, indent)).join("");
    const declared = used.has(variable) ? variable : undefined;
    const line = value === undefined ? "" : statement(value, indent, declared);
    return `${index === 0 || isAttached ? "" : "\n"}${above}${line}`;
  });
  return texts.join("");
}

/** Variables begin with a small letter, so every other name is a class of the package. */
function importsOf(used: ReadonlySet<string>): string {
  const names = ["Cluster", ...used]
    .filter((name) => /^[A-Z]/.test(name) || functions.includes(name))
    .sort((a, b) => a.localeCompare(b, "en"))
    .map((name) => (name === "Cluster" ? "type Cluster" : name));
  const line = `import { ${names.join(", ")} } from "covey";\n`;
  if (line.length <= 101) return line;
  return `import {\n${names.map((name) => `  ${name},\n`).join("")}} from "covey";\n`;
}
