/** Reads which resources a stack's local state has, while the stack is synthesized. */
import { resolve } from "node:path";
import { Annotations, TerraformBackend, type TerraformStack } from "./engine";
import { findState, textOf } from "./generated/terraform-state";

export interface StoredResource {
  readonly address: string;
  /** `CLUSTER/NAME`, or the name of a cluster. */
  readonly id: string;
  /** The image of a service or a job. */
  readonly image: string | undefined;
  /** The next deploy creates it again. */
  readonly isTainted: boolean;
}

interface State {
  readonly resources?: readonly {
    readonly module?: string;
    readonly mode: string;
    readonly type: string;
    readonly name: string;
    readonly instances: readonly {
      readonly index_key?: unknown;
      readonly attributes?: { readonly id?: string | null; readonly image?: string };
      readonly status?: string;
    }[];
  }[];
}

/** Covey's resources. Empty if there is no state, or only Terraform can read it. */
export function storedResources(stack: TerraformStack): readonly StoredResource[] {
  const file = stateFileOf(stack);
  return (file === undefined ? [] : resourcesIn(file)).flatMap(
    ({ module, mode, type, name, instances: [first] }) => {
      const { id, image } = first?.attributes ?? {};
      const isTainted = first?.status === "tainted";
      const isPlain = module === undefined && mode === "managed" && first?.index_key === undefined;
      return isPlain && type.startsWith("covey_") && id
        ? { address: `${type}.${name}`, id, image, isTainted }
        : [];
    },
  );
}

/** Terraform stops at such a state before it starts the provider, and names no way out. */
export function warnOfCutOffState(stack: TerraformStack): void {
  const file = stateFileOf(stack);
  if (file === undefined) return;
  try {
    const text = textOf(file)?.trim();
    if (text) JSON.parse(text);
  } catch {
    Annotations.of(stack).addWarning(
      `Terraform's state is lost: ${file} is cut off. To bring it back, run 'covey recover-state --stack ${stack.node.id}'`,
    );
  }
}

function stateFileOf(stack: TerraformStack): string | undefined {
  const backend = stack.node.findAll().find((one) => TerraformBackend.isBackend(one));
  const { terraform } = (backend?.toTerraform() ?? {}) as {
    readonly terraform?: { readonly backend?: { readonly local?: object } };
  };
  const local = terraform?.backend?.local;
  if (!local) return undefined;
  const { outdir = "cdktf.out" } = stack.node.root as { readonly outdir?: string };
  const root = resolve(outdir, "stacks", stack.node.id);
  return findState(root, { env: process.env, backend: { config: local } }).file;
}

function resourcesIn(file: string): NonNullable<State["resources"]> {
  try {
    return (JSON.parse(textOf(file) ?? "") as State).resources ?? [];
  } catch {
    // `warnOfCutOffState` reports it.
    return [];
  }
}
