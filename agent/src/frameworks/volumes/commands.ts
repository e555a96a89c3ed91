import {
  type VolumeAction,
  volumeActionSchema,
  volumeSchema,
  type VolumeView,
} from "../../contract/index";
import { serve } from "../../contract/route";
import { api } from "../../contract/routes";
import { readStored } from "../../model/definition/read";
import type { JobSpec } from "../../model/job";
import { volumeFields, type VolumeSpec } from "../../model/volume/volume";
import type { Deed } from "../../ports/control/watch";
import type { BuiltInFramework, FrameworkRequest, FrameworkRoute } from "../../ports/framework";
import { backupJobs } from "./backup-jobs";

/** The commands for users. Each throws ControlError. */
export interface VolumesCommands {
  volumes(): VolumeView[];
  volume(name: string): VolumeView;
  /** `jobs` hold the secrets of its repositories. `filling`: as `fillingField`. */
  putVolume(spec: VolumeSpec, jobs: readonly JobSpec[], filling?: string): Promise<VolumeView>;
  deleteVolume(name: string): Promise<void>;
  /** Resolves when the wish is stored. */
  actOnVolume(name: string, action: VolumeAction): Promise<VolumeView>;
}

function deed(done: string, name: string): Deed {
  return { kind: "volume", name, text: `${done} volume '${name}'` };
}

const actionsDone: Readonly<Record<VolumeAction["action"], string>> = {
  move: "began a move of",
  snapshot: "asked for a snapshot of",
  replace: "replaced the data of",
  "restore-snapshot": "restored a snapshot of",
  "restore-copy": "restored an old copy of",
  "restore-backup": "restored a backup of",
  "delete-copy": "deleted an old copy of",
  "delete-data": "deleted the data of",
};

export const rules: BuiltInFramework<VolumesCommands>["rules"] = {
  volumes: { right: "read", doing: () => "see volumes", unseen: () => [] },
  volume: { right: "read", doing: (name) => `see volume '${name}'` },
  putVolume: {
    right: "launch",
    doing: ({ name }) => `change volume '${name}'`,
    done: ({ name }) => deed("declared", name),
  },
  deleteVolume: {
    right: "launch",
    doing: (name) => `remove volume '${name}'`,
    done: (name) => deed("removed", name),
  },
  actOnVolume: {
    right: "launch",
    doing: (name) => `change volume '${name}'`,
    done: (name, { action }) => deed(actionsDone[action], name),
  },
};

export const routes: readonly FrameworkRoute<VolumesCommands>[] = [
  serve(api.volumes, (volumes) => volumes.volumes()),
  serve(api.volume, (volumes, request) => volumes.volume(request.name())),
  serve(api.putVolume, put),
  serve(api.deleteVolume, (volumes, request) => volumes.deleteVolume(request.name())),
  serve(api.actOnVolume, (volumes, request) =>
    volumes.actOnVolume(request.name(), request.body(volumeActionSchema, "the action")),
  ),
];

function put(volumes: VolumesCommands, request: FrameworkRequest): Promise<VolumeView> {
  const asked = request.named(volumeSchema, "volume");
  const jobs = backupJobs(asked, (text) => request.digest(text));
  return volumes.putVolume(readStored(volumeFields, asked), jobs, asked.filling);
}
