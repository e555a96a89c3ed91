import { type Expression, nameOf } from "../../../contract/text/typescript";
import { type Imported, Program } from "../program";

export interface WithValues extends Imported {
  /** The values that the files give, by the names of Terraform's variables. */
  readonly values: ReadonlyMap<string, string>;
}

/** A program that keeps the values of its secrets, so that the user need not copy them. */
export class RememberingProgram extends Program {
  private readonly byIdentifier = new Map<string, string>();

  override secret(wanted: string, source: string, value?: string, id?: string): Expression {
    const secret = super.secret(wanted, source, value, id);
    if (value !== undefined) this.byIdentifier.set(nameOf(secret), value);
    return secret;
  }

  override print(): WithValues {
    const imported = super.print();
    const declarations = /^ {2}const (\w+) = secretVariable\(\s*cluster,\s*"(\w+)"/gm;
    const values = [...imported.program.matchAll(declarations)].flatMap(
      ([, id = "", name = ""]) => {
        const value = this.byIdentifier.get(id);
        return value === undefined ? [] : [[name, value] as const];
      },
    );
    return { ...imported, values: new Map(values) };
  }
}
