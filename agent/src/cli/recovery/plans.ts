/** The plans of a recovery, in which the provider reads the cluster where it would create. */
import {
  recoveringVariable,
  recoveryVariable,
  type StateRecovery,
} from "../../contract/state-recovery";
import { diagnosticsOf, type Values } from "../terraform/output";
import type { Terraform } from "../terraform/terraform";

export interface Resource {
  readonly address: string;
  readonly type: string;
  /** In a plan, only the known values. */
  readonly values: Values;
}

export interface Change extends Resource {
  /** Such as `no-op`, `create`, `update` or `delete and create`. */
  readonly action: string;
}

export class RecoveryPlans {
  constructor(private readonly terraform: Terraform) {}

  /** Compares the program with the state, without a refresh, and saves the plan for `apply`. */
  async plan(recovery?: StateRecovery, targets: readonly Resource[] = []): Promise<Change[]> {
    const words = ["-refresh=false", ...targets.map(({ address }) => `-target=${address}`)];
    await this.terraform.plan(words, { env: environmentOf(recovery) });
    const { resource_changes: changes = [] } = await this.terraform.shown();
    return changes
      .filter(({ mode }) => mode === "managed")
      .map(({ address, type, change }) => ({
        address,
        type,
        values: change.after ?? {},
        action: change.actions.join(" and "),
      }));
  }

  /** Returns the warnings. */
  async apply(recovery?: StateRecovery): Promise<string[]> {
    return warningsOf(await this.terraform.apply({ env: environmentOf(recovery) }));
  }

  /** Stores what the cluster has, and the outputs. Returns the warnings. */
  async refresh(): Promise<string[]> {
    const { messages } = await this.terraform.plan(["-refresh-only"], { env: environmentOf() });
    return [...warningsOf(messages), ...(await this.apply())];
  }
}

function environmentOf(recovery?: StateRecovery) {
  return { [recoveringVariable]: "1", [recoveryVariable]: recovery && JSON.stringify(recovery) };
}

function warningsOf(messages: Parameters<typeof diagnosticsOf>[0]): string[] {
  return diagnosticsOf(messages, "warning")
    .filter((one) => !one.includes("-target"))
    .map((one) => one.replace("\n", ": "));
}
