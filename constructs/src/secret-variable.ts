import { type Construct, TerraformStack, TerraformVariable } from "./engine";

/**
 * Declares a sensitive variable of Terraform in the stack of `scope`, with either engine. The deploy
 * takes its value from `TF_VAR_name`, or asks for it.
 */
export function secretVariable(scope: Construct, name: string): string {
  const variable = new TerraformVariable(TerraformStack.of(scope), `variable-${name}`, {
    type: "string",
    sensitive: true,
  });
  variable.overrideLogicalId(name);
  return variable.stringValue;
}
