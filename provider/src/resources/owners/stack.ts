import { createHash } from "node:crypto";
import { basename } from "node:path";
import { type Owner, recoverStateCommand } from "@covey/agent/contract";
import type { StatePlace } from "@covey/agent/files";

/** The stack that Terraform runs for. */
export interface Stack extends Owner {
  /** The command that adds to its state what the cluster has, in quotes. */
  readonly recoverCommand: string;
  /** How a command of Terraform begins in the folder of a CDKTF project. Absent: it is plain Terraform. */
  readonly terraform?: string;
}

/** Settings of backends that may change from one deploy to the next, or that are secret. */
const ofLogin = /password|token|credential|access_key|private_key|secret(_key|_id)?$/;

/** A stack is known by the place of its state, which a killed deploy cannot lose. */
export function stackAt(place: StatePlace, hostname: string): Stack {
  const { file, backend, stack, workspace, folder } = place;
  const settings = Object.entries(backend ?? {}).filter(
    ([name, value]) => value !== null && !ofLogin.test(name),
  );
  const where = file === undefined ? [stack, workspace, settings] : [hostname, file];
  const name = stack ?? basename(folder.replace(/\/terraform\.tfstate\.d\/[^/]+$/, ""));
  return {
    id: createHash("sha256").update(JSON.stringify(where)).digest("hex").slice(0, 32),
    stack: (workspace === "default" ? name : `${name}/${workspace}`).slice(0, 255) || "/",
    recoverCommand: recoverStateCommand(stack),
    ...(stack !== undefined && { terraform: `terraform -chdir=cdktf.out/stacks/${stack}` }),
  };
}
