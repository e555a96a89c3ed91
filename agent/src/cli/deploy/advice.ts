/** The last sentence of a command whose Terraform has failed: the state of things, and the way out. */
import type { Stack } from "../terraform/project";

export function afterFailedPlan(reasons: readonly string[], { dependencies, name }: Stack): string {
  const failed = `the plan has failed, so ${name ? `stack '${name}' was not` : "nothing was"} changed`;
  if (reasons.some((one) => one.startsWith("No value for required variable")))
    return `${failed}. Set the variable by TF_VAR_NAME=VALUE, in terraform.tfvars, or by --var NAME=VALUE`;
  if (dependencies.length === 0) return failed;
  return `${failed}. It reads the outputs of ${dependencies.join(", ")}; if one is missing, run 'covey deploy ${[...dependencies, name].join(" ")}'`;
}

export function afterFailedApply(reasons: readonly string[], verb: string): string {
  const again = `'covey ${verb}' again`;
  if (reasons.some((one) => one.startsWith("Saved plan ")))
    return `another deploy has changed the state since this plan, so nothing was applied. Run ${again} for a new plan`;
  if (reasons.some(isOfEditedImage))
    return `the files of an image have changed since the plan, so it was not built. The other changes may be done. Run ${again} for a new plan`;
  return `the ${verb} has failed. What it has finished stays. Remove the cause, and run ${again}`;
}

/** Terraform calls this a bug of the provider. */
export function isOfEditedImage(reason: string): boolean {
  return /^Provider produced inconsistent final plan.*\.source_hash:/s.test(reason);
}
