import { type Construct, TerraformStack, TerraformVariable } from "./engine";

/**
 * Declares a sensitive variable of Terraform in the stack of `scope`, with either engine. The deploy
 * takes its value from `TF_VAR_name`, or asks for it.
 */
export function secretVariable(scope: Construct, name: string): string {
  return declared(scope, name, true);
}

/** As `secretVariable`, for a value that a plan may show, such as an image's tag. */
export function textVariable(scope: Construct, name: string): string {
  return declared(scope, name, false);
}

function declared(scope: Construct, name: string, sensitive: boolean): string {
  const variable = new TerraformVariable(TerraformStack.of(scope), `variable-${name}`, {
    type: "string",
    sensitive,
  });
  variable.overrideLogicalId(name);
  return variable.stringValue;
}
